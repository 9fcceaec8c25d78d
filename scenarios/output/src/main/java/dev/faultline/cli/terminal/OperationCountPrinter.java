package dev.faultline.cli.terminal;

import dev.faultline.history.BusinessOutcome;
import dev.faultline.history.ClassCounts;
import dev.faultline.history.OperationClass;
import dev.faultline.values.NumberFormats;
import java.util.Arrays;
import java.util.List;

/** Formats a run's operation counts by class, such as timed out, and by business outcome. */
final class OperationCountPrinter {
  /** The operation classes that are shown even with a count of zero. */
  private static final List<OperationClass> ALWAYS =
      List.of(OperationClass.SUCCEEDED, OperationClass.FAILED, OperationClass.TIMED_OUT);

  private OperationCountPrinter() {}

  static List<String> classes(ClassCounts counts) {
    return Arrays.stream(OperationClass.values())
        .filter(type -> ALWAYS.contains(type) || counts.of(type) > 0)
        .map(type -> NumberFormats.count(counts.of(type)) + " " + type.label())
        .toList();
  }

  static List<String> businessOutcomes(ClassCounts counts) {
    return Arrays.stream(BusinessOutcome.values())
        .filter(outcome -> counts.of(outcome) > 0)
        .map(outcome -> NumberFormats.count(counts.of(outcome)) + " " + outcome.label())
        .toList();
  }
}
