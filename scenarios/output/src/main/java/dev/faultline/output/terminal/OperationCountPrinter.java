package dev.faultline.output.terminal;

import dev.faultline.history.BusinessOutcome;
import dev.faultline.history.ClassCounts;
import dev.faultline.history.OperationClass;
import dev.faultline.servicelevel.FailureReason;
import dev.faultline.values.NumberFormats;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** Formats a run's operation counts by class, such as timed out, and by business outcome. */
final class OperationCountPrinter {
  /** The operation classes that are shown even with a count of zero. */
  private static final List<OperationClass> ALWAYS =
      List.of(OperationClass.SUCCEEDED, OperationClass.FAILED, OperationClass.TIMED_OUT);

  private OperationCountPrinter() {}

  /**
   * Lists the classes, with indefinite replies apart from the timeouts that they are counted as.
   */
  static List<String> classes(ClassCounts counts, List<FailureReason.Count> losses) {
    List<String> items = new ArrayList<>();
    for (OperationClass type : OperationClass.values()) {
      // Losses may be estimated from a sample.
      long unknown = Math.min(counts.of(type), indefiniteReplies(type, losses));
      if (ALWAYS.contains(type) || counts.of(type) > 0) {
        items.add(NumberFormats.count(counts.of(type) - unknown) + " " + type.label());
      }
      if (unknown > 0) {
        items.add(NumberFormats.count(unknown) + " with an unknown outcome");
      }
    }
    return items;
  }

  private static long indefiniteReplies(OperationClass type, List<FailureReason.Count> losses) {
    return losses.stream()
        .filter(loss -> loss.reason().type() == type && loss.reason().isIndefiniteReply())
        .mapToLong(FailureReason.Count::operations)
        .sum();
  }

  static List<String> businessOutcomes(ClassCounts counts) {
    return Arrays.stream(BusinessOutcome.values())
        .filter(outcome -> counts.of(outcome) > 0)
        .map(outcome -> NumberFormats.count(counts.of(outcome)) + " " + outcome.label())
        .toList();
  }
}
