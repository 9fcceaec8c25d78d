package dev.faultline.histories.model;

import dev.faultline.check.Finding;
import dev.faultline.check.HistoryReport;
import dev.faultline.histories.model.SetOperation.Add;
import dev.faultline.history.Operation;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * Decides the linearizability of a grow-only set without a search. The reads must be ordered by
 * inclusion. Before each read, it is safe to place every enabled add of an element that the read
 * returned, and no other add may be placed.
 */
final class SetLinearizer {

  private final List<Operation> operations;
  private final LinearizationFrontier frontier;
  private final SetAnomalyExplainer findings;

  /** The enabled adds of elements that no read has returned so far. */
  private final Map<Object, List<Integer>> heldBack = new HashMap<>();

  private final Set<Object> state;

  SetLinearizer(SetModel model, List<Operation> history) {

    operations =
        history.stream()
            .filter(each -> HistoryOperationHelpers.mayMatter(each, SetOperation.Read.class))
            .toList();
    frontier = new LinearizationFrontier(operations);
    findings = new SetAnomalyExplainer(model, history);
    state = new HashSet<>(model.initial());
  }

  HistoryReport check() {
    List<Integer> reads =
        IntStream.range(0, operations.size())
            .filter(i -> !(operations.get(i).operation() instanceof Add))
            .boxed()
            .sorted(
                Comparator.comparingInt(
                    i -> HistoryOperationHelpers.elements(operations.get(i)).size()))
            .toList();
    Optional<Finding> finding = Optional.empty();
    for (int k = 0; k < reads.size() && finding.isEmpty(); k++) {
      finding = place(reads.get(k));
    }
    HistoryReport report = HistoryOperationHelpers.report(operations.size(), finding);
    return reads.isEmpty() ? report.withWarning("The set was never read.") : report;
  }

  /** Places a read after the adds that it saw, or explains why that is impossible. */
  private Optional<Finding> place(int read) {
    List<?> returned = HistoryOperationHelpers.elements(operations.get(read));
    Set<Object> seen = new HashSet<>(returned);
    for (Object element : returned) {
      List<Integer> adds = heldBack.remove(element);
      if (adds != null) {
        adds.forEach(add -> placeAdd(add, element));
      }
    }
    frontier.forEachNewlyEnabled(i -> {
      if (operations.get(i).operation() instanceof Add(Object element)) {
        if (seen.contains(element)) {
          placeAdd(i, element);
        } else {
          heldBack.computeIfAbsent(element, absent -> new ArrayList<>()).add(i);
        }
      }
    });
    if (frontier.isEnabled(read) && seen.size() == returned.size() && seen.equals(state)) {
      frontier.place(read);
      return Optional.empty();
    }
    return findings.simpleAnomaly(operations.get(read)).or(() -> Optional.of(conflict(read)));
  }

  private void placeAdd(int add, Object element) {
    frontier.place(add);
    state.add(element);
  }

  /** Explains a read that waits for an operation which can only follow it. */
  private Finding conflict(int read) {
    Operation reader = operations.get(read);
    int waiting = read;
    if (frontier.isEnabled(read)) {
      Add missing =
          new Add(
              HistoryOperationHelpers.elements(reader).stream()
                  .filter(each -> !state.contains(each))
                  .findFirst()
                  .orElseThrow());
      waiting =
          IntStream.range(0, operations.size())
              .filter(i -> operations.get(i).operation().equals(missing))
              .findFirst()
              .orElseThrow();
    }
    int blocker = frontier.enabledPredecessor(waiting);
    return findings.conflict(reader, operations.get(blocker), operations.get(waiting));
  }
}
