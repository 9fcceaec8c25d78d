package dev.faultline.protocols.balancer.calls;

import dev.faultline.values.About;
import dev.faultline.values.Defaults;
import dev.faultline.values.Require;
import java.time.Duration;

/** When a request is sent again without waiting for a failure (gRPC A6, "Hedging Policy"). */
public record HedgingPolicy(
    @About("How often a request is sent at most, the first time included; 1 to 100.") int attempts,
    @About("The time between two attempts, unless the earlier one fails; at most 24h.")
        Duration after) {

  @Defaults public static final HedgingPolicy DEFAULT = new HedgingPolicy(2, Duration.ofMillis(50));

  public HedgingPolicy {
    Require.between("attempts", attempts, 1, CallSettings.MOST_ATTEMPTS);
    Require.withinADay("after", after);
  }
}
