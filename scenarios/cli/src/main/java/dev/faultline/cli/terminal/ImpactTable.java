package dev.faultline.cli.terminal;

import dev.faultline.metrics.FaultImpact;
import dev.faultline.metrics.TimeTo;
import dev.faultline.metrics.UnexplainedLoss;
import dev.faultline.simulation.RunResult;
import dev.faultline.values.NodeNames;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The table of fault impact, with one row per fault, or only the worst if there are many. */
final class ImpactTable {
  private static final int SHOWN = 10;
  private static final String NONE = "-";
  private static final String GAP = "  ";

  private final List<FaultImpact> shown;

  /** The columns, each starting with its heading and padded to equal width. */
  private final List<List<String>> columns = new ArrayList<>();

  private ImpactTable(List<FaultImpact> shown) {
    this.shown = shown;
    column("served", impact -> impact.share().map(Figures::percent).orElse(NONE));
    column(
        "outage",
        impact -> impact.outages().isEmpty() ? NONE : Figures.duration(impact.outageNanos()));
    column("detect", impact -> impact.detect().inWords(Figures::duration));
    column("recover", impact -> impact.recover().inWords(Figures::duration));
    column("lost", impact -> Figures.count(impact.lost()));
    column("twice", impact -> impact.executedTwice().map(Figures::count).orElse(NONE));
    column("writes lost", impact -> impact.writesLost().map(Figures::count).orElse(NONE));
  }

  /** Adds the table, unless no fault has operations or a recovery time to show. */
  static void write(Rows rows, RunResult result, NodeNames nodes, Ink ink) {
    var report = result.impactReport();
    List<FaultImpact> impacts = report.faults();
    if (impacts.stream()
        .allMatch(impact -> impact.share().isEmpty() && impact.recover().equals(TimeTo.UNTOLD))) {
      return;
    }
    List<FaultImpact> shown = worst(impacts);
    List<String> lines = new ImpactTable(shown).lines(nodes, ink);
    rows.line(GAP.length(), ink.faint(lines.getFirst()));
    lines.stream().skip(1).forEach(line -> rows.line(GAP.length(), line));
    List<String> notes = new ArrayList<>();
    if (shown.size() < impacts.size()) {
      notes.add("the worst " + SHOWN + " of " + Figures.count(impacts.size()));
    }
    if (shown.stream().anyMatch(FaultImpact::overlaps)) {
      notes.add("* shares figures with a fault that it overlaps");
    }
    List<UnexplainedLoss> unexplained = report.unexplained();
    if (!unexplained.isEmpty()) {
      notes.add(
          Figures.count(unexplained.stream().mapToLong(UnexplainedLoss::lost).sum())
              + " more lost from "
              + Figures.since(unexplained.getFirst().from())
              + " on, attributed to no fault");
    }
    if (!notes.isEmpty()) {
      rows.items("", notes);
    }
  }

  private static List<FaultImpact> worst(List<FaultImpact> impacts) {
    List<FaultImpact> worst =
        impacts.stream()
            .sorted(
                Comparator.comparing((FaultImpact impact) -> impact.writesLost().orElse(0L))
                    .thenComparingLong(FaultImpact::lost)
                    .thenComparingLong(impact -> impact.recover().nanos())
                    .reversed())
            .limit(SHOWN)
            .toList();
    return impacts.stream().filter(worst::contains).toList();
  }

  /** Adds a column, unless it is empty for every fault. */
  private void column(String heading, Function<FaultImpact, String> cell) {
    if (!shown.stream().map(cell).allMatch(NONE::equals)) {
      List<String> cells = Stream.concat(Stream.of(heading), shown.stream().map(cell)).toList();
      int width = widthOf(cells);
      columns.add(
          cells.stream().map(text -> GAP + " ".repeat(width - text.length()) + text).toList());
    }
  }

  /** Formats the rows, truncating fault names to the width that the figures leave. */
  private List<String> lines(NodeNames nodes, Ink ink) {
    List<String> names =
        Stream.concat(
                Stream.of("impact"),
                shown.stream().map(ImpactTable::name).map(nodes::in).map(ink::legible))
            .toList();
    int width = Math.min(widthOf(names), Rows.WIDTH - GAP.length() - figures(0).length());
    return IntStream.range(0, names.size())
        .mapToObj(row -> fitted(names.get(row), width, ink.legible("…")) + figures(row))
        .toList();
  }

  private String figures(int row) {
    return columns.stream().map(column -> column.get(row)).collect(Collectors.joining());
  }

  private static String name(FaultImpact impact) {
    return Rows.pad(
            (impact.overlaps() ? "* " : GAP) + Figures.since(impact.fault().from()), Rows.NAME)
        + FaultRows.labelled(impact.fault());
  }

  private static String fitted(String text, int width, String ellipsis) {
    return text.length() > width
        ? text.substring(0, width - ellipsis.length()) + ellipsis
        : text + " ".repeat(width - text.length());
  }

  private static int widthOf(List<String> cells) {
    return cells.stream().mapToInt(String::length).max().orElseThrow();
  }
}
