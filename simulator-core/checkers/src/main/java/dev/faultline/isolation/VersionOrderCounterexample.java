package dev.faultline.isolation;

import static java.util.Objects.requireNonNull;

import dev.faultline.check.ConsistencyModel;
import dev.faultline.isolation.AnomalyCollector.Kind;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Turns the orderings with which a {@link VersionOrderSearch} failed into an anomaly. The true
 * order of the writes is unknown, so the anomaly may claim only what holds for every order.
 */
record VersionOrderCounterexample(IndexedHistory history, ConsistencyModel level, long maxSteps) {
  /** Each ordering costs a search of the whole graph; with more, the name stays general. */
  private static final int MAX_ORDERINGS = 3;

  void addTo(AnomalyCollector anomalies, List<VersionOrderConstraint> orderings) {
    List<List<DependencyCycle>> alternatives = new ArrayList<>();
    for (VersionOrderConstraint ordering : orderings) {
      alternatives.add(orderings.size() > MAX_ORDERINGS ? List.of() : cyclesIfReversed(ordering));
    }
    assume(orderings);
    DependencyCycle shown = forbiddenCycles().getFirst();
    alternatives.add(List.of(shown));
    List<Kind> kinds = forbiddenKinds();
    Kind proven =
        kinds.stream()
            .filter(kind -> alternatives.stream().allMatch(cycles -> justify(cycles, kind)))
            .findFirst()
            .orElse(kinds.getLast());
    boolean hypothetical =
        history.type() == KeyDataType.REGISTER
            && !orderings.stream()
                .allMatch(each -> history.precedes(each.earlier.writer, each.later.writer));
    anomalies.add(
        proven,
        hypothetical
            ? cycleInRealTimeOrder(proven, shown, orderings, anomalies).orElse(shown)
            : shown);
  }

  /**
   * Every order fails, so a better example is one from the order that probably occurred. A cycle
   * elsewhere in the history will not do, because another order may avoid it.
   */
  private Optional<DependencyCycle> cycleInRealTimeOrder(
      Kind kind,
      DependencyCycle refuting,
      List<VersionOrderConstraint> instead,
      AnomalyCollector anomalies) {
    instead.forEach(each -> each.earlier.successors.removeLast());
    new RegisterVersionOrder(history, anomalies, maxSteps).orderWritesByRealTime();
    Optional<DependencyCycle> shortest =
        forbiddenCycles().stream()
            .filter(cycle -> justify(List.of(cycle), kind))
            .filter(refuting::intersects)
            .min(Comparator.comparingInt(cycle -> cycle.edges().size()));
    assume(instead);
    return shortest;
  }

  private static void assume(List<VersionOrderConstraint> orderings) {
    orderings.forEach(each -> each.earlier.addSuccessor(each.later, KeyVersion.Evidence.SEARCH));
  }

  /** Reverses the two writers on all their common keys, because a mixed order would be G0. */
  private List<DependencyCycle> cyclesIfReversed(VersionOrderConstraint ordering) {
    Map<KeyHistory, KeyVersion> second = finalWrites(ordering.earlier.writer);
    Map<KeyHistory, KeyVersion> first = finalWrites(ordering.later.writer);
    first.keySet().retainAll(second.keySet());
    first.forEach((key, version) ->
        version.addSuccessor(requireNonNull(second.get(key)), KeyVersion.Evidence.SEARCH));
    List<DependencyCycle> cycles = forbiddenCycles();
    first.values().forEach(version -> version.successors.removeLast());
    return cycles;
  }

  private Map<KeyHistory, KeyVersion> finalWrites(int transaction) {
    Map<KeyHistory, KeyVersion> writes = new LinkedHashMap<>();
    for (KeyVersion version : history.versions()) {
      if (version.writer == transaction && version.overwrittenBy == null) {
        writes.put(version.key, version);
      }
    }
    return writes;
  }

  private List<DependencyCycle> forbiddenCycles() {
    TransactionOrderConstraint precedence = TransactionOrderConstraint.of(level);
    CycleSearch search =
        new CycleSearch(
            history, new DependencyGraph(history, precedence, true).graph(), precedence, maxSteps);
    return Stream.concat(search.cycles().stream(), search.ambiguous().stream())
        .filter(cycle -> cycle.kind().isForbiddenBy(level))
        .sorted(
            Comparator.comparing(
                    (DependencyCycle cycle) -> cycle.count(DependencyEdgeLabel.RW) == 0)
                .thenComparing(cycle -> cycle.kind().type()))
        .toList();
  }

  /** Returns the kinds with anti-dependencies, from the most specific to the most general. */
  private List<Kind> forbiddenKinds() {
    return Stream.of(AnomalyType.G_SINGLE, AnomalyType.G_NONADJACENT, AnomalyType.G2_ITEM)
        .flatMap(type ->
            Stream.of(
                new Kind(type, TransactionOrderConstraint.NONE),
                new Kind(type, TransactionOrderConstraint.of(level))))
        .filter(kind -> kind.isForbiddenBy(level))
        .toList();
  }

  /** Returns whether one of the cycles is at least as severe as the kind. */
  private static boolean justify(List<DependencyCycle> cycles, Kind kind) {
    return cycles.stream()
        .map(DependencyCycle::kind)
        .anyMatch(found ->
            found.type().compareTo(kind.type()) <= 0
                && found.precedence().compareTo(kind.precedence()) <= 0);
  }
}
