package dev.faultline.campaign.shrink;

import dev.faultline.fault.Effect;
import dev.faultline.fault.Effect.Fate;
import dev.faultline.fault.FaultAction;
import dev.faultline.fault.FaultSpan;
import dev.faultline.scenario.Scenario;
import dev.faultline.trace.EventKind;
import dev.faultline.trace.TraceEntry.Handled;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Removes intervals of virtual time in which no fault or operation begins or ends. Everything later
 * happens earlier, and the faults that span the interval become shorter.
 */
final class IdleTimeRemover {
  /** Intervals shorter than the run divided by this are not worth a run. */
  private static final int MAX_PARTS = 32;

  /** The number of periodic timers to which each interval is aligned. */
  private static final int MAX_TIMERS = 3;

  /** An interval of virtual nanoseconds. */
  private record Interval(long from, long to) {
    long length() {
      return to - from;
    }

    /** Returns the time that corresponds to the given one once this interval is removed. */
    long without(long time) {
      return time - Math.clamp(time - from, 0, length());
    }

    /** Returns what remains of a duration that begins at {@code start}. */
    Duration without(long start, Duration length) {
      return Duration.ofNanos(Math.max(1, without(start + length.toNanos()) - without(start)));
    }
  }

  private final ScenarioWithResult sample;
  private final List<Handled> timers;

  /** When each fault began, by its id. Never iterated. */
  private final Map<String, Long> starts = new HashMap<>();

  private IdleTimeRemover(ScenarioWithResult sample, RunTrace trace) {
    this.sample = sample;
    this.timers = trace.events().stream().filter(event -> event.kind() == EventKind.TIMER).toList();
    sample.result().faults().forEach(span -> starts.put(span.id(), span.from()));
  }

  /** Returns copies of a failing scenario without one interval, the longest first. */
  static List<Scenario> neighbours(ScenarioWithResult sample, ShrinkCandidateRunner runner) {
    return candidates(sample, RunTrace.of(sample, runner)).toList();
  }

  /** Like {@link #neighbours}, for a run that is already traced. */
  static Stream<Scenario> candidates(ScenarioWithResult sample, RunTrace trace) {
    IdleTimeRemover remover = new IdleTimeRemover(sample, trace);
    return remover.idleIntervals().stream()
        .flatMap(idle -> Stream.concat(remover.wholePeriods(idle), Stream.of(idle)))
        .map(remover::without)
        .distinct();
  }

  /** Returns each gap, and its first half and quarter, because a timeout may need the rest. */
  private List<Interval> idleIntervals() {
    Scenario scenario = sample.scenario();
    long end = Math.min(sample.shows(), scenario.duration().toNanos());
    NavigableSet<Long> busy = new TreeSet<>(ScenarioEditor.times(scenario));
    busy.add(end);
    for (FaultSpan span : sample.result().faults()) {
      busy.add(span.from());
      busy.add(span.spent());
    }
    List<Interval> idle = new ArrayList<>();
    long from = 0;
    for (long to : busy.headSet(end, true)) {
      for (int parts = 1; parts <= 4 && (to - from) / parts > end / MAX_PARTS; parts *= 2) {
        idle.add(new Interval(from, from + (to - from) / parts));
      }
      from = to;
    }
    idle.sort(Comparator.comparingLong(Interval::length).reversed());
    return idle;
  }

  /**
   * Returns the parts of an interval that reach from one firing of a timer to another. Without such
   * a part, later faults and operations meet that timer in the same phase as before.
   */
  private Stream<Interval> wholePeriods(Interval idle) {
    Map<String, Interval> byTimer = new LinkedHashMap<>();
    for (Handled timer : timers) {
      if (timer.time() >= idle.from() && timer.time() <= idle.to()) {
        byTimer.merge(
            timer.node() + " " + timer.type(),
            new Interval(timer.time(), timer.time()),
            (first, last) -> new Interval(first.from(), last.to()));
      }
    }
    Map<Long, Interval> byLength = new LinkedHashMap<>();
    byTimer.values().forEach(periods -> byLength.putIfAbsent(periods.length(), periods));
    return byLength.values().stream()
        .filter(periods -> periods.length() > idle.length() / 2)
        .sorted(Comparator.comparingLong(Interval::length).reversed())
        .limit(MAX_TIMERS);
  }

  private Scenario without(Interval interval) {
    List<FaultAction> actions =
        ScenarioEditor.actions(sample.scenario()).stream()
            .map(action -> shortened(action, interval))
            .toList();
    return ScenarioEditor.moved(
        ScenarioEditor.withActions(sample.scenario(), actions), interval::without);
  }

  private FaultAction shortened(FaultAction action, Interval interval) {
    Long start = starts.get(action.id());
    if (start == null) {
      return action;
    }
    FaultAction shorter =
        ScenarioEditor.lasting(
            action, action.duration().map(length -> interval.without(start, length)));
    return action.effect() instanceof Effect.MessageFault fault
            && fault.fate() instanceof Fate.Delay(Duration by)
        ? ScenarioEditor.withEffect(
            shorter, ScenarioEditor.withFate(fault, new Fate.Delay(interval.without(start, by))))
        : shorter;
  }
}
