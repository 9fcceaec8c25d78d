package dev.faultline.family.programs;

import dev.faultline.family.programs.ReachedCode.Site;
import dev.faultline.fault.CallTrigger;
import dev.faultline.fault.Effect;
import dev.faultline.fault.FaultRule;
import dev.faultline.fault.Target;
import dev.faultline.fault.ThreadStall;
import dev.faultline.random.SeededRandom;
import dev.faultline.scenario.Fault;
import dev.faultline.trace.CallSite;
import dev.faultline.trace.CallSite.Call;
import dev.faultline.trace.CallSite.Point;
import dev.faultline.values.DurationRange;
import dev.faultline.values.NodeId;
import dev.faultline.values.Share;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Draws single faults at call sites.
 *
 * @param delivery the time after which most data that was sent has arrived
 * @param gap the mean time between two operations
 */
record CallSiteFaultGenerator(Duration delivery, Duration gap) {

  /** The most threads that one rule stalls; each is a line in the recording. */
  private static final int MAX_STALLS = 25;

  /** Where a fault waits: at a site, on one server or on any. */
  record Location(Site site, Optional<NodeId> server) {}

  /**
   * Draws up to {@code times} crashes or kills. A power loss also loses the data in transit, so for
   * an acknowledgement to arrive, the process is halted for a moment before.
   */
  Fault restarts(
      String id,
      Location location,
      Effect effect,
      int times,
      FaultPeriod period,
      SeededRandom random) {
    boolean isSend = location.site().call().call() == Call.SEND;
    Point when = random.at("after").chance(isSend ? 0.65 : 0.5) ? Point.AFTER : Point.BEFORE;
    boolean delivers =
        effect instanceof Effect.Crash && random.at("delivers").chance(isSend ? 0.9 : 0.6);
    // A brief outage lets the retry of a request reach the server that has forgotten it.
    double down =
        random.at("brief").chance(0.65)
            ? period.shareOf(millis(random.at("for").logUniform(5, 500)), 0.3 / times)
            : random.at("for").logUniform(0.1, 0.5) / times;
    double from = start(location, random) * (1 - down * times);
    return rule(
        id,
        trigger(location, when, delivers ? delivery : Duration.ZERO),
        chance(location, random),
        period.part(from, 1 - from - down),
        period.share(down),
        period.share((1 - from) / times - down),
        effect);
  }

  /** Draws one fault that lasts for a share of the period. */
  Fault once(
      String id,
      Location location,
      Effect effect,
      double length,
      FaultPeriod period,
      SeededRandom random) {
    boolean isDiskError = effect instanceof Effect.FailSyncs || effect instanceof Effect.FullDisk;
    Point when = !isDiskError && random.at("after").chance(0.4) ? Point.AFTER : Point.BEFORE;
    double from = start(location, random) * (1 - length);
    return rule(
        id,
        trigger(location, when, Duration.ZERO),
        chance(location, random),
        period.part(from, 1 - from - length),
        period.share(length),
        period.length(),
        effect);
  }

  /** Returns a fault at the first call within a period, so that its time is roughly known. */
  Fault atFirstCall(
      String id,
      Location location,
      Point when,
      Effect effect,
      FaultPeriod begins,
      Duration duration) {
    Duration after = effect instanceof Effect.Crash ? delivery : Duration.ZERO;
    return rule(id, trigger(location, when, after), 1, begins, duration, begins.length(), effect);
  }

  /** Returns a fault before at most one call within a period, each with the same probability. */
  Fault atRandomCall(
      String id,
      Location location,
      double chance,
      Effect effect,
      FaultPeriod begins,
      Duration duration) {
    return rule(
        id,
        trigger(location, Point.BEFORE, Duration.ZERO),
        chance,
        begins,
        duration,
        begins.length(),
        effect);
  }

  /** Draws stalls that other requests can overtake, and some that outlast timeouts. */
  Fault stalls(String id, Site site, Duration longest, FaultPeriod period, SeededRandom random) {
    Duration wanted =
        random.at("outlastsTimeouts").chance(site.isFrequent() ? 0.1 : 0.25)
            ? millis(random.at("for").logUniform(1_000, 6_000))
            : random.at("for").multipleOf(gap, 1, site.isFrequent() ? 15 : 40);
    double length = period.shareOf(wanted.compareTo(longest) < 0 ? wanted : longest, 0.5);
    // A thread that stalls while it holds a lock stops all others, so they get time to catch up.
    double pause = Math.max(length / 2, 1.0 / MAX_STALLS - length);
    return rule(
        id,
        trigger(
            new Location(site, Optional.empty()),
            random.at("after").chance(0.5) ? Point.AFTER : Point.BEFORE,
            Duration.ZERO),
        site.isFrequent() ? 0.5 : 0.8,
        period.part(0, 1 - length),
        period.share(length),
        period.share(pause),
        new ThreadStall(new Target.Reporter()));
  }

  /** A rule waits for a rare call from early on, or it might never come. */
  private static double start(Location location, SeededRandom random) {
    if (location.site().isFrequent()) {
      return 0.8 * random.at("from").uniform();
    }
    return location.site().isRecovery() || random.at("atOnce").chance(0.6)
        ? 0
        : 0.5 * random.at("from").uniform();
  }

  /** Lets some calls pass, so that a loop is not always hit in its first iteration. */
  private static double chance(Location location, SeededRandom random) {
    return random
        .at("chance")
        .pick(location.site().isFrequent() ? List.of(0.2, 0.5) : List.of(0.5, 1.0, 1.0));
  }

  /** Only some switch points have a point after them, so the profile's own point is kept. */
  private static FaultRule.Trigger trigger(Location location, Point when, Duration after) {
    CallSite call =
        location.site().isSwitchPoint()
            ? location.site().call()
            : location.site().call().with(when);
    return new FaultRule.EventOccurred(
        new CallTrigger(call, Duration.ZERO), location.server(), DurationRange.of(after));
  }

  private static Fault rule(
      String id,
      FaultRule.Trigger trigger,
      double chance,
      FaultPeriod begins,
      Duration duration,
      Duration stability,
      Effect effect) {
    FaultRule.Each schedule =
        new FaultRule.Each(
            trigger, new Share(chance), stability, begins.from(), Optional.of(begins.at(1)));
    return new Fault.Repeated(
        new FaultRule(id, schedule, Optional.of(DurationRange.of(duration)), effect));
  }

  private static Duration millis(double millis) {
    return Duration.ofMillis(Math.round(millis));
  }
}
