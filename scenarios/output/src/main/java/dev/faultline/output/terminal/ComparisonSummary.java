package dev.faultline.output.terminal;

import dev.faultline.check.CheckResult;
import dev.faultline.check.Verdict;
import dev.faultline.comparison.Side;
import dev.faultline.execution.CompletedRun;
import dev.faultline.metrics.OutageExtent;
import dev.faultline.reports.ServiceLevelFormatter;
import dev.faultline.simulation.Retention;
import dev.faultline.simulation.RunResult;
import dev.faultline.values.NumberFormats;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** Formats the summary of {@code compare} with {@code --verbose}. */
public final class ComparisonSummary {
  private ComparisonSummary() {}

  /** Returns the summary; {@code notes} say in which sections a run differs from the first. */
  public static String of(List<Side> sides, List<String> notes, TerminalStyle ink) {
    RunResult first = sides.getFirst().run().result();
    Rows rows = new Rows(ink);
    rows.gap();
    UncheckedProblemPrinter.compared(
        rows, sides.stream().map(Side::name).toList(), sides.stream().map(Side::run).toList());
    boolean hasSameFaults =
        sides.stream().map(side -> faults(side, sides, ink)).distinct().count() == 1;
    rows.row(
        "same for all",
        "seed "
            + first.seed()
            + " · "
            + common(sides, ComparisonSummary::operations, "operation").orElse("the workload")
            + " · "
            + common(sides, run -> (long) run.result().actions().size(), "fault")
                .filter(count -> hasSameFaults)
                .orElse("the fault rules")
            + " · "
            + NumberFormats.duration(first.duration()));
    rows.sentences("warm-up", onceOrForEach(sides, WarmUpFormatter::of));
    rows.sentences(
        "start-up", onceOrForEach(sides, result -> new ServiceLevelFormatter(result).startUp()));
    Stream<String> work =
        WorkloadMismatchFormatter.of(sides).stream()
            .flatMap(text -> Rows.wrap(text, Rows.VALUE_WIDTH).stream());
    rows.row("not the same", Stream.concat(work, notes.stream()).toList());
    rows.row("network", NetworkLossFormatter.of(sides));
    writeFaults(sides, hasSameFaults, rows, ink);
    if (sides.stream().anyMatch(side -> side.longestOutage().isPartial())) {
      rows.row("outage", OutageExtent.LEGEND);
    }
    ErrorBudgetPrinter.compared(rows, sides);
    MetricsPrinter.comparedOperations(rows, sides);
    rows.row("broken", sides.stream().flatMap(side -> broken(side).stream()).toList());
    return ComparisonTable.of(sides, ink)
        + MetricsPrinter.comparedSections(sides, ink)
        + MetricsPrinter.compared(sides, ink)
        + rows;
  }

  /** Formats a count if it is equal in all runs. A closed loop sends more to a faster system. */
  private static Optional<String> common(
      List<Side> sides, Function<CompletedRun, Long> count, String noun) {
    List<Long> counts = sides.stream().map(Side::run).map(count).distinct().toList();
    return counts.size() == 1
        ? Optional.of(NumberFormats.count(counts.getFirst(), noun))
        : Optional.empty();
  }

  private static long operations(CompletedRun run) {
    return run.scenario().retention() == Retention.FULL
        ? run.result().operations().size()
        : run.result().traffic().outcomes().total();
  }

  /** Describes a phase once if all runs have the same, and otherwise that of each. */
  private static List<String> onceOrForEach(
      List<Side> sides, Function<RunResult, Optional<String>> phase) {
    Function<Side, Optional<String>> words = side -> phase.apply(side.run().result());
    return sides.stream().map(words).distinct().count() == 1
        ? words.apply(sides.getFirst()).stream().toList()
        : sides.stream()
            .map(side -> side.name() + ": " + words.apply(side).orElse("none"))
            .toList();
  }

  /** Returns the rows that list the faults of one run. */
  private static String faults(Side side, List<Side> sides, TerminalStyle ink) {
    Rows rows = new Rows(ink);
    new InjectedFaultPrinter(rows, side.run().result(), Side.commonNames(sides)).write();
    return rows.toString();
  }

  /** Roles, random targets and triggers are resolved in each run, so the faults may differ. */
  private static void writeFaults(
      List<Side> sides, boolean areEqual, Rows rows, TerminalStyle ink) {
    if (areEqual) {
      new InjectedFaultPrinter(rows, sides.getFirst().run().result(), Side.commonNames(sides))
          .write();
      return;
    }
    for (Side side : sides) {
      rows.row("in the run", List.of(ink.strong(side.name())));
      new InjectedFaultPrinter(rows, side.run().result(), side.run().names()).write();
    }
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
