package dev.faultline.family.programs;

import dev.faultline.family.programs.ReachedCode.Site;
import dev.faultline.trace.CallSite.Call;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Gives the faults of consecutive seeds all known call sites in turn, however often each is
 * reached. It steps by the golden ratio, which stays even while the list of sites grows.
 */
final class SiteEnumerator {
  private static final long SEED_STEP = 0x9E3779B97F4A7C15L;

  /** The fractional part of √2, so that the sites of one seed are spread too. */
  private static final long FAULT_STEP = 0x6A09E667F3BCC909L;

  private static final List<Site> UNPROFILED =
      List.of(
          Site.any(Call.WRITE, true),
          Site.any(Call.SYNC, true),
          Site.any(Call.SEND, true),
          Site.any(Call.SWITCH_POINT, true),
          Site.any(Call.CREATE, false),
          Site.any(Call.RENAME, false),
          Site.any(Call.DELETE, false));

  private final List<Site> sites;
  private final List<Site> firstUses;
  private long position;

  SiteEnumerator(ReachedCode reached, long seed) {
    this.sites = reached.runs() == 0 ? UNPROFILED : reached.allSites();
    this.firstUses = reached.runs() == 0 ? UNPROFILED : reached.usualCalls();
    this.position = seed * SEED_STEP;
  }

  Optional<Site> next(Predicate<Site> isSuitable) {
    return next(sites.stream().filter(isSuitable).toList());
  }

  /** Returns sites whose first call is likely to come, including those of a first start. */
  List<Site> firstUses(Predicate<Site> isSuitable) {
    return firstUses.stream().filter(isSuitable).toList();
  }

  Optional<Site> next(List<Site> suitable) {
    position += FAULT_STEP;
    return suitable.isEmpty()
        ? Optional.empty()
        : Optional.of(suitable.get((int) Math.unsignedMultiplyHigh(position, suitable.size())));
  }
}
