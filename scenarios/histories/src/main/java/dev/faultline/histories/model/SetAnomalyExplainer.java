package dev.faultline.histories.model;

import dev.faultline.check.Finding;
import dev.faultline.check.Finding.Relation;
import dev.faultline.check.LinearizabilityFindingBuilder;
import dev.faultline.histories.model.SetOperation.Add;
import dev.faultline.history.Operation;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Explains why one read of a set cannot be linearized. */
final class SetAnomalyExplainer {
  private final SetModel model;
  private final List<Operation> history;
  private final LinearizabilityFindingBuilder finding;

  SetAnomalyExplainer(SetModel model, List<Operation> history) {
    this.model = model;
    this.history = history;
    finding = new LinearizabilityFindingBuilder(model);
  }

  /** Returns an anomaly that this read shows alone or with one other operation. */
  Optional<Finding> simpleAnomaly(Operation read) {
    Set<?> seen = new HashSet<>(HistoryOperationHelpers.elements(read));
    return unexpectedElement(read)
        .or(() -> missedInitial(read, seen))
        .or(() -> missedEarlier(read, seen))
        .or(() -> incomparable(read, seen));
  }

  private Optional<Finding> unexpectedElement(Operation read) {
    Map<Object, Operation> adds = new HashMap<>();
    for (Operation operation : history) {
      if (operation.operation() instanceof Add(Object element)) {
        adds.merge(
            element,
            operation,
            (first, next) -> HistoryOperationHelpers.isFailed(first) ? next : first);
      }
    }
    Set<Object> seen = new HashSet<>();
    for (Object element : HistoryOperationHelpers.elements(read)) {
      if (!seen.add(element)) {
        return Optional.of(finding.build("Duplicate element", saw(read, element) + " twice"));
      }
      Operation add = adds.get(element);
      if (!model.initial().contains(element) && !ElementOriginChecker.explains(add, read)) {
        return Optional.of(
            ElementOriginChecker.unexplained(finding, saw(read, element), read, add));
      }
    }
    return Optional.empty();
  }

  private Optional<Finding> missedInitial(Operation read, Set<?> seen) {
    return model.initial().stream()
        .filter(element -> !seen.contains(element))
        .map(Object::toString)
        .min(Comparator.naturalOrder())
        .map(element ->
            finding.build(
                "Lost element",
                finding.label(read) + " did not see the initial element " + element));
  }

  private Optional<Finding> missedEarlier(Operation read, Set<?> seen) {
    return history.stream()
        .filter(each ->
            LinearizabilityFindingBuilder.precedes(each, read) && beyond(each, seen).isPresent())
        .findFirst()
        .map(earlier -> conflict(read, earlier, read));
  }

  /** Finds another read such that each returned an element that the other did not. */
  private Optional<Finding> incomparable(Operation read, Set<?> seen) {
    for (Operation other : history) {
      List<?> returned = HistoryOperationHelpers.elements(other);
      if (!seen.containsAll(returned)) {
        Optional<?> own = beyond(read, new HashSet<>(returned));
        if (own.isPresent()) {
          return Optional.of(
              finding.build(
                  "Conflicting orders",
                  saw(read, own.get())
                      + " but not "
                      + beyond(other, seen).orElseThrow()
                      + ", and "
                      + finding.label(other)
                      + " saw the opposite"));
        }
      }
    }
    return Optional.empty();
  }

  /**
   * Explains a read that would have to come both before and after another operation.
   *
   * @param earlier an operation that precedes {@code later}, and cannot precede the read
   * @param later the read itself, or the first add of an element that it returned
   */
  Finding conflict(Operation read, Operation earlier, Operation later) {
    finding.orderInTime(earlier, later);
    Optional<?> missed = beyond(earlier, new HashSet<>(HistoryOperationHelpers.elements(read)));
    if (missed.isEmpty()) {
      // The earlier operation is a read with no other elements, so it is at fault itself.
      return new SetAnomalyExplainer(model, history)
          .simpleAnomaly(earlier)
          .orElseGet(() ->
              finding.build(
                  "Read from the future",
                  finding.describe(earlier) + " before " + finding.describe(later)));
    }
    String before =
        earlier.operation() instanceof Add ? finding.describe(earlier) : saw(earlier, missed.get());
    String miss = finding.label(read) + " did not see " + missed.get();
    if (later.operation() instanceof Add(Object element)) {
      finding.order(later, read, Relation.WR, saw(read, element));
      finding.order(read, earlier, Relation.RW, miss);
      return finding.build(
          "Lost or reordered write",
          before
              + ", then "
              + finding.describe(later)
              + ", but "
              + saw(read, element)
              + " and not "
              + missed.get());
    }
    finding.order(read, earlier, Relation.RW, miss);
    boolean reappears =
        history.stream()
            .anyMatch(each ->
                each.completed() >= read.invoked()
                    && each != earlier
                    && HistoryOperationHelpers.elements(each).contains(missed.get()));
    return finding.build(reappears ? "Stale read" : "Lost element", before + ", then " + miss);
  }

  /** Returns an element that the operation added or read, and that is not among these. */
  private static Optional<?> beyond(Operation operation, Set<?> elements) {
    List<?> own =
        operation.operation() instanceof Add(Object element)
            ? List.of(element)
            : HistoryOperationHelpers.elements(operation);
    return own.stream().filter(each -> !elements.contains(each)).findFirst();
  }

  private String saw(Operation read, Object element) {
    return finding.label(read) + " saw " + element;
  }
}
