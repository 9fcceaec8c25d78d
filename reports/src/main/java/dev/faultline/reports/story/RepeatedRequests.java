package dev.faultline.reports.story;

import dev.faultline.reports.story.CausalGraph.Handler;
import dev.faultline.trace.TraceEntry.Reported;
import dev.faultline.values.NodeId;
import dev.faultline.values.RecordShape;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * Finds the writes that a node named in two different facts of one type. That is how a request
 * looks if it is applied twice, but it is no proof: the node may report before it deduplicates.
 */
final class RepeatedRequests {
  /** A request id, and the node's first fact of the same type about it. */
  record Repetition(Object request, Reported first) {}

  private record Mention(NodeId node, Class<?> type, Object request) {}

  /** Never iterated. */
  private final Map<Reported, Repetition> repetitions = new HashMap<>();

  /**
   * Searches the facts about the violation's requests. After a restart a node may replay its log,
   * or redo what it lost, so only a fact that the violation cites repeats one from before.
   */
  RepeatedRequests(
      ExplanationInput account, CausalGraph graph, ViolationValues values, List<?> cited) {
    Set<Object> reads = new HashSet<>();
    account.result().history().stream()
        .filter(account::isRead)
        .flatMap(graph::requests)
        .forEach(request -> reads.addAll(values.in(request)));
    Map<Mention, List<Reported>> mentions = new HashMap<>();
    Map<NodeId, Long> restarts = new HashMap<>();
    for (Handler handler : graph.handlers()) {
      if (graph.isRestart(handler)) {
        restarts.put(handler.node(), handler.event());
      }
      long restart = restarts.getOrDefault(handler.node(), 0L);
      for (Reported fact : handler.facts()) {
        Predicate<Reported> isRepeated =
            first ->
                !first.fact().equals(fact.fact())
                    && (cited.contains(fact.fact())
                        || (first.event() >= restart && !arePartsOfOneRequest(first, fact)));
        for (Object value : values.in(fact.fact())) {
          if (ContentFormatter.isRequestId(value) && !reads.contains(value)) {
            Mention mention = new Mention(fact.node(), fact.fact().getClass(), value);
            List<Reported> earlier = mentions.computeIfAbsent(mention, key -> new ArrayList<>());
            earlier.stream()
                .filter(isRepeated)
                .findFirst()
                .ifPresent(first -> repetitions.put(fact, new Repetition(value, first)));
            earlier.add(fact);
          }
        }
      }
    }
  }

  /**
   * One event may report a fact for each part of a request, such as each key of a transaction. If
   * the facts differ only in one number, that is more likely a position in a log.
   */
  private static boolean arePartsOfOneRequest(Reported one, Reported other) {
    if (one.event() != other.event()) {
      return false;
    }
    RecordShape shape = RecordShape.of(one.fact().getClass());
    int[] different =
        IntStream.range(0, shape.size())
            .filter(i -> !Objects.equals(shape.read(one.fact(), i), shape.read(other.fact(), i)))
            .toArray();
    return different.length != 1 || !(shape.read(one.fact(), different[0]) instanceof Number);
  }

  boolean isEmpty() {
    return repetitions.isEmpty();
  }

  Optional<Repetition> of(Reported fact) {
    return Optional.ofNullable(repetitions.get(fact));
  }
}
