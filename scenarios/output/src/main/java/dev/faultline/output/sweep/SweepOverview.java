package dev.faultline.output.sweep;

import dev.faultline.output.terminal.TerminalStyle;
import dev.faultline.reports.page.Overview;
import dev.faultline.sweep.PointResult;
import dev.faultline.sweep.RunSummary;
import dev.faultline.sweep.SweepResult;
import dev.faultline.values.NumberFormats;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** The first screen of a sweep's page: its conclusion, and a row with a command for each point. */
public final class SweepOverview {
  /** {@code sweep.csv} has all points. */
  private static final int MAX_POINTS = 1_000;

  private SweepOverview() {}

  public static Overview of(SweepReport report, boolean failsOnMiss) {
    ConciseSweepTable table =
        new ConciseSweepTable(report.result(), SweepConclusion.of(report, failsOnMiss).figure());
    List<Overview.Table> tables = new ArrayList<>();
    if (table.isMatrix()) {
      tables.add(plain("Checks", table.table(), table.legend(), true));
    }
    tables.add(points(report, table));
    ConciseSweepSummary.ownFigures(report.result())
        .ifPresent(figures -> tables.add(plain("Figures", figures, List.of(), false)));
    return ConciseSweepSummary.of(
            report, TerminalStyle.PAGE, failsOnMiss, seeds -> Optional.empty())
        .overview(report.command(), tables, report.protocols().secrets()::redacted);
  }

  private static Overview.Table plain(
      String title, SweepSummaryTable table, List<String> legend, boolean isMain) {
    List<Overview.Row> rows =
        table.rows().stream().skip(1).limit(MAX_POINTS).map(Overview.Row::of).toList();
    List<String> notes = new ArrayList<>(legend);
    if (rows.size() < table.rows().size() - 1) {
      notes.add("sweep.csv has the other rows");
    }
    return new Overview.Table(title, table.rows().getFirst(), rows, notes, isMain);
  }

  private static Overview.Table points(SweepReport report, ConciseSweepTable table) {
    List<PointResult> all =
        report.result().points().filter(point -> !point.runs().isEmpty()).toList();
    List<PointResult> points = all.subList(0, Math.min(all.size(), MAX_POINTS));
    List<List<String>> cells = table.ofPoints(points).rows();
    int first = cells.size() - points.size();
    List<Overview.Row> rows =
        new ArrayList<>(cells.subList(1, first).stream().map(Overview.Row::of).toList());
    for (int i = 0; i < points.size(); i++) {
      PointResult point = points.get(i);
      RunSummary worst = Collections.max(point.runs(), Comparator.comparing(RunSummary::standing));
      rows.add(
          new Overview.Row(
              cells.get(first + i), "", report.replay(new SweepResult.Row(point.point(), worst))));
    }
    List<String> legend = new ArrayList<>(table.legend());
    legend.add("a command runs the first seed with the point's worst verdict, and writes its page");
    if (points.size() < all.size()) {
      legend.add("sweep.csv has all " + NumberFormats.count(all.size(), "point"));
    }
    return new Overview.Table("Points", cells.getFirst(), rows, legend, !table.isMatrix());
  }
}
