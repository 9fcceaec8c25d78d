package dev.faultline.campaign.shrink;

import dev.faultline.fault.FaultAction;
import dev.faultline.fault.StartCondition;
import dev.faultline.scenario.Scenario;
import dev.faultline.workload.PlannedOperation;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Removes intervals of a scenario, with the faults and operations in them. Nodes that are processes
 * cost time even while they are idle, so this makes all later runs cheaper. Intervals are whole
 * seconds, which keeps the phase of most periodic timers.
 */
final class RunCropper {
  /** The parts of a run to keep, in sixteenths; the cheapest run first. */
  private static final List<Integer> KEPT_SIXTEENTHS = List.of(1, 4, 8, 12);

  private RunCropper() {}

  /** Returns copies that end earlier, and are the same run until then. */
  static Stream<Scenario> withoutEnd(Scenario scenario) {
    return keptLengths(scenario).flatMap(kept -> without(scenario, kept, scenario.duration()));
  }

  static Stream<Scenario> withoutBeginning(Scenario scenario) {
    Duration length = scenario.duration().truncatedTo(ChronoUnit.SECONDS);
    return keptLengths(scenario)
        .flatMap(kept -> without(scenario, Duration.ZERO, length.minus(kept)));
  }

  /** Returns copies without all or half of an interval in which no fault or operation begins. */
  static Stream<Scenario> withoutGap(Scenario scenario) {
    List<Long> times =
        Stream.of(
                List.of(0L), ScenarioEditor.times(scenario), List.of(scenario.duration().toNanos()))
            .flatMap(List::stream)
            .toList();
    return IntStream.range(1, times.size())
        .boxed()
        .flatMap(i -> {
          Duration end = Duration.ofNanos(times.get(i));
          long seconds = end.minusNanos(times.get(i - 1) + 1).toSeconds();
          return Stream.of(seconds, seconds / 2)
              .flatMap(part -> without(scenario, end.minusSeconds(part), end));
        });
  }

  private static Stream<Duration> keptLengths(Scenario scenario) {
    return KEPT_SIXTEENTHS.stream()
        .map(parts -> Math.max(1, scenario.duration().toSeconds() * parts / 16))
        .distinct()
        .map(Duration::ofSeconds);
  }

  /** Returns no copy for an empty interval, or if it would have lost all its operations. */
  private static Stream<Scenario> without(Scenario scenario, Duration start, Duration end) {
    long from = start.toNanos();
    long to = end.toNanos();
    List<PlannedOperation> operations =
        scenario.operations().stream()
            .filter(each -> each.at().toNanos() < from || each.at().toNanos() >= to)
            .toList();
    if (to <= from || (operations.isEmpty() && !scenario.operations().isEmpty())) {
      return Stream.empty();
    }
    boolean isEnd = end.equals(scenario.duration());
    List<FaultAction> actions =
        ScenarioEditor.actions(scenario).stream()
            .filter(action -> !isEnd || ScenarioEditor.time(action).toNanos() < from)
            .flatMap(action -> shortened(action, from, to).stream())
            .toList();
    return Stream.of(
        ScenarioEditor.moved(
            ScenarioEditor.withOperations(
                ScenarioEditor.withActions(scenario, actions), operations),
            time -> moved(time, from, to)));
  }

  private static Optional<FaultAction> shortened(FaultAction action, long from, long to) {
    if (!(action.start() instanceof StartCondition.At(Duration time))
        || action.duration().isEmpty()) {
      return Optional.of(action);
    }
    long start = time.toNanos();
    long left = moved(start + action.duration().get().toNanos(), from, to) - moved(start, from, to);
    return left == 0
        ? Optional.empty()
        : Optional.of(ScenarioEditor.lasting(action, Optional.of(Duration.ofNanos(left))));
  }

  private static long moved(long time, long from, long to) {
    return time - Math.clamp(time - from, 0, to - from);
  }
}
