package dev.faultline.protocols.sharded.config;

import dev.faultline.values.About;
import dev.faultline.values.Defaults;
import dev.faultline.values.Require;
import java.time.Duration;
import java.util.Optional;

/** Hedged reads (Dean and Barroso, "The Tail at Scale", CACM 2013). */
public record HedgingSettings(
    @About("A fixed delay before the hedge; at most 24h.") Optional<Duration> after,
    @About(
            "The delay as a percentile of the client's recent reads; 1 to 99.9. Without after, the default is 95.")
        Optional<Double> percentile) {
  public static final double DEFAULT_PERCENTILE = 95;

  @Defaults
  public static final HedgingSettings DEFAULT =
      new HedgingSettings(Optional.empty(), Optional.empty());

  public HedgingSettings {
    after.ifPresent(delay -> Require.withinADay("after", delay));
    percentile.ifPresent(percent -> Require.between("percentile", percent, 1, 99.9));
    if (after.isPresent() && percentile.isPresent()) {
      throw new IllegalArgumentException(
          "percentile: expected either 'after' or 'percentile', got both");
    }
  }
}
