package dev.faultline.protocols.balancer.health;

import dev.faultline.values.About;
import dev.faultline.values.Defaults;
import dev.faultline.values.Require;
import dev.faultline.values.Share;
import java.time.Duration;

/** How the share of a host grows when it has come back. */
public record SlowStartSettings(
    @About("How long it takes to get its full share; 1ms to 24h.") Duration window,
    @About("The share grows as (time / window)^(1 / aggression); 0.1 to 10.") double aggression,
    @About("The part of its share that it gets at least.") Share minWeight) {
  @Defaults
  public static final SlowStartSettings DEFAULT =
      new SlowStartSettings(Duration.ofSeconds(10), 1, new Share(0.1));

  public SlowStartSettings {
    Thresholds.period("window", window);
    Require.between("aggression", aggression, 0.1, 10);
  }

  /** Envoy's formula, for the part of the window that has passed. */
  double weight(double timeFactor) {
    return Math.max(minWeight.value(), StrictMath.pow(timeFactor, 1 / aggression));
  }
}
