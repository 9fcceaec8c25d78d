package dev.faultline.protocols.coordination.service;

import dev.faultline.check.Finding;
import dev.faultline.check.Finding.Dependency;
import dev.faultline.check.Finding.Relation;
import dev.faultline.check.Finding.Witness;
import dev.faultline.protocols.coordination.CoordinationFact.Step;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Describes the anomalies of a history of the tree. */
final class DataTreeAnomalyDescriber {
  private static final int MAX_RESULTS_SHOWN = 3;

  private DataTreeAnomalyDescriber() {}

  static Finding staleRead(DataTreeOperationSpec earlier, DataTreeOperationSpec read, Step missed) {
    String change = "revision " + missed.revision() + ", which " + missed.describe();
    return new Finding(
        "stale-read",
        "Stale read",
        "B missed " + change + ", although that had taken effect when A completed",
        1,
        List.of(witness("A", earlier), witness("B", read)),
        List.of(
            new Dependency(0, 1, Relation.REALTIME, Optional.empty(), "A completed before B began"),
            new Dependency(
                1,
                0,
                Relation.RW,
                Optional.of(read.path().text()),
                "B saw the tree before revision "
                    + missed.revision()
                    + " and A took effect at or after it")));
  }

  /** Takes each result that the call could have had, with a revision of the tree that gives it. */
  static Finding wrongResult(DataTreeOperationSpec call, Map<TreeResult, Long> expected) {
    String shown =
        expected.entrySet().stream()
            .limit(MAX_RESULTS_SHOWN)
            .map(each -> quoted(each.getKey()) + " (as of revision " + each.getValue() + ")")
            .collect(Collectors.joining(" or "));
    int omitted = expected.size() - MAX_RESULTS_SHOWN;
    return impossibleResult(
        call, "the expected result is " + shown + (omitted > 0 ? " or " + omitted + " more" : ""));
  }

  static Finding missingChange(DataTreeOperationSpec write, long after) {
    return impossibleResult(
        write, "it had made no matching change to " + write.path() + " after revision " + after);
  }

  private static String quoted(TreeResult result) {
    return '"' + DataTreeOperationFormatter.result(result) + '"';
  }

  private static Finding impossibleResult(DataTreeOperationSpec call, String reason) {
    return new Finding(
        "impossible-result",
        "Impossible result",
        "A returned " + quoted(call.result()) + ", but " + reason,
        1,
        List.of(witness("A", call)),
        List.of());
  }

  static Finding unrequested(Step step) {
    return new Finding(
        "unrequested-change",
        "Unrequested change",
        "no operation accounts for revision " + step.revision() + ", which " + step.describe(),
        1,
        List.of(),
        List.of());
  }

  private static Witness witness(String label, DataTreeOperationSpec call) {
    return new Witness(label, call.operation(), List.of(DataTreeOperationFormatter.of(call)));
  }
}
