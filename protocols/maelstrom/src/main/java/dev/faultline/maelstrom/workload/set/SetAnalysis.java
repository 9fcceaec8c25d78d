package dev.faultline.maelstrom.workload.set;

import dev.faultline.history.Operation;
import dev.faultline.history.Outcome;
import dev.faultline.maelstrom.workload.MaelstromWorkload;
import dev.faultline.maelstrom.workload.set.ElementHistory.State;
import dev.faultline.maelstrom.workload.set.SetOperation.Insertion;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/**
 * The history of each element of a run. The analysis compares every read with every element, which
 * is about twice as many as the replies of a correct system hold.
 *
 * @param elements those that a client tried to add, in ascending order
 * @param finalReads those of {@code reads} that followed the fault phase
 */
record SetAnalysis(
    List<ElementHistory> elements, List<CompletedRead> reads, List<CompletedRead> finalReads) {
  /** Analyzes a history whose fault phase ended at this virtual time. */
  static SetAnalysis of(List<Operation> history, long durationNanos) {
    Map<Long, ElementHistory> byElement = new TreeMap<>();
    for (Operation operation : history) {
      // As in Jepsen, an element that is added again begins a new history.
      if (operation.operation() instanceof Insertion insertion
          && MaelstromWorkload.wasInvoked(operation)) {
        byElement.put(insertion.element(), new ElementHistory(insertion.element(), operation));
      }
    }
    for (Operation operation : history) {
      if (operation.operation() instanceof Insertion insertion
          && operation.outcome() instanceof Outcome.Ok) {
        Objects.requireNonNull(byElement.get(insertion.element())).confirm(operation);
      }
    }
    List<ElementHistory> elements = List.copyOf(byElement.values());
    List<CompletedRead> reads = CompletedRead.in(history);
    for (CompletedRead read : reads) {
      elements.forEach(element -> element.observe(read));
    }
    return new SetAnalysis(
        elements,
        reads,
        reads.stream()
            .filter(read -> MaelstromWorkload.isFinal(read.operation(), durationNanos))
            .toList());
  }

  List<ElementHistory> in(State state) {
    return elements.stream().filter(element -> element.state() == state).toList();
  }

  /** Returns the latencies of the stable or the lost elements, in ascending order. */
  long[] latenciesMillis(State state) {
    return in(state).stream().mapToLong(ElementHistory::latencyMillis).sorted().toArray();
  }

  /** Returns the known elements that any final read lacks; for a lost one it is the last read. */
  List<ElementHistory> missing() {
    return elements.stream()
        .filter(element -> finalReads.stream().anyMatch(element::isMissingFrom))
        .toList();
  }

  /** Returns how many integers occurred more than once in some read. */
  long duplicatedCount() {
    return reads.stream()
        .flatMap(read -> read.elements().duplicates().stream())
        .flatMapToLong(Elements.Range::values)
        .distinct()
        .count();
  }
}
