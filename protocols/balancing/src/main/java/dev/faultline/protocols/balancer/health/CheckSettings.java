package dev.faultline.protocols.balancer.health;

import dev.faultline.values.About;
import dev.faultline.values.Defaults;
import dev.faultline.values.Durations;
import dev.faultline.values.Require;
import java.time.Duration;
import java.util.Optional;

/** The settings of active health checks, in which each balancing node probes all its hosts. */
public record CheckSettings(
    @About("The time from the end of a probe to the next one of the same host; 1ms to 24h.")
        Duration interval,
    @About("The probe timeout; above 0, at most 24h. If omitted, half the interval.")
        Optional<Duration> timeout,
    @About("The number of consecutive failed probes that mark a host unhealthy, 1 to 1000.")
        int unhealthyThreshold,
    @About("The number of consecutive successful probes that mark a host healthy again, 1 to 1000.")
        int healthyThreshold,
    @About(
            "Whether the interval is measured from the start of a probe instead of its end; the timeout is then at most the interval.")
        boolean fixedRate) {
  @Defaults
  public static final CheckSettings DEFAULT =
      new CheckSettings(Duration.ofSeconds(1), Optional.empty(), 2, 2);

  public CheckSettings {
    HealthSettingsValidator.period("interval", interval);
    if (timeout.isPresent()) {
      HealthSettingsValidator.requireNotEjectingAll(
          "timeout", timeout.get().isPositive(), Durations.format(timeout.get()), "more than 0s");
      Require.withinADay("timeout", timeout.get());
      if (fixedRate && timeout.get().compareTo(interval) > 0) {
        throw new IllegalArgumentException(
            "timeout: with fixedRate, expected at most the interval of "
                + Durations.format(interval)
                + ", got "
                + Durations.format(timeout.get()));
      }
    }
    HealthSettingsValidator.failures("unhealthyThreshold", unhealthyThreshold);
    Require.between("unhealthyThreshold", unhealthyThreshold, 1, 1000);
    Require.between("healthyThreshold", healthyThreshold, 1, 1000);
  }

  /** Creates settings with Envoy's timing: the interval starts when a probe ends. */
  public CheckSettings(
      Duration interval, Optional<Duration> timeout, int unhealthyThreshold, int healthyThreshold) {
    this(interval, timeout, unhealthyThreshold, healthyThreshold, /* fixedRate= */ false);
  }

  /** Returns the probe timeout, which defaults to half the interval. */
  public Duration effectiveTimeout() {
    return timeout.orElseGet(() -> interval.dividedBy(2));
  }

  /** Returns the maximum time until a silent host is marked unhealthy. */
  Duration timeToDetect() {
    return longestPeriod().multipliedBy(unhealthyThreshold).plus(effectiveTimeout());
  }

  /** Returns the maximum time until a host that responds again is marked healthy. */
  Duration timeToReturnWithSlowProbes() {
    return longestPeriod().multipliedBy(healthyThreshold).plus(effectiveTimeout());
  }

  private Duration longestPeriod() {
    return fixedRate ? interval : interval.plus(effectiveTimeout());
  }

  /** Returns the maximum time until a host is marked healthy if it answers probes instantly. */
  Duration timeToReturn() {
    return interval.multipliedBy(healthyThreshold).plus(effectiveTimeout());
  }
}
