package dev.faultline.protocols.balancer.health;

import dev.faultline.values.About;
import dev.faultline.values.Defaults;
import java.time.Duration;

/** The settings of draining, with which an operator takes servers out of service. */
public record DrainSettings(
    @About(
            "A drained server that is not added again returns to service this long after its removal or its last start; 1ms to 24h.")
        Duration expiry) {
  @Defaults public static final DrainSettings DEFAULT = new DrainSettings(Duration.ofMinutes(5));

  public DrainSettings {
    HealthSettingsValidator.period("expiry", expiry);
  }
}
