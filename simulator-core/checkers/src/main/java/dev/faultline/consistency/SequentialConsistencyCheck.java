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
final class SequentialConsistencyCheck {
  private static final int MIN_RADIUS = 64;
  private static final long GUESS_STEPS_PER_EVENT = 50;

  private final ReadsFromRelation certain;
  private final ReadWriteHistory history;
  private final List<Operation> operations;
  private final long maxSteps;

  SequentialConsistencyCheck(ReadsFromRelation certain, List<Operation> operations, long maxSteps) {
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
    SequentialOrderPrefix schedule =
        new SequentialOrderPrefix(ReadsFromRelation.likely(history), history.events());
    ConsistencySearchBudget budget =
        budget(Math.min(maxSteps, GUESS_STEPS_PER_EVENT * history.events().size()));
    SequentialOrderSearch search =
        new SequentialOrderSearch(
            schedule, new SequentialOrderHeuristics(schedule, true, budget), budget);
    return ConsistencyVerdict.bounded(
            () -> search.run().isEmpty() ? verify(schedule) : inconclusive())
        .isPass();
  }

  private boolean isTraceable() {
    return history.specification.hasAccesses() && history.counters.isEmpty();
  }

  ConsistencyVerdict decide() {
    ConsistencyVerdict decision = inconclusive();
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

  private ConsistencyVerdict linearize() {
    HistoryReport report =
        new LinearizabilityChecker(history.specification.model())
            .withMaxSteps(maxSteps)
            .check(operations);
    return report.verdict() == PASS ? ConsistencyVerdict.passed() : inconclusive();
  }

  private ConsistencyVerdict guessSchedule(boolean realTime) {
    SequentialOrderPrefix schedule =
        new SequentialOrderPrefix(ReadsFromRelation.likely(history), history.events());
    ConsistencySearchBudget budget = budget(maxSteps);
    SequentialOrderSearch search =
        new SequentialOrderSearch(
            schedule, new SequentialOrderHeuristics(schedule, realTime, budget), budget);
    return ConsistencyVerdict.bounded(() ->
            search
                .run()
                .map(proof -> refute(SequentialOrderFailureExplainer.events(proof)))
                .orElseGet(() -> verify(schedule)))
        .orElse(() -> search.oldestUnscheduled().map(this::refuteAround).orElse(inconclusive()));
  }

  /** Looks for a violation in growing windows around the event at which a guess got stuck. */
  private ConsistencyVerdict refuteAround(HistoryEvent center) {
    List<HistoryEvent> events = history.events();
    ConsistencyVerdict decision = inconclusive();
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
  private ConsistencyVerdict refute(List<HistoryEvent> suspects) {
    Set<HistoryEvent> events = new TreeSet<>(Comparator.comparingInt(HistoryEvent::index));
    for (HistoryEvent event : suspects) {
      events.add(event);
      history
          .readsOf(event)
          .forEach(read -> certain.observedBy(read).forEach(update -> events.add(update.event())));
    }
    return new SequentialOrderSearch(
            new SequentialOrderPrefix(certain, List.copyOf(events)), null, budget(maxSteps))
        .run()
        .map(this::violation)
        .orElse(inconclusive());
  }

  private ConsistencyVerdict violation(SequentialOrderConstraint.Nogood proof) {
    return ConsistencyVerdict.violation(SequentialOrderFailureExplainer.explain(certain, proof));
  }

  private ConsistencyVerdict searchSchedules() {
    SequentialOrderPrefix schedule = new SequentialOrderPrefix(certain, history.events());
    return new SequentialOrderSearch(schedule, null, budget(maxSteps))
        .run()
        .map(this::violation)
        .orElseGet(() -> verify(schedule));
  }

  private ConsistencyVerdict verify(SequentialOrderPrefix schedule) {
    return isFullyDescribedBy(schedule.readsFrom) || history.specification.allows(schedule.order())
        ? ConsistencyVerdict.passed()
        : inconclusive();
  }

  private boolean isFullyDescribedBy(ReadsFromRelation readsFrom) {
    return history.mismatches.isEmpty() && readsFrom.unresolved().isEmpty();
  }

  /** An order for each partition is necessary, though not sufficient. */
  private ConsistencyVerdict refuteOnePartition() {
    Map<Object, List<HistoryEvent>> parts =
        history.events().stream()
            .collect(
                Collectors.groupingBy(
                    event -> history.specification.partition(event.operation()),
                    LinkedHashMap::new,
                    Collectors.toList()));
    if (parts.size() > 1) {
      for (List<HistoryEvent> part : parts.values()) {
        ConsistencySearchBudget share = budget(maxSteps / history.events().size() * part.size());
        ConsistencyVerdict decision =
            ConsistencyVerdict.bounded(() ->
                new InterleavingSearch(history.specification, new HistoryBySession(part), share)
                    .run());
        if (decision.isViolation()) {
          return decision;
        }
      }
    }
    return inconclusive();
  }

  private static ConsistencySearchBudget budget(long steps) {
    return new ConsistencySearchBudget("the search for a sequential order", steps);
  }

  private static ConsistencyVerdict inconclusive() {
    return ConsistencyVerdict.undecided("no sequential order was found");
  }
}
