package dev.faultline.reports.story;

import dev.faultline.history.Operation;
import dev.faultline.reports.story.CausalGraph.Handler;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Follows the {@link ViolationValues} through a run, and weighs each by how specific it is to the
 * violation. A value with more than half the full weight is <em>distinctive</em>.
 */
final class TrackedValues {
  /** About the events of one replicated write; a value that occurs in more counts less. */
  private static final double EVENTS_PER_VALUE = 20;

  /** The most weight of a value that unrelated requests may share, which is not distinctive. */
  private static final double SHARED_WEIGHT = 0.5;

  private final ViolationValues values;
  private final CausalGraph graph;

  // The maps are never iterated in a way that depends on their order.
  private final Map<Object, Double> weights = new HashMap<>();
  private final Map<Long, Set<Object>> byEvent = new HashMap<>();

  TrackedValues(ViolationValues values, CausalGraph graph, List<Operation> history) {
    this.values = values;
    this.graph = graph;
    Map<Object, Integer> events = new HashMap<>();
    for (Handler handler : graph.handlers()) {
      Set<Object> found = in(handler.step().content());
      handler.sent().forEach(sending -> found.addAll(in(sending.content())));
      handler.facts().forEach(fact -> found.addAll(in(fact.fact())));
      handler.changes().forEach(change -> found.addAll(in(change.after())));
      if (!found.isEmpty()) {
        byEvent.put(handler.event(), found);
        found.forEach(value -> events.merge(value, 1, Integer::sum));
      }
    }
    Map<Object, Integer> operations = new HashMap<>();
    for (Operation operation : history) {
      Set<Object> found = in(operation.operation());
      found.add(operation.operation());
      found.forEach(value -> operations.merge(value, 1, Integer::sum));
    }
    events.forEach((value, count) ->
        weights.put(value, weigh(value, count, operations.getOrDefault(value, 0))));
  }

  /** Returns the weight of a value that occurs in this many events and client operations. */
  private double weigh(Object value, int events, int operations) {
    if (ContentFormatter.isRequestId(value)) {
      return 1;
    }
    boolean isNumber = value instanceof ViolationValues.NamedNumber;
    if (operations > 0 && !isNumber) {
      return 1.0 / operations;
    }
    // A record without tracked parts, such as the result "written", is common to many operations.
    boolean isShared = isNumber || (value instanceof Record && in(value).isEmpty());
    return Math.min(1, EVENTS_PER_VALUE / events) * (isShared ? SHARED_WEIGHT : 1);
  }

  /** Returns a new set of the tracked values in a content. */
  Set<Object> in(@Nullable Object content) {
    return values.in(content);
  }

  /** Returns the tracked values that a handler received, sent, reported or stored. */
  Set<Object> of(Handler handler) {
    return byEvent.getOrDefault(handler.event(), Set.of());
  }

  /** Returns how specific a value is to the violation, from 0 to 1. */
  double weight(Object value) {
    return weights.getOrDefault(value, 0.0);
  }

  /** Returns a new set of those values that are distinctive. */
  Set<Object> distinctive(Set<Object> some) {
    return some.stream()
        .filter(value -> weight(value) > SHARED_WEIGHT)
        .collect(Collectors.toCollection(LinkedHashSet::new));
  }

  /** Returns whether a content is or contains a distinctive value. */
  boolean isDistinctive(@Nullable Object content) {
    return content != null
        && (weight(content) > SHARED_WEIGHT || !distinctive(in(content)).isEmpty());
  }

  boolean hasDistinctive(Handler handler) {
    return !distinctive(of(handler)).isEmpty();
  }

  /** Returns when a value of full weight first occurs, in virtual nanoseconds. */
  OptionalLong firstOccurrence() {
    return graph.handlers().stream()
        .filter(handler -> of(handler).stream().anyMatch(value -> weight(value) == 1))
        .mapToLong(Handler::time)
        .findFirst();
  }
}
