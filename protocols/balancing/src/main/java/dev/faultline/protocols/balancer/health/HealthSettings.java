package dev.faultline.protocols.balancer.health;

import dev.faultline.values.About;
import dev.faultline.values.Defaults;
import dev.faultline.values.NodeId;
import dev.faultline.values.Share;
import dev.faultline.values.Varied;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The settings of health checking, outlier ejection, slow start and draining. */
public record HealthSettings(
    @About("Active health checks; disabled if omitted.") Optional<CheckSettings> check,
    @About("Outlier detection, which ejects hosts whose requests fail; disabled if omitted.")
        Optional<OutlierSettings> outliers,
    @About(
            "If the share of healthy hosts falls below this, requests go to all hosts (panic mode); 0% disables it.")
        Share panicThreshold,
    @About("Slow start, which ramps up the traffic to a recovered host; disabled if omitted.")
        Optional<SlowStartSettings> slowStart,
    @About(
            "Connection draining: the admin command remove drains a server, and add returns it to service; requires check.")
        Optional<DrainSettings> drain,
    @About("Passive health checks as in nginx, an alternative to outliers; disabled if omitted.")
        Optional<PassiveHealthCheckSettings> passive)
    implements Varied {
  @Defaults
  public static final HealthSettings DEFAULT =
      new HealthSettings(
          Optional.empty(),
          Optional.empty(),
          new Share(0.5),
          Optional.empty(),
          Optional.empty(),
          Optional.empty());

  /** Campaigns draw outlier ejection from this many servers on; with fewer it causes overload. */
  private static final int MIN_SERVERS_TO_EJECT = 5;

  public HealthSettings {
    if (outliers.isPresent() && passive.isPresent()) {
      throw new IllegalArgumentException(
          "passive: expected either 'outliers' (as in Envoy) or 'passive' (as in nginx), got both");
    }
    if (drain.isPresent() && check.isEmpty()) {
      throw new IllegalArgumentException(
          "drain: balancers detect draining through health checks, so 'check' must be set too");
    }
    if (slowStart.isPresent() && check.isEmpty() && outliers.isEmpty() && passive.isEmpty()) {
      throw new IllegalArgumentException(
          "slowStart: nothing detects that a server has recovered; 'check', 'outliers' or 'passive' must be set too");
    }
  }

  /** Returns whether any mechanism can take a host out of rotation. */
  public boolean detectsFailures() {
    return check.isPresent() || outliers.isPresent() || passive.isPresent();
  }

  /** Returns whether panic mode is possible: only with active checks or outlier detection. */
  public boolean mayPanic() {
    return check.isPresent() || outliers.isPresent();
  }

  /**
   * Returns the settings with which clients watch balancers. They omit slow start, outlier
   * detection and passive checks, because a balancer needs no warm-up and only relays the servers'
   * errors.
   */
  public HealthSettings ofBalancers() {
    return new HealthSettings(
        check, Optional.empty(), panicThreshold, Optional.empty(), drain, Optional.empty());
  }

  /** Returns the maximum time until a recovered host gets its full share of requests again. */
  public Duration timeToReturn() {
    return Stream.of(
            check.map(CheckSettings::timeToReturn),
            outliers.map(OutlierSettings::timeToReturn),
            passive.map(PassiveHealthCheckSettings::failTimeout),
            slowStart.map(SlowStartSettings::window),
            drain.map(DrainSettings::expiry))
        .flatMap(Optional::stream)
        .reduce(Duration.ZERO, Duration::plus);
  }

  @Override
  public List<HealthSettings> variants(List<NodeId> servers) {
    Duration second = Duration.ofSeconds(1);
    Optional<CheckSettings> fastChecks =
        Optional.of(new CheckSettings(second.dividedBy(4), Optional.empty(), 2, 1));
    Optional<SlowStartSettings> shortSlowStart =
        Optional.of(new SlowStartSettings(second, 1, SlowStartSettings.DEFAULT.minWeight()));
    OutlierSettings defaults = OutlierSettings.DEFAULT;
    Optional<OutlierSettings> shortEjections =
        servers.size() < MIN_SERVERS_TO_EJECT
            ? Optional.empty()
            : Optional.of(
                new OutlierSettings(
                    defaults.consecutiveErrors(),
                    defaults.maxFails(),
                    defaults.successRate(),
                    second,
                    second,
                    second.multipliedBy(3),
                    defaults.maxShare()));
    Share panic = DEFAULT.panicThreshold;
    return List.of(
        new HealthSettings(
            Optional.of(CheckSettings.DEFAULT),
            Optional.empty(),
            panic,
            Optional.empty(),
            drain,
            Optional.empty()),
        new HealthSettings(
            fastChecks, Optional.empty(), panic, shortSlowStart, drain, Optional.empty()),
        new HealthSettings(
            fastChecks, shortEjections, panic, shortSlowStart, drain, Optional.empty()),
        new HealthSettings(
            drain.isPresent() ? fastChecks : Optional.empty(),
            Optional.empty(),
            panic,
            Optional.empty(),
            drain,
            Optional.of(
                new PassiveHealthCheckSettings(
                    2, second, PassiveHealthCheckSettings.DEFAULT.on()))));
  }
}
