package dev.faultline.cli.terminal;

import dev.faultline.check.CheckResult;
import dev.faultline.check.Verdict;
import dev.faultline.comparison.Side;
import dev.faultline.execution.CompletedRun;
import dev.faultline.metrics.OutageExtent;
import dev.faultline.simulation.Retention;
import dev.faultline.simulation.RunResult;
import dev.faultline.values.NumberFormats;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Formats the terminal summary of {@code compare}. */
public final class ComparisonSummary {
  private ComparisonSummary() {}

  /** Returns the summary; {@code notes} say in which sections a run differs from the first. */
  public static String of(List<Side> sides, List<String> notes, Ink ink) {
    RunResult first = sides.getFirst().run().result();
    Rows rows = new Rows(ink);
    rows.gap();
    UncheckedProblemPrinter.compared(
        rows, sides.stream().map(Side::name).toList(), sides.stream().map(Side::run).toList());
    rows.row(
        "same for all",
        "seed "
            + first.seed()
            + " · "
            + operations(sides)
            + " · "
            + NumberFormats.count(first.actions().size(), "fault")
            + " · "
            + NumberFormats.duration(first.duration()));
    WarmUpFormatter.of(first).ifPresent(words -> rows.row("warm-up", words));
    Stream<String> work =
        WorkloadMismatchFormatter.of(sides).stream()
            .flatMap(text -> Rows.wrap(text, Rows.VALUE_WIDTH).stream());
    rows.row("not the same", Stream.concat(work, notes.stream()).toList());
    rows.row("network", NetworkLossFormatter.of(sides));
    new InjectedFaultPrinter(rows, first, Side.commonNames(sides)).write();
    if (sides.stream().anyMatch(side -> side.longestOutage().isPartial())) {
      rows.row("outage", OutageExtent.LEGEND);
    }
    ErrorBudgetPrinter.compared(rows, sides);
    rows.row("saturated", sides.stream().flatMap(side -> saturation(side).stream()).toList());
    rows.row("clients", sides.stream().flatMap(side -> clients(side).stream()).toList());
    MetricsPrinter.comparedOperations(rows, sides);
    rows.row("broken", sides.stream().flatMap(side -> broken(side).stream()).toList());
    return ComparisonTable.of(sides, ink)
        + MetricsPrinter.comparedSections(sides, ink)
        + MetricsPrinter.compared(sides, ink)
        + rows;
  }

  /**
   * Describes the shared load: the number of operations, or "the workload" if the numbers differ.
   * Without a full history each run generates its own operations, and a faster closed loop runs
   * more.
   */
  private static String operations(List<Side> sides) {
    CompletedRun first = sides.getFirst().run();
    if (first.scenario().retention() == Retention.FULL) {
      return NumberFormats.count(first.result().operations().size(), "operation");
    }
    List<Long> counts =
        sides.stream()
            .map(side -> side.run().result().traffic().outcomes().total())
            .distinct()
            .toList();
    return counts.size() == 1
        ? NumberFormats.count(counts.getFirst(), "operation")
        : "the workload";
  }

  private static List<String> saturation(Side side) {
    return ClientLoadWarnings.saturation(side.run())
        .map(words -> Rows.wrap(side.name() + ": " + words, Rows.VALUE_WIDTH))
        .orElse(List.of());
  }

  private static Optional<String> clients(Side side) {
    return ClientLoadWarnings.briefly(side.run().result()).map(busy -> side.name() + ": " + busy);
  }

  /** Lists the checks that a run violated, if any. */
  private static Optional<String> broken(Side side) {
    List<String> checks = violatedChecks(side.run());
    return checks.isEmpty()
        ? Optional.empty()
        : Optional.of(side.name() + ": " + String.join(", ", checks));
  }

  static List<String> violatedChecks(CompletedRun run) {
    return run.result().checks().stream()
        .filter(check -> check.verdict() == Verdict.VIOLATION)
        .map(CheckResult::name)
        .toList();
  }
}
