package dev.faultline.output.sweep;

import dev.faultline.figures.Measurements;
import dev.faultline.figures.Metric;
import dev.faultline.figures.MetricUnit;
import dev.faultline.figures.MetricValue;
import dev.faultline.reports.MetricSpreadOverSeeds;
import dev.faultline.reports.sweep.SweepMetricValues;
import dev.faultline.sweep.Grid;
import dev.faultline.sweep.PointResult;
import dev.faultline.sweep.RunSummary;
import dev.faultline.sweep.SweepResult;
import dev.faultline.values.NumberFormats;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/** The tables of a system's own figures, with a row for each point of a sweep. */
record SweepMetricTables(SweepMetricValues data) {
  private static final int WIDTH = 94;
  private static final int MIN_COLUMNS = 3;

  /** Settings whose names together are no longer than this are named in each row. */
  private static final int SHORT_NAMES = 14;

  static SweepMetricTables of(SweepResult result) {
    if (result.rows().allMatch(row -> row.run().measurements().isEmpty())) {
      return new SweepMetricTables(SweepMetricValues.NONE);
    }
    Grid grid = result.sweep().grid();
    List<String> settings = grid.axes().stream().map(grid::name).toList();
    return new SweepMetricTables(
        new SweepMetricValues(
            String.join(", ", settings),
            result
                .points()
                .filter(point -> !point.runs().isEmpty())
                .map(point -> caseOf(point, settings))
                .toList()));
  }

  private static SweepMetricValues.Case caseOf(PointResult point, List<String> settings) {
    boolean isNamed = String.join(", ", settings).length() <= SHORT_NAMES;
    List<String> values =
        IntStream.range(0, settings.size())
            .mapToObj(i -> (isNamed ? settings.get(i) + " " : "") + point.point().values().get(i))
            .toList();
    return new SweepMetricValues.Case(
        values.isEmpty() ? point.point().scenario().name() : String.join(", ", values),
        point.runs().stream().map(RunSummary::measurements).toList(),
        List.of(latency(point, 99), latency(point, 50)));
  }

  private static MetricSpreadOverSeeds latency(PointResult point, int percent) {
    Metric figure =
        new Metric("p" + percent, "p" + percent + " of all operations", MetricUnit.NANOSECONDS);
    return new MetricSpreadOverSeeds(
        figure,
        point.runs().stream()
            .map(run -> run.percentile(percent))
            .<MetricValue>map(nanos ->
                Double.isFinite(nanos)
                    ? figure.exactly(nanos)
                    : figure.unmeasured("too few operations succeeded"))
            .toList());
  }

  /** Returns the figures that differ between the points, in as many tables as a terminal needs. */
  List<SweepSummaryTable> tables() {
    List<Metric> left = data.figures().stream().filter(figure -> !isConstant(figure)).toList();
    List<SweepSummaryTable> tables = new ArrayList<>();
    while (!left.isEmpty()) {
      int count = left.size();
      while (count > MIN_COLUMNS
          && table(left.subList(0, count)).aligned().getFirst().length() > WIDTH) {
        count--;
      }
      tables.add(table(left.subList(0, count)));
      left = left.subList(count, left.size());
    }
    return tables;
  }

  private SweepSummaryTable table(List<Metric> figures) {
    List<List<String>> rows = new ArrayList<>();
    rows.add(
        SweepSummaryTable.row("mean of seeds", figures.stream().map(Metric::name).toList(), ""));
    for (SweepMetricValues.Case point : data.cases()) {
      rows.add(
          SweepSummaryTable.row(
              point.name(),
              figures.stream().map(figure -> point.spread(figure).text()).toList(),
              ""));
    }
    return new SweepSummaryTable(rows);
  }

  private boolean isConstant(Metric figure) {
    return data.cases().size() > 1
        && data.column(figure).stream().map(MetricSpreadOverSeeds::text).distinct().count() == 1;
  }

  /** Returns sentences with what the tables leave out, and with the meaning of their marks. */
  List<String> remarks() {
    List<String> remarks = new ArrayList<>();
    List<Metric> figures = data.figures();
    if (data.varied().contains(",")
        && data.varied().length() > SHORT_NAMES
        && !tables().isEmpty()) {
      remarks.add("rows by " + data.varied());
    }
    List<String> constant =
        figures.stream()
            .filter(this::isConstant)
            .map(figure -> figure.name() + " " + data.column(figure).getFirst().text())
            .toList();
    if (!constant.isEmpty()) {
      remarks.add("the same at all points: " + String.join(", ", constant));
    }
    if (!figures.stream()
        .flatMap(figure -> data.column(figure).stream())
        .allMatch(MetricSpreadOverSeeds::isExact)) {
      remarks.add(">= is a lower bound, (k/n) is of only k of n seeds, - is not measured");
    }
    remarks.addAll(omissions());
    return remarks;
  }

  private List<String> omissions() {
    List<Measurements> runs = data.runs();
    List<MetricSpreadOverSeeds> all =
        MetricSpreadOverSeeds.figuresOf(runs).stream()
            .map(figure -> MetricSpreadOverSeeds.of(figure, runs))
            .toList();
    long zeros = all.stream().filter(MetricSpreadOverSeeds::isZero).count();
    List<String> unmeasured =
        all.stream()
            .filter(each -> each.range().isEmpty())
            .filter(
                each -> !runs.stream().allMatch(run -> run.inapplicable().contains(each.figure())))
            .map(each -> each.figure().name())
            .toList();
    List<String> sentences = new ArrayList<>();
    if (zeros > 0) {
      sentences.add(
          "zero in all runs: " + NumberFormats.count(zeros, "figure") + ", listed in sweep.csv");
    }
    if (!unmeasured.isEmpty()) {
      sentences.add("never measured (sweep.json says why): " + String.join(", ", unmeasured));
    }
    return sentences;
  }
}
