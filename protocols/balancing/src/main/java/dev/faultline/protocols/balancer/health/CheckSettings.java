package dev.faultline.protocols.balancer.health;

import dev.faultline.values.About;
import dev.faultline.values.Defaults;
import dev.faultline.values.Durations;
import dev.faultline.values.Require;
import dev.faultline.values.Semantics;
import java.time.Duration;
import java.util.Optional;

/** Active health checks: each node that picks probes all its hosts. */
public record CheckSettings(
    @About("The time from the end of a probe to the next one of the same host; 1ms to 24h.")
        Duration interval,
    @About("How long an answer may take; above 0, at most 24h. Left out, half the interval.")
        Optional<Duration> timeout,
    @About("After how many failed probes in a row a host is unhealthy, 1 to 1000.")
        int unhealthyThreshold,
    @About("After how many successful probes in a row it is healthy again, 1 to 1000.")
        int healthyThreshold,
    @About(
            "Counts the interval from the start of a probe instead; the timeout is then at most the interval.")
        boolean fixedRate) {
  @Defaults
  public static final CheckSettings DEFAULT =
      new CheckSettings(Duration.ofSeconds(1), Optional.empty(), 2, 2);

  public CheckSettings {
    Thresholds.period("interval", interval);
    if (timeout.isPresent()) {
      Thresholds.sparesSome(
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
    Thresholds.failures("unhealthyThreshold", unhealthyThreshold);
    Require.between("unhealthyThreshold", unhealthyThreshold, 1, 1000);
    Require.between("healthyThreshold", healthyThreshold, 1, 1000);
  }

  /** With Envoy's timing. */
  public CheckSettings(
      Duration interval, Optional<Duration> timeout, int unhealthyThreshold, int healthyThreshold) {
    this(interval, timeout, unhealthyThreshold, healthyThreshold, /* fixedRate= */ false);
  }

  /** Earlier semantics had no other timing. */
  boolean hasFixedRate(Semantics semantics) {
    return fixedRate || !semantics.isAtLeast(Semantics.V4);
  }

  /** The timeout, stated or not. */
  public Duration patience() {
    return timeout.orElseGet(() -> interval.dividedBy(2));
  }

  /** A host that has fallen silent is unhealthy after this time at the latest. */
  Duration timeToDetect(Semantics semantics) {
    return longestPeriod(semantics).multipliedBy(unhealthyThreshold).plus(patience());
  }

  /** One that answers again is healthy after this time at the latest. */
  Duration timeToReturn(Semantics semantics) {
    return longestPeriod(semantics).multipliedBy(healthyThreshold).plus(patience());
  }

  private Duration longestPeriod(Semantics semantics) {
    return hasFixedRate(semantics) ? interval : interval.plus(patience());
  }

  /** The same where probes are answered at once. */
  Duration timeToReturn() {
    return interval.multipliedBy(healthyThreshold).plus(patience());
  }
}
