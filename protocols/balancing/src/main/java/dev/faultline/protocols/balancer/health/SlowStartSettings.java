package dev.faultline.protocols.balancer.health;

import dev.faultline.values.About;
import dev.faultline.values.Defaults;
import dev.faultline.values.Require;
import dev.faultline.values.Share;
import java.time.Duration;

/** The settings of slow start, which ramps up the traffic to a recovered host. */
public record SlowStartSettings(
    @About("How long a host takes to reach its full share; 1ms to 24h.") Duration window,
    @About("The share grows as (time / window)^(1 / aggression); 0.1 to 10.") double aggression,
    @About("The minimum fraction of its full share that a host gets.") Share minWeight) {
  @Defaults
  public static final SlowStartSettings DEFAULT =
      new SlowStartSettings(Duration.ofSeconds(10), 1, new Share(0.1));

  public SlowStartSettings {
    HealthSettingsValidator.period("window", window);
    Require.between("aggression", aggression, 0.1, 10);
  }

  /** Returns the weight factor by Envoy's formula, given the elapsed fraction of the window. */
  double weight(double timeFactor) {
    return Math.max(minWeight.value(), StrictMath.pow(timeFactor, 1 / aggression));
  }
}
