package dev.faultline.output.terminal;

import dev.faultline.comparison.Side;
import dev.faultline.metrics.ErrorBudget;
import dev.faultline.reports.ServiceLevelFormatter;
import dev.faultline.simulation.RunResult;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Prints the size of the error budget, and how often the worst fault fits into it. */
final class ErrorBudgetPrinter {
  private static final String NAME = "error budget";

  private ErrorBudgetPrinter() {}

  static void write(Rows rows, RunResult result) {
    unmeasured(result).ifPresent(words -> rows.row(NAME, words));
    ErrorBudget.of(result.ending()).ifPresent(budget -> rows.items(NAME, items(budget)));
  }

  /** Explains the column of a comparison, or why it has none. */
  static void compared(Rows rows, List<Side> sides) {
    List<RunResult> results = sides.stream().map(side -> side.run().result()).toList();
    results.stream()
        .flatMap(result -> unmeasured(result).stream())
        .findFirst()
        .ifPresent(words -> rows.row(NAME, words));
    List<String> budgets =
        results.stream()
            .flatMap(result -> ErrorBudget.of(result.ending()).stream())
            .filter(budget -> budget.worst().isPresent())
            .map(ErrorBudget::describe)
            .distinct()
            .toList();
    if (!budgets.isEmpty()) {
      String whole = budgets.size() == 1 ? budgets.getFirst() : "each run's own budget";
      rows.row(NAME, "the worst fault's share of " + whole);
    }
  }

  private static Optional<String> unmeasured(RunResult result) {
    return ErrorBudget.whyUnmeasured(result.ending()).map("not measured: "::concat);
  }

  private static List<String> items(ErrorBudget budget) {
    List<String> items = new ArrayList<>(ServiceLevelFormatter.size(budget));
    budget
        .worst()
        .map(worst ->
            ServiceLevelFormatter.fits(budget, worst)
                .map("the worst fault "::concat)
                .orElse("no fault used any"))
        .ifPresent(items::add);
    return items;
  }
}
