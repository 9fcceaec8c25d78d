package dev.faultline.reports.story;

import dev.faultline.history.Operation;
import dev.faultline.recording.Happening.Sending;
import dev.faultline.reports.story.CausalGraph.Handler;
import dev.faultline.trace.Fact;
import dev.faultline.trace.TraceEntry.Reported;
import dev.faultline.values.NodeId;
import dev.faultline.values.RecordShape;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Follows the values that a violation is about through a run: the request ids, strings, records and
 * numbers in its facts and operations. A value counts less the less it singles out.
 */
final class TrackedValues {
  /** A value that occurs in more events than this counts less, unless it identifies a request. */
  private static final double FEW_EVENTS = 20;

  private static final double NUMBER_WEIGHT = 0.5;

  /** A number is taken for a position, such as a log index, if at most this many facts have it. */
  private static final int FEW_FACTS = 4;

  /** A number matches only in a field of the same name. */
  private record NamedNumber(String name, long value) {}

  /** Two facts of one type and node that differ, but name the same request. */
  record Repetition(Object request, Reported first) {}

  private record Mention(NodeId node, Class<?> type, Object request) {}

  private final CausalGraph graph;

  // The maps and sets are never iterated in a way that depends on their order.
  private final Set<Object> tracked = new HashSet<>();
  private final Map<Object, Double> weights = new HashMap<>();
  private final Map<Long, Set<Object>> byEvent = new HashMap<>();
  private final Map<Reported, Repetition> repetitions = new HashMap<>();

  TrackedValues(Account account, CausalGraph graph, List<?> contents, List<Operation> operations) {
    this.graph = graph;
    contents.forEach(this::track);
    for (Operation operation : operations) {
      track(operation.operation());
      track(Account.result(operation));
      requests(account, operation).forEach(this::track);
    }
    findRepetitions(account, contents);
    if (repetitions.isEmpty()) {
      contents.stream().filter(this::hasValue).forEach(this::trackFactsAtSamePosition);
    }
    weigh(account);
  }

  /** Tracks the parts of a content; numbers only if they are its own components. */
  private void track(@Nullable Object content) {
    parts(
        content,
        part -> {
          if (!(part instanceof NamedNumber)) {
            tracked.add(part);
          }
        });
    tracked.addAll(ownNumbers(content));
  }

  private static List<NamedNumber> ownNumbers(@Nullable Object content) {
    List<NamedNumber> numbers = new ArrayList<>();
    ContentWalker.walk(
        content,
        (name, part) -> {
          number(name, part).ifPresent(numbers::add);
          return name.isEmpty();
        });
    return numbers;
  }

  private static Optional<NamedNumber> number(String name, Object part) {
    return part instanceof Long || part instanceof Integer
        ? Optional.of(new NamedNumber(name, ((Number) part).longValue()))
        : Optional.empty();
  }

  private static void parts(@Nullable Object content, Consumer<Object> action) {
    ContentWalker.walk(
        content,
        (name, part) -> {
          number(name, part).ifPresent(action);
          boolean isRecord = part instanceof Record && !(part instanceof NodeId) && !name.isEmpty();
          if (isRecord || part instanceof String) {
            action.accept(part);
          }
          return !ContentFormatter.isRequestId(part);
        });
  }

  private boolean hasValue(Object content) {
    return in(content).stream().anyMatch(part -> !(part instanceof NamedNumber));
  }

  /** A value may be wrong for its position because of what other facts put at that position. */
  private void trackFactsAtSamePosition(Object content) {
    for (NamedNumber position : ownNumbers(content)) {
      List<Fact> same =
          graph.handlers().stream()
              .flatMap(handler -> handler.facts().stream())
              .map(Reported::fact)
              .filter(other -> hasNumber(other, position.value()))
              .distinct()
              .limit(FEW_FACTS + 1)
              .toList();
      if (same.size() <= FEW_FACTS) {
        same.forEach(this::track);
      }
    }
  }

  private static boolean hasNumber(Fact fact, long value) {
    List<Object> all = new ArrayList<>();
    parts(fact, all::add);
    return all.stream().anyMatch(part -> part instanceof NamedNumber each && each.value() == value);
  }

  /**
   * Finds the requests that a node reported twice. After a restart it may replay its log, or redo
   * what it lost, so then only a fact that the violation cites counts. Reads may be repeated.
   */
  private void findRepetitions(Account account, List<?> cited) {
    Set<Object> reads = new HashSet<>();
    account.result().history().stream()
        .filter(account::isRead)
        .flatMap(read -> requests(account, read))
        .forEach(request -> reads.addAll(in(request)));
    Map<Mention, List<Reported>> mentions = new HashMap<>();
    Map<NodeId, Long> starts = new HashMap<>();
    for (Handler handler : graph.handlers()) {
      if (graph.isRestart(handler)) {
        starts.put(handler.node(), handler.event());
      }
      for (Reported fact : handler.facts()) {
        boolean isCited = cited.contains(fact.fact());
        long since = isCited ? 0 : starts.getOrDefault(fact.node(), 0L);
        for (Object part : in(fact.fact())) {
          if (ContentFormatter.isRequestId(part) && !reads.contains(part)) {
            List<Reported> earlier =
                mentions.computeIfAbsent(
                    new Mention(fact.node(), fact.fact().getClass(), part),
                    first -> new ArrayList<>());
            earlier.stream()
                .filter(each -> each.event() >= since && !each.fact().equals(fact.fact()))
                .filter(each ->
                    isCited
                        || each.event() != fact.event()
                        || differInOneNumber(each.fact(), fact.fact()))
                .findFirst()
                .ifPresent(first -> repetitions.put(fact, new Repetition(part, first)));
            earlier.add(fact);
          }
        }
      }
    }
  }

  /**
   * Returns whether two facts of one type differ only in a position. One event may report a fact
   * for each part of a request, such as each key of a transaction, and these differ in more.
   */
  private static boolean differInOneNumber(Fact one, Fact other) {
    RecordShape shape = RecordShape.of(one.getClass());
    int[] different =
        IntStream.range(0, shape.size())
            .filter(i -> !Objects.equals(shape.read(one, i), shape.read(other, i)))
            .toArray();
    return different.length == 1 && shape.read(one, different[0]) instanceof Number;
  }

  /** Returns the messages with which a client began an operation. */
  private Stream<Object> requests(Account account, Operation operation) {
    return graph.handler(account.recording().beginning(operation.id())).stream()
        .flatMap(handler -> handler.sent().stream())
        .map(Sending::content);
  }

  private void weigh(Account account) {
    Map<Object, Integer> events = new HashMap<>();
    for (Handler handler : graph.handlers()) {
      Set<Object> found = in(handler.step().content());
      handler.sent().stream().map(Sending::content).forEach(each -> found.addAll(in(each)));
      handler.facts().forEach(fact -> found.addAll(in(fact.fact())));
      handler.changes().forEach(change -> found.addAll(in(change.after())));
      if (!found.isEmpty()) {
        byEvent.put(handler.event(), found);
        found.forEach(value -> events.merge(value, 1, Integer::sum));
      }
    }
    Map<Object, Integer> operations = new HashMap<>();
    for (Operation operation : account.result().history()) {
      Set<Object> found = in(operation.operation());
      found.add(operation.operation());
      found.forEach(value -> operations.merge(value, 1, Integer::sum));
    }
    events.forEach((value, count) -> {
      double weight = Math.min(1, FEW_EVENTS / count);
      if (value instanceof NamedNumber) {
        weight *= NUMBER_WEIGHT;
      } else if (ContentFormatter.isRequestId(value)) {
        weight = 1;
      } else if (operations.containsKey(value)) {
        weight = 1.0 / operations.get(value);
      } else if (value instanceof Record record && in(record).isEmpty()) {
        // A result such as "written" is common to many operations.
        weight *= NUMBER_WEIGHT;
      }
      weights.put(value, weight);
    });
  }

  /** Returns the tracked values in a content. */
  Set<Object> in(@Nullable Object content) {
    Set<Object> found = new LinkedHashSet<>();
    if (!tracked.isEmpty()) {
      parts(
          content,
          part -> {
            if (tracked.contains(part)) {
              found.add(part);
            }
          });
    }
    return found;
  }

  /** Returns the tracked values that a handler received, sent, reported or stored. */
  Set<Object> of(Handler handler) {
    return byEvent.getOrDefault(handler.event(), Set.of());
  }

  /** Returns how well a value singles out the violation's subject, from 0 to 1. */
  double weight(Object value) {
    return weights.getOrDefault(value, 0.0);
  }

  /** Returns those values that single out the violation's subject. */
  Set<Object> distinctive(Set<Object> values) {
    return values.stream()
        .filter(value -> weight(value) > NUMBER_WEIGHT)
        .collect(Collectors.toCollection(LinkedHashSet::new));
  }

  /** Returns whether a content is or has a value that singles out the violation's subject. */
  boolean isIn(@Nullable Object content) {
    return content != null
        && (weight(content) > NUMBER_WEIGHT || !distinctive(in(content)).isEmpty());
  }

  /** Returns the earlier fact if this is its node's second of that type about a tracked request. */
  Optional<Repetition> repetition(Reported fact) {
    return Optional.ofNullable(repetitions.get(fact));
  }
}
