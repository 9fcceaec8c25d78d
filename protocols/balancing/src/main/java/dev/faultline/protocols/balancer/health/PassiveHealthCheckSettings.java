package dev.faultline.protocols.balancer.health;

import dev.faultline.protocols.balancer.calls.RetryPolicy.Failure;
import dev.faultline.values.About;
import dev.faultline.values.Defaults;
import java.time.Duration;
import java.util.List;

/** The settings of nginx's passive health checks, with its defaults. */
public record PassiveHealthCheckSettings(
    @About("The number of failures that mark a server unavailable, as max_fails; at least 1.")
        int maxFails,
    @About(
            "How long a server is unavailable before one request tests it, as fail_timeout; 1ms to 24h.")
        Duration failTimeout,
    @About("The failure types that count toward maxFails; rejected includes refused.")
        List<Failure> on) {
  @Defaults
  public static final PassiveHealthCheckSettings DEFAULT =
      new PassiveHealthCheckSettings(
          1, Duration.ofSeconds(10), List.of(Failure.REFUSED, Failure.RESET, Failure.TIMEOUT));

  public PassiveHealthCheckSettings {
    on = List.copyOf(on);
    if (maxFails < 1) {
      throw new IllegalArgumentException(
          "maxFails: expected at least 1, got "
              + maxFails
              + "; to turn passive checks off, as 0 does in nginx, write 'passive: false'");
    }
    HealthSettingsValidator.period("failTimeout", failTimeout);
    if (on.isEmpty()) {
      throw new IllegalArgumentException(
          "on: must list at least one of error, rejected, timeout, refused and reset");
    }
  }
}
