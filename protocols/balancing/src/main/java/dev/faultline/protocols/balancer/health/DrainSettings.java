package dev.faultline.protocols.balancer.health;

import dev.faultline.values.About;
import dev.faultline.values.Defaults;
import java.time.Duration;

/** Lets an operator take servers out of service. */
public record DrainSettings(
    @About(
            "A server that nobody adds again returns so long after its removal or its last start; 1ms to 24h.")
        Duration expiry) {
  @Defaults public static final DrainSettings DEFAULT = new DrainSettings(Duration.ofMinutes(5));

  public DrainSettings {
    Thresholds.period("expiry", expiry);
  }
}
