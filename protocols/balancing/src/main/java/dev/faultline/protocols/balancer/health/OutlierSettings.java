package dev.faultline.protocols.balancer.health;

import dev.faultline.values.About;
import dev.faultline.values.Capacity;
import dev.faultline.values.Defaults;
import dev.faultline.values.Durations;
import dev.faultline.values.Require;
import dev.faultline.values.Share;
import java.time.Duration;

/**
 * Passive health checks. Errors, rejections and timeouts are failures. The defaults are Envoy's.
 */
public record OutlierSettings(
    @About("So many failures in a row eject a host; at least 1, unlimited for never.")
        Capacity consecutiveErrors,
    @About("So many failures in one interval eject a host; at least 1, unlimited for never.")
        Capacity maxFails,
    @About("Ejects hosts whose success rate in an interval is far below that of the others.")
        SuccessRate successRate,
    @About("How often success rates are compared and ejected hosts may return; 1ms to 24h.")
        Duration interval,
    @About("How long an ejection lasts, times the number of ejections in a row; 1ms to 24h.")
        Duration baseEjectionTime,
    @About("How long it lasts at most; from baseEjectionTime to 24h.") Duration maxEjectionTime,
    @About("The share of hosts that may be ejected at once. Above 0%, one of several always may.")
        Share maxShare) {
  @Defaults
  public static final OutlierSettings DEFAULT =
      new OutlierSettings(
          new Capacity(5),
          Capacity.UNLIMITED,
          SuccessRate.DEFAULT,
          Duration.ofSeconds(10),
          Duration.ofSeconds(30),
          Duration.ofMinutes(5),
          new Share(0.1));

  /** When a success rate is an outlier. */
  public record SuccessRate(
      @About("By how many standard deviations it is below the mean, 0.1 to 100.")
          double stdevFactor,
      @About(
              "How many requests a host needs in an interval to be compared; at least 1, unlimited for never.")
          Capacity requestVolume,
      @About("How many such hosts it takes; at least 2.") int minimumHosts) {
    @Defaults public static final SuccessRate DEFAULT = new SuccessRate(1.9, new Capacity(100), 5);

    public SuccessRate {
      Require.between("stdevFactor", stdevFactor, 0.1, 100);
      Require.atLeast(1, "requestVolume", requestVolume.most());
      Require.atLeast(2, "minimumHosts", minimumHosts);
    }
  }

  public OutlierSettings {
    Thresholds.failures("consecutiveErrors", consecutiveErrors.most());
    Thresholds.failures("maxFails", maxFails.most());
    Thresholds.period("interval", interval);
    Thresholds.period("baseEjectionTime", baseEjectionTime);
    Require.withinADay("maxEjectionTime", maxEjectionTime);
    if (maxEjectionTime.compareTo(baseEjectionTime) < 0) {
      throw new IllegalArgumentException(
          "maxEjectionTime: expected at least the baseEjectionTime of "
              + Durations.format(baseEjectionTime)
              + ", got "
              + Durations.format(maxEjectionTime));
    }
  }

  /**
   * May so many hosts of so many be ejected at once? As with Envoy's {@code always_eject_one_host}.
   */
  public boolean allows(int ejected, int hosts) {
    return (double) ejected / hosts <= maxShare.value()
        || (ejected == 1 && hosts > 1 && !maxShare.isNone());
  }

  Duration timeToReturn() {
    return maxEjectionTime.plus(interval);
  }
}
