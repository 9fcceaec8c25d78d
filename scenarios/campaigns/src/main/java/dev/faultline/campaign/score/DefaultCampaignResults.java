package dev.faultline.campaign.score;

import dev.faultline.campaign.search.Search;
import dev.faultline.simulation.Flaw;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.ToIntFunction;

/**
 * The results of the default campaigns for one flaw.
 *
 * @param encounters one for each campaign, in order
 */
public record DefaultCampaignResults(Flaw flaw, List<DefaultCampaignResult> encounters) {
  public DefaultCampaignResults {
    encounters = List.copyOf(encounters);
  }

  /** Returns the search for the flaw in each campaign, up to the first failure. */
  public StrategyResults hunts() {
    return new StrategyResults(
        flaw, Search.RANDOM, encounters.stream().map(DefaultCampaignResult::hunt).toList());
  }

  /**
   * Like {@link #hunts}, without the protocol's invariants; it has none unless that was planned.
   */
  public StrategyResults byHistory() {
    return new StrategyResults(
        flaw,
        Search.RANDOM,
        encounters.stream().flatMap(each -> each.byHistory().stream()).toList());
  }

  /** Returns the share of all seeds whose run the flaw changes, in [0, 1]. */
  double differs(long seeds) {
    return (double) sum(DefaultCampaignResult::differing) / seeds;
  }

  /** Returns the share of failures among the runs that the flaw changes; 0 if there are none. */
  double fails() {
    return (double) sum(DefaultCampaignResult::failed)
        / Math.max(1, sum(DefaultCampaignResult::tried));
  }

  /** Returns the median CPU time until the flaw is found; empty if most campaigns missed it. */
  OptionalLong cpuNanos() {
    return median(encounters.stream().map(DefaultCampaignResult::cpuNanos).toList());
  }

  /** Returns the lower median, where an empty value counts as greater than all others. */
  static OptionalLong median(List<OptionalLong> values) {
    return values.stream()
        .flatMapToLong(OptionalLong::stream)
        .sorted()
        .skip(Math.max(0, values.size() - 1) / 2)
        .findFirst();
  }

  private long sum(ToIntFunction<DefaultCampaignResult> count) {
    return encounters.stream().mapToInt(count).sum();
  }
}
