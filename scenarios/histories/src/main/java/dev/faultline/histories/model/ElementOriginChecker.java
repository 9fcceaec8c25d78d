package dev.faultline.histories.model;

import dev.faultline.check.Finding;
import dev.faultline.check.LinearizabilityFindingBuilder;
import dev.faultline.history.Operation;
import org.jspecify.annotations.Nullable;

/** Checks that an element which a set or a queue returned had been put into it. */
final class ElementOriginChecker {
  private ElementOriginChecker() {}

  /** Returns whether the element's insertion, if there is one, may have preceded the reader. */
  static boolean explains(@Nullable Operation insertion, Operation reader) {
    return insertion != null
        && !HistoryOperationHelpers.isFailed(insertion)
        && insertion.invoked() <= reader.completed();
  }

  /** Names the anomaly of a reader that its element's insertion does not explain. */
  static Finding unexplained(
      LinearizabilityFindingBuilder finding,
      String observation,
      Operation reader,
      @Nullable Operation insertion) {
    if (insertion == null) {
      return finding.build("Value never written", observation + ", which no operation inserted");
    }
    if (HistoryOperationHelpers.isFailed(insertion)) {
      return finding.build(
          "Aborted read",
          observation + ", although " + finding.describe(insertion) + " and failed");
    }
    finding.orderInTime(reader, insertion);
    return finding.build(
        "Read from the future", observation + " before " + finding.describe(insertion));
  }
}
