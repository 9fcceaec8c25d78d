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

/** How a node finds out which hosts are healthy. */
public record HealthSettings(
    @About("Active health checks; none when left out.") Optional<CheckSettings> check,
    @About("Ejection of hosts whose requests fail; none when left out.")
        Optional<OutlierSettings> outliers,
    @About("With a smaller share of healthy hosts, requests go to all of them; 0% for never.")
        Share panicThreshold,
    @About("A host that comes back gets its share gradually; at once when left out.")
        Optional<SlowStartSettings> slowStart,
    @About("Lets the orders remove and add drain a server and bring it back; needs check.")
        Optional<DrainSettings> drain,
    @About("Passive checks as in nginx, instead of outliers; none when left out.")
        Optional<PassiveSettings> passive)
    implements Varied {
  @Defaults
  public static final HealthSettings DEFAULT =
      new HealthSettings(
          Optional.empty(), Optional.empty(), new Share(0.5), Optional.empty(), Optional.empty());

  /** Among fewer servers, ejecting one overloads the others at loads that they bear otherwise. */
  private static final int ENOUGH_TO_EJECT = 5;

  public HealthSettings {
    if (outliers.isPresent() && passive.isPresent()) {
      throw new IllegalArgumentException(
          "passive: expected either outliers, as in Envoy, or passive, as in nginx, got both");
    }
    if (drain.isPresent() && check.isEmpty()) {
      throw new IllegalArgumentException(
          "drain: balancers learn of it by their probes; expected check beside it");
    }
    if (slowStart.isPresent() && check.isEmpty() && outliers.isEmpty() && passive.isEmpty()) {
      throw new IllegalArgumentException(
          "slowStart: nobody would notice that a server is back; expected check, outliers or passive beside it");
    }
  }

  /** Without nginx's passive checks. */
  public HealthSettings(
      Optional<CheckSettings> check,
      Optional<OutlierSettings> outliers,
      Share panicThreshold,
      Optional<SlowStartSettings> slowStart,
      Optional<DrainSettings> drain) {
    this(check, outliers, panicThreshold, slowStart, drain, Optional.empty());
  }

  /** Can a host be taken out? */
  public boolean detectsFailures() {
    return check.isPresent() || outliers.isPresent() || passive.isPresent();
  }

  /** Can a host be out for a reason that panic overrides? */
  public boolean mayPanic() {
    return check.isPresent() || outliers.isPresent();
  }

  /**
   * What clients apply to balancers, which need no warming and only pass on the errors of others.
   */
  public HealthSettings ofBalancers() {
    return new HealthSettings(check, Optional.empty(), panicThreshold, Optional.empty(), drain);
  }

  /** A host that works has its full share again after this time at the latest. */
  public Duration timeToReturn() {
    return Stream.of(
            check.map(CheckSettings::timeToReturn),
            outliers.map(OutlierSettings::timeToReturn),
            passive.map(PassiveSettings::failTimeout),
            slowStart.map(SlowStartSettings::window),
            drain.map(DrainSettings::expiry))
        .flatMap(Optional::stream)
        .reduce(Duration.ZERO, Duration::plus);
  }

  @Override
  public List<HealthSettings> variants(List<NodeId> servers) {
    Duration second = Duration.ofSeconds(1);
    Optional<CheckSettings> eager =
        Optional.of(new CheckSettings(second.dividedBy(4), Optional.empty(), 2, 1));
    Optional<SlowStartSettings> gentle =
        Optional.of(new SlowStartSettings(second, 1, SlowStartSettings.DEFAULT.minWeight()));
    OutlierSettings usual = OutlierSettings.DEFAULT;
    Optional<OutlierSettings> brief =
        servers.size() < ENOUGH_TO_EJECT
            ? Optional.empty()
            : Optional.of(
                new OutlierSettings(
                    usual.consecutiveErrors(),
                    usual.maxFails(),
                    usual.successRate(),
                    second,
                    second,
                    second.multipliedBy(3),
                    usual.maxShare()));
    Share panic = DEFAULT.panicThreshold;
    return List.of(
        new HealthSettings(
            Optional.of(CheckSettings.DEFAULT), Optional.empty(), panic, Optional.empty(), drain),
        new HealthSettings(eager, Optional.empty(), panic, gentle, drain),
        new HealthSettings(eager, brief, panic, gentle, drain),
        new HealthSettings(
            drain.isPresent() ? eager : Optional.empty(),
            Optional.empty(),
            panic,
            Optional.empty(),
            drain,
            Optional.of(new PassiveSettings(2, second, PassiveSettings.DEFAULT.on()))));
  }
}
