package dev.faultline.consistency;

import static dev.faultline.check.Verdict.PASS;

import dev.faultline.check.HistoryReport;
import dev.faultline.check.LinearizabilityChecker;
import dev.faultline.history.Operation;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Decides sequential consistency (Lamport, 1979) by several searches, the cheapest first. */
final class SequentialCheck {
  private static final int MIN_RADIUS = 64;
  private static final long GUESS_STEPS_PER_EVENT = 50;

  private final ReadsFrom certain;
  private final AccessHistory history;
  private final List<Operation> operations;
  private final long maxSteps;

  SequentialCheck(ReadsFrom certain, List<Operation> operations, long maxSteps) {
    this.certain = certain;
    this.operations = operations;
    this.maxSteps = maxSteps;
    history = certain.history;
  }

  /** Returns whether a short search finds an order that keeps writes in real-time order. */
  boolean canGuessOrder() {
    if (!isTraceable()) {
      return false;
    }
    Schedule schedule = new Schedule(ReadsFrom.likely(history), history.events());
    Budget budget = budget(Math.min(maxSteps, GUESS_STEPS_PER_EVENT * history.events().size()));
    ScheduleSearch search =
        new ScheduleSearch(schedule, new ScheduleHints(schedule, true, budget), budget);
    return Decision.bounded(() -> search.run().isEmpty() ? verify(schedule) : inconclusive())
        .isPass();
  }

  private boolean isTraceable() {
    return history.specification.hasAccesses() && history.counters.isEmpty();
  }

  Decision decide() {
    Decision decision = inconclusive();
    boolean traceable = isTraceable();
    if (traceable) {
      decision = decision.orElse(() -> guessSchedule(true));
    }
    decision = decision.orElse(this::linearize);
    if (traceable) {
      decision = decision.orElse(this::searchSchedules);
    }
    if (traceable && !isFullyDescribedBy(certain)) {
      decision = decision.orElse(() -> guessSchedule(false));
    }
    return decision
        .orElse(this::refuteOnePartition)
        .orElse(() ->
            new InterleavingSearch(history.specification, history.sessions, budget(maxSteps))
                .run());
  }

  private Decision linearize() {
    HistoryReport report =
        new LinearizabilityChecker(history.specification.model())
            .withMaxSteps(maxSteps)
            .check(operations);
    return report.verdict() == PASS ? Decision.passed() : inconclusive();
  }

  private Decision guessSchedule(boolean realTime) {
    Schedule schedule = new Schedule(ReadsFrom.likely(history), history.events());
    Budget budget = budget(maxSteps);
    ScheduleSearch search =
        new ScheduleSearch(schedule, new ScheduleHints(schedule, realTime, budget), budget);
    return Decision.bounded(() ->
            search
                .run()
                .map(proof -> refute(DeadlockExplanation.events(proof)))
                .orElseGet(() -> verify(schedule)))
        .orElse(() -> search.oldestUnscheduled().map(this::refuteAround).orElse(inconclusive()));
  }

  /** Looks for a violation in growing windows around the event at which a guess got stuck. */
  private Decision refuteAround(Event center) {
    List<Event> events = history.events();
    Decision decision = inconclusive();
    for (int radius = MIN_RADIUS;
        radius < events.size() / 2 && decision.isUndecided();
        radius *= 2) {
      decision =
          refute(
              events.subList(
                  Math.max(0, center.index() - radius),
                  Math.min(events.size(), center.index() + radius)));
    }
    return decision;
  }

  /** Looks for a violation among some events and the writes that they read. */
  private Decision refute(List<Event> suspects) {
    Set<Event> events = new TreeSet<>(Comparator.comparingInt(Event::index));
    for (Event event : suspects) {
      events.add(event);
      history
          .readsOf(event)
          .forEach(read -> certain.observedBy(read).forEach(update -> events.add(update.event())));
    }
    return new ScheduleSearch(new Schedule(certain, List.copyOf(events)), null, budget(maxSteps))
        .run()
        .map(this::violation)
        .orElse(inconclusive());
  }

  private Decision violation(Wait.Nogood proof) {
    return Decision.violation(DeadlockExplanation.explain(certain, proof));
  }

  private Decision searchSchedules() {
    Schedule schedule = new Schedule(certain, history.events());
    return new ScheduleSearch(schedule, null, budget(maxSteps))
        .run()
        .map(this::violation)
        .orElseGet(() -> verify(schedule));
  }

  private Decision verify(Schedule schedule) {
    return isFullyDescribedBy(schedule.readsFrom) || history.specification.allows(schedule.order())
        ? Decision.passed()
        : inconclusive();
  }

  private boolean isFullyDescribedBy(ReadsFrom readsFrom) {
    return history.mismatches.isEmpty() && readsFrom.unresolved().isEmpty();
  }

  /** An order for each partition is necessary, though not sufficient. */
  private Decision refuteOnePartition() {
    Map<Object, List<Event>> parts =
        history.events().stream()
            .collect(
                Collectors.groupingBy(
                    event -> history.specification.partition(event.operation()),
                    LinkedHashMap::new,
                    Collectors.toList()));
    if (parts.size() > 1) {
      for (List<Event> part : parts.values()) {
        Budget share = budget(maxSteps / history.events().size() * part.size());
        Decision decision =
            Decision.bounded(() ->
                new InterleavingSearch(history.specification, new Sessions(part), share).run());
        if (decision.isViolation()) {
          return decision;
        }
      }
    }
    return inconclusive();
  }

  private static Budget budget(long steps) {
    return new Budget("the search for a sequential order", steps);
  }

  private static Decision inconclusive() {
    return Decision.undecided("no sequential order was found");
  }
}
