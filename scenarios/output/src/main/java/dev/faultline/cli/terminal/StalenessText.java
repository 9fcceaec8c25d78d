package dev.faultline.cli.terminal;

import dev.faultline.consistency.Staleness;
import dev.faultline.values.NumberFormats;

/** Formats the staleness of reads for the terminal. */
public final class StalenessText {
  private StalenessText() {}

  /** Describes the stale reads and their ages. */
  public static String of(Staleness staleness) {
    return describe(staleness, age(staleness.ageNanos()));
  }

  /** Describes the stale reads of a history that has no timestamps. */
  public static String inVersions(Staleness staleness) {
    return describe(
        staleness, ", by at most " + NumberFormats.count(staleness.versions().max(), "version"));
  }

  private static String describe(Staleness staleness, String lag) {
    String reads =
        NumberFormats.count(staleness.staleReads())
            + " of "
            + NumberFormats.count(staleness.reads(), "read")
            + " stale";
    return reads
        + (staleness.staleReads() == 0 ? "" : lag)
        + (staleness.unmeasuredReads() == 0
            ? ""
            : " · " + NumberFormats.count(staleness.unmeasuredReads()) + " more not measured");
  }

  private static String age(Staleness.Quantiles nanos) {
    return ", by p50 "
        + NumberFormats.duration(nanos.p50())
        + " · p99 "
        + NumberFormats.duration(nanos.p99())
        + " · max "
        + NumberFormats.duration(nanos.max());
  }
}
