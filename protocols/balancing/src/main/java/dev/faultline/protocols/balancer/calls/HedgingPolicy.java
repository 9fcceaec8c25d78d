package dev.faultline.protocols.balancer.calls;

import dev.faultline.values.About;
import dev.faultline.values.Defaults;
import dev.faultline.values.Require;
import java.time.Duration;

/** Hedging: resends a request without waiting for a failure (gRPC A6, "Hedging Policy"). */
public record HedgingPolicy(
    @About("The maximum number of attempts, including the first; 1 to 100.") int attempts,
    @About(
            "The hedging delay between attempts; a failure triggers the next one immediately. At most 24h.")
        Duration after) {

  @Defaults public static final HedgingPolicy DEFAULT = new HedgingPolicy(2, Duration.ofMillis(50));

  public HedgingPolicy {
    Require.between("attempts", attempts, 1, CallSettings.MOST_ATTEMPTS);
    Require.withinADay("after", after);
  }
}
