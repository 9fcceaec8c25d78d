package dev.faultline.cli.terminal;

import dev.faultline.history.BusinessOutcome;
import dev.faultline.history.ClassCounts;
import dev.faultline.history.OperationClass;
import java.util.Arrays;
import java.util.List;

/** The classes and business outcomes of a run's operations, as items of a row. */
final class OperationRows {
  /** The classes that are shown even with a count of zero, since that is informative. */
  private static final List<OperationClass> ALWAYS =
      List.of(OperationClass.SUCCEEDED, OperationClass.FAILED, OperationClass.TIMED_OUT);

  private OperationRows() {}

  static List<String> classes(ClassCounts counts) {
    return Arrays.stream(OperationClass.values())
        .filter(type -> ALWAYS.contains(type) || counts.of(type) > 0)
        .map(type -> Figures.count(counts.of(type)) + " " + type.label())
        .toList();
  }

  static List<String> businessOutcomes(ClassCounts counts) {
    return Arrays.stream(BusinessOutcome.values())
        .filter(outcome -> counts.of(outcome) > 0)
        .map(outcome -> Figures.count(counts.of(outcome)) + " " + outcome.label())
        .toList();
  }
}
