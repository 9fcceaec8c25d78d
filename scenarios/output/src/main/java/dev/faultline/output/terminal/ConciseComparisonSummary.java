package dev.faultline.output.terminal;

import dev.faultline.comparison.Side;
import dev.faultline.simulation.RunResult;
import dev.faultline.values.AbbreviatedLists;
import dev.faultline.values.NodeNames;
import dev.faultline.values.NumberFormats;
import java.util.List;

/** Lays out the default output of {@code compare}. {@link ComparisonSummary} has every figure. */
public final class ConciseComparisonSummary {
  private static final int MAX_FAULTS = 2;

  private ConciseComparisonSummary() {}

  /**
   * Returns the summary, to which the caller adds the next steps.
   *
   * @param planned the number of runs, including those that an interruption prevented
   * @param notes say in which sections a run differs from the first
   */
  public static SummaryLayout of(
      List<Side> sides, int planned, List<String> notes, TerminalStyle ink) {
    return new SummaryLayout(
            ink,
            ComparisonConclusion.verdict(sides, planned, ink),
            ComparisonConclusion.of(sides, planned))
        .context("Seed " + sides.getFirst().run().result().seed() + faults(sides) + ".")
        .evidence(rows -> ComparisonTable.writeConcise(rows, sides, ink))
        .evidence(rows -> DifferingFigureTable.write(rows, sides, ink))
        .evidence(rows -> {
          new ComparisonProblemPrinter(rows, sides).write();
          rows.sentences("not the same", WorkloadMismatchFormatter.of(sides))
              .sentences("not the same", notes)
              .sentences("network", NetworkLossFormatter.of(sides));
          sides.stream()
              .flatMap(side -> side.run().scope().stream())
              .distinct()
              .forEach(scope -> DiagnosticPrinter.write(rows, scope));
        });
  }

  /** Roles and triggers are resolved in each run, so faults are named only if they agree. */
  private static String faults(List<Side> sides) {
    NodeNames names = Side.commonNames(sides);
    List<List<String>> lists =
        sides.stream().map(side -> faults(side.run().result(), names)).distinct().toList();
    if (lists.size() > 1) {
      return "; the faults hit other nodes or times in each run (--verbose lists them)";
    }
    return lists.getFirst().isEmpty()
        ? ", no faults"
        : "; " + AbbreviatedLists.inLine(lists.getFirst(), MAX_FAULTS, fault -> fault);
  }

  private static List<String> faults(RunResult result, NodeNames names) {
    return result.faults().stream()
        .filter(fault -> fault.skipped().isEmpty())
        .map(fault -> names.in(fault.title()) + " at " + NumberFormats.since(fault.from()))
        .toList();
  }
}
