package dev.faultline.campaign.shrink;

import dev.faultline.fault.Effect;
import dev.faultline.fault.Effect.Fate;
import dev.faultline.fault.FaultAction;
import dev.faultline.fault.StartCondition;
import dev.faultline.scenario.Scenario;
import dev.faultline.values.Durations;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** Replaces randomly drawn times with rounder and shorter ones. */
final class TimestampRoundingPass {
  /** What times are rounded to, in nanoseconds; the coarsest first. */
  private static final List<Long> GRANULARITIES =
      Stream.of(
              "1s", "500ms", "100ms", "50ms", "10ms", "5ms", "1ms", "500us", "100us", "10us", "1us")
          .map(Durations::parseNanos)
          .toList();

  private static final long FINEST_DELAY = Duration.ofMillis(5).toNanos();

  /** A shift by less than the duration divided by this hardly ever saves an event. */
  private static final long MAX_SHIFTS = 1_000;

  /** The times to try between the last fault or operation and the end of the run. */
  private static final List<Duration> TAILS =
      Stream.of(20, 50, 100, 200, 500, 1000, 2000, 5000).map(Duration::ofMillis).toList();

  private TimestampRoundingPass() {}

  /** Returns copies of the scenario that end sooner after the last fault or operation. */
  static List<Scenario> shorter(Scenario scenario) {
    long last = ScenarioEditor.times(scenario).stream().mapToLong(time -> time).max().orElse(0);
    return TAILS.stream()
        .map(tail -> tail.plusNanos(last))
        .filter(end -> end.compareTo(scenario.duration()) < 0)
        .map(end -> scenario.edited(draft -> draft.duration = end))
        .toList();
  }

  /** Returns copies in which one fault or operation, and everything after it, happens earlier. */
  static List<Scenario> sooner(Scenario scenario) {
    List<Long> times = ScenarioEditor.times(scenario);
    long least = scenario.duration().toNanos() / MAX_SHIFTS;
    List<Scenario> sooner = new ArrayList<>();
    for (int i = 0; i < times.size(); i++) {
      long from = times.get(i);
      long pause = from - (i == 0 ? 0 : times.get(i - 1));
      for (long by : GRANULARITIES) {
        if (by <= pause && by >= least) {
          sooner.add(ScenarioEditor.moved(scenario, time -> time < from ? time : time - by));
        }
      }
    }
    return sooner;
  }

  /**
   * Returns copies in which everything, or one operation, starts later. An early operation may have
   * no effect, or be retried until the system has started.
   */
  static List<Scenario> later(Scenario scenario) {
    List<Long> delays = GRANULARITIES.stream().filter(by -> by >= FINEST_DELAY).toList();
    List<Scenario> later = new ArrayList<>();
    if (!scenario.operations().isEmpty()) {
      delays.forEach(by -> later.add(ScenarioEditor.moved(scenario, time -> time + by)));
    }
    later.addAll(
        withOperationsAt(
            scenario,
            at ->
                delays.stream()
                    .map(at::plusNanos)
                    .filter(time -> time.compareTo(scenario.duration()) < 0)));
    return later;
  }

  /** Returns copies in which one fault is shorter, for each fault the shortest first. */
  static List<Scenario> shorterFaults(Scenario scenario) {
    return ScenarioEditor.withOneFault(
        scenario,
        action ->
            action.duration().stream()
                .flatMap(TimestampRoundingPass::parts)
                .map(length -> ScenarioEditor.lasting(action, Optional.of(length))));
  }

  private static Stream<Duration> parts(Duration length) {
    return Stream.of(10, 4, 2).map(length::dividedBy).filter(part -> part.toNanos() > 0);
  }

  /** Returns copies in which one time or duration is rounded, for each the roundest first. */
  static List<Scenario> rounder(Scenario scenario) {
    List<Scenario> rounder = new ArrayList<>();
    rounder.addAll(ScenarioEditor.withOneFault(scenario, TimestampRoundingPass::rounder));
    rounder.addAll(withOperationsAt(scenario, TimestampRoundingPass::round));
    rounder.addAll(rounderEnds(scenario));
    return rounder;
  }

  private static Stream<FaultAction> rounder(FaultAction action) {
    return Stream.of(beginnings(action), lengths(action), delays(action)).flatMap(all -> all);
  }

  private static Stream<FaultAction> beginnings(FaultAction action) {
    return action.start() instanceof StartCondition.At(Duration time)
        ? round(time).map(rounder -> ScenarioEditor.at(action, rounder))
        : Stream.of();
  }

  private static Stream<FaultAction> lengths(FaultAction action) {
    Stream<FaultAction> endless = Stream.of(ScenarioEditor.lasting(action, Optional.empty()));
    return Stream.concat(
        endless,
        action.duration().stream()
            .flatMap(TimestampRoundingPass::round)
            .filter(length -> !length.isZero())
            .map(length -> ScenarioEditor.lasting(action, Optional.of(length))));
  }

  private static Stream<FaultAction> delays(FaultAction action) {
    return action.effect() instanceof Effect.MessageFault fault
        ? delays(fault.fate())
            .map(fate -> ScenarioEditor.withFate(fault, fate))
            .map(effect -> ScenarioEditor.withEffect(action, effect))
        : Stream.of();
  }

  private static Stream<Fate> delays(Fate fate) {
    return switch (fate) {
      case Fate.Delay(Duration by) -> round(by).map(Fate.Delay::new);
      case Fate.Duplicate(Duration after) -> round(after).map(Fate.Duplicate::new);
      case Fate.Drop drop -> Stream.of();
      case Fate.Corrupt corrupt -> Stream.of();
    };
  }

  /** Returns copies of the scenario in which one operation is moved to another time. */
  private static List<Scenario> withOperationsAt(
      Scenario scenario, Function<Duration, Stream<Duration>> times) {
    return ScenarioEditor.withOneReplaced(
            scenario.operations(),
            each -> times.apply(each.at()).map(time -> ScenarioEditor.at(each, time)))
        .map(operations -> ScenarioEditor.withOperations(scenario, operations))
        .toList();
  }

  private static List<Scenario> rounderEnds(Scenario scenario) {
    long last = ScenarioEditor.times(scenario).stream().mapToLong(time -> time).max().orElse(0);
    return round(scenario.duration())
        .filter(end -> end.toNanos() > last)
        .map(end -> scenario.edited(draft -> draft.duration = end))
        .toList();
  }

  /** Returns rounder durations just below and above the given one, roundest first. */
  private static Stream<Duration> round(Duration duration) {
    long nanos = duration.toNanos();
    return GRANULARITIES.stream()
        .mapToLong(grid -> grid)
        .flatMap(grid -> LongStream.of(nanos / grid * grid, (nanos / grid + 1) * grid))
        .distinct()
        .filter(round -> round != nanos && round <= 2 * nanos)
        .mapToObj(Duration::ofNanos);
  }
}
