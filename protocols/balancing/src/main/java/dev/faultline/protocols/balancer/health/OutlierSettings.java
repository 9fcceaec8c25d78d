package dev.faultline.protocols.balancer.health;

import dev.faultline.values.About;
import dev.faultline.values.Capacity;
import dev.faultline.values.Defaults;
import dev.faultline.values.Durations;
import dev.faultline.values.Require;
import dev.faultline.values.Share;
import java.time.Duration;

/** Outlier detection, with Envoy's defaults. Errors, rejections and timeouts count as failures. */
public record OutlierSettings(
    @About("The number of consecutive failures that eject a host; at least 1, unlimited for never.")
        Capacity consecutiveErrors,
    @About(
            "The number of failures in one interval that eject a host; at least 1, unlimited for never.")
        Capacity maxFails,
    @About("Ejects hosts whose success rate in an interval is far below that of the others.")
        SuccessRate successRate,
    @About("How often success rates are compared and ejected hosts may return; 1ms to 24h.")
        Duration interval,
    @About(
            "The ejection time, which is multiplied by the number of consecutive ejections; 1ms to 24h.")
        Duration baseEjectionTime,
    @About("The maximum ejection time; from baseEjectionTime to 24h.") Duration maxEjectionTime,
    @About(
            "The maximum share of hosts ejected at once. Above 0%, one host may always be ejected unless it is the only one.")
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

  public record SuccessRate(
      @About(
              "How many standard deviations below the mean a success rate must be for an ejection, 0.1 to 100.")
          double stdevFactor,
      @About(
              "How many requests a host needs in an interval to be compared; at least 1, unlimited for never.")
          Capacity requestVolume,
      @About("The minimum number of hosts with that request volume; at least 2.")
          int minimumHosts) {
    @Defaults public static final SuccessRate DEFAULT = new SuccessRate(1.9, new Capacity(100), 5);

    public SuccessRate {
      Require.between("stdevFactor", stdevFactor, 0.1, 100);
      Require.atLeast(1, "requestVolume", requestVolume.most());
      Require.atLeast(2, "minimumHosts", minimumHosts);
    }
  }

  public OutlierSettings {
    HealthSettingsValidator.failures("consecutiveErrors", consecutiveErrors.most());
    HealthSettingsValidator.failures("maxFails", maxFails.most());
    HealthSettingsValidator.period("interval", interval);
    HealthSettingsValidator.period("baseEjectionTime", baseEjectionTime);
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
   * Returns whether {@code ejected} of the hosts may be ejected at once. As with Envoy's {@code
   * always_eject_one_host}, one of several hosts may be ejected even if that exceeds a nonzero
   * maximum share.
   */
  public boolean allows(int ejected, int hosts) {
    return (double) ejected / hosts <= maxShare.value()
        || (ejected == 1 && hosts > 1 && !maxShare.isNone());
  }

  Duration timeToReturn() {
    return maxEjectionTime.plus(interval);
  }
}
