package dev.faultline.consistency;

import static dev.faultline.check.ConsistencyModel.MONOTONIC_READS;
import static dev.faultline.check.ConsistencyModel.MONOTONIC_WRITES;
import static dev.faultline.check.ConsistencyModel.READ_YOUR_WRITES;
import static dev.faultline.check.ConsistencyModel.WRITES_FOLLOW_READS;
import static java.util.Objects.requireNonNull;

import dev.faultline.check.Finding;
import dev.faultline.check.Finding.Relation;
import dev.faultline.consistency.WriteVisibilityTracker.Scope;
import dev.faultline.graph.FirstCycle;
import dev.faultline.graph.ShortestPaths;
import dev.faultline.values.IntList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/** Turns one violation in an {@link WriteOrderGraph} into a finding. */
final class WriteOrderViolationExplainer {
  private final WriteOrderGraph order;
  private final Scope scope;
  private final AnomalyEvidenceBuilder finding;
  private final ShortestPaths paths;

  WriteOrderViolationExplainer(WriteOrderGraph order, Scope scope) {
    this.order = order;
    this.scope = scope;
    finding = new AnomalyEvidenceBuilder(order.readsFrom.history.specification);
    paths = new ShortestPaths(order.graph);
  }

  /** Explains a read that returned something older than a write which it had to reflect. */
  Finding missedWrite(ReadAccess read, HistoryEvent write) {
    addObligation(write, read);
    finding.missed(read.event(), write, read.key());
    String obligation =
        switch (order.model) {
          case READ_YOUR_WRITES -> "an earlier write of its own session";
          case MONOTONIC_READS -> "a write that its session had already read";
          case MONOTONIC_WRITES ->
              "although its session saw that write or a later one of the same writer";
          case WRITES_FOLLOW_READS ->
              "although its session saw that write or one that depends on it";
          default -> "a write that causally precedes it";
        };
    return finding.build(
        AnomalyType.of(order.model),
        1,
        finding.phrase(read.event())
            + " and so missed "
            + finding.label(write)
            + ", "
            + obligation);
  }

  /** Explains a shortest cycle through the first edge that closed one. */
  Finding firstCycle() {
    int closing = FirstCycle.closingEdge(order.graph, order::isValid);
    return cycle(pathClosedBy(closing), closing);
  }

  /** Explains a violation with few operations, and blames a read only if it is wrong by itself. */
  Finding clearestCycle(ReplicaAssumptions assumptions) {
    Finding cycle = attributedCycle();
    // A store may reorder a session's writes, so the short example is no proof without assumptions.
    if (assumptions == ReplicaAssumptions.NONE) {
      return cycle;
    }
    return firstOverwrittenInSession()
        .map(edge -> new WriteOrderViolationExplainer(order, scope).overwrittenInSession(edge))
        .filter(direct -> direct.witnesses().size() < cycle.witnesses().size())
        .orElse(cycle);
  }

  /** Finds the first read of a value that its writer replaced with one the read had to reflect. */
  private Optional<Integer> firstOverwrittenInSession() {
    // The other models already know the order of a session's writes, or are not about one reader.
    if (order.model != READ_YOUR_WRITES && order.model != MONOTONIC_READS) {
      return Optional.empty();
    }
    return IntStream.range(0, order.graph.edges())
        .filter(
            edge -> isConflict(edge) && order.target(edge).precedesInSession(order.source(edge)))
        .boxed()
        .min(
            Comparator.comparing(edge -> order.evidence(edge).event(), HistoryEvent.BY_COMPLETION));
  }

  private Finding overwrittenInSession(int edge) {
    HistoryEvent older = order.target(edge);
    HistoryEvent newer = order.source(edge);
    ReadAccess read = order.evidence(edge);
    finding.add(
        older,
        newer,
        Relation.WW,
        read.key(),
        (first, second) ->
            "process " + older.operation().process() + " wrote " + first + " before " + second);
    finding.readFrom(older, read.event(), read.key());
    return missedWrite(read, newer);
  }

  /** Explains the first cycle so that it ends with a read that is stale in real time, if any. */
  private Finding attributedCycle() {
    int closing = FirstCycle.closingEdge(order.graph, order::isValid);
    IntList path = pathClosedBy(closing);
    if (!isConflict(closing) || isStale(closing) || path.stream().noneMatch(this::isConflict)) {
      return cycle(path, closing);
    }
    for (int i = 0; i < path.size(); i++) {
      if (isConflict(path.get(i)) && isStale(path.get(i))) {
        IntList rest = new IntList();
        path.stream().skip(i + 1L).forEach(rest::add);
        rest.add(closing);
        path.stream().limit(i).forEach(rest::add);
        return cycle(rest, path.get(i));
      }
    }
    addPath(path);
    addEdge(order.source(closing), closing);
    return finding.build(
        AnomalyType.of(order.model), 1, "No order of the writes explains all of these reads");
  }

  private boolean isConflict(int edge) {
    return order.kind(edge) == WriteOrderGraph.Kind.CONFLICT;
  }

  /** Returns whether a conflict's read returned a write that ended before the missed one began. */
  private boolean isStale(int conflict) {
    return order.target(conflict).precedesInRealTime(order.source(conflict));
  }

  private IntList pathClosedBy(int closing) {
    return path(
        order.graph.target(closing),
        vertex -> vertex == order.graph.source(closing),
        edge -> edge < closing && order.isValid(edge));
  }

  private Finding cycle(IntList path, int closing) {
    addPath(path);
    ReadAccess read = order.evidence(closing);
    HistoryEvent source = order.source(closing);
    HistoryEvent target = order.target(closing);
    if (isConflict(closing)) {
      finding.readFrom(target, read.event(), read.key());
      return missedWrite(read, source);
    }
    addEdge(source, closing);
    return order.isCausal(closing)
        ? finding.build(
            AnomalyType.CAUSAL_CYCLE,
            1,
            finding.phrase(target)
                + ", which reflects "
                + finding.label(source)
                + ", a write that causally follows this read")
        : finding.build(
            AnomalyType.of(order.model),
            1,
            finding.phrase(read.event())
                + ", in which "
                + finding.label(source)
                + " comes before "
                + finding.label(target)
                + ", a write that it must follow");
  }

  /** Shows why a read must reflect a write. */
  private void addObligation(HistoryEvent write, ReadAccess read) {
    HistoryEvent reader = read.event();
    if (scope == Scope.SESSION) {
      addPath(
          path(
              WriteOrderGraph.effect(write),
              vertex -> vertex == WriteOrderGraph.view(reader),
              order::isCausal));
      return;
    }
    Map<Integer, WriteAccess> observed = new HashMap<>();
    for (ReadAccess each : order.readsFrom.history.readsOf(reader)) {
      order
          .readsFrom
          .observedBy(each)
          .forEach(update -> observed.put(WriteOrderGraph.effect(update.event()), update));
    }
    IntList path = path(WriteOrderGraph.effect(write), observed::containsKey, order::isCausal);
    addPath(path);
    HistoryEvent last = path.isEmpty() ? write : order.target(path.get(path.size() - 1));
    finding.readFrom(
        last, reader, requireNonNull(observed.get(WriteOrderGraph.effect(last))).key());
  }

  private IntList path(int source, IntPredicate goals, IntPredicate usable) {
    return paths
        .find(source, goals, usable, edge -> order.kind(edge) == WriteOrderGraph.Kind.SESSION)
        .orElseThrow();
  }

  private void addPath(IntList path) {
    int start = 0;
    for (int i = 0; i < path.size(); i++) {
      if (i + 1 == path.size() || !canMerge(path.get(i), path.get(i + 1))) {
        addEdge(order.source(path.get(start)), path.get(i));
        start = i + 1;
      }
    }
  }

  /** Returns whether the reason for the second edge also holds from the source of the first. */
  private boolean canMerge(int first, int second) {
    return order.kind(first) == order.kind(second)
        && switch (order.kind(first)) {
          case SESSION -> true;
          case CONFLICT ->
              scope == Scope.SESSION
                  && order.evidence(first).key().equals(order.evidence(second).key())
                  && order
                      .evidence(first)
                      .event()
                      .precedesInSession(order.evidence(second).event());
          case APPENDS -> order.evidence(first).id() == order.evidence(second).id();
          case READS_FROM, OVERWRITES -> false;
        };
  }

  private void addEdge(HistoryEvent from, int edge) {
    HistoryEvent to = order.target(edge);
    ReadAccess read = order.evidence(edge);
    switch (order.kind(edge)) {
      case SESSION -> finding.session(from, to);
      case READS_FROM, OVERWRITES -> {
        finding.readFrom(from, read.event(), read.key());
        finding.session(read.event(), to);
      }
      case APPENDS -> finding.appended(from, to, read);
      case CONFLICT -> {
        addObligation(from, read);
        finding.readFrom(to, read.event(), read.key());
        finding.add(
            from,
            to,
            Relation.WW,
            read.key(),
            (first, second) ->
                finding.label(read.event())
                    + " had to reflect "
                    + first
                    + " and returned what "
                    + second
                    + " wrote");
      }
    }
  }
}
