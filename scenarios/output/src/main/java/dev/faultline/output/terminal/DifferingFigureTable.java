package dev.faultline.output.terminal;

import dev.faultline.comparison.Side;
import dev.faultline.figures.Measurements;
import dev.faultline.figures.Metric;
import dev.faultline.reports.MetricSpreadOverSeeds;
import dev.faultline.reports.TabulatedMetrics;
import dev.faultline.reports.page.Overview;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Prints those of a system's own figures that differ most between compared runs. */
public final class DifferingFigureTable {
  private static final int MAX_ROWS = 8;

  /**
   * @param difference the range of the values, as a share of the greatest
   */
  private record Figure(String label, List<String> cells, double difference) {}

  private DifferingFigureTable() {}

  static void write(Rows rows, List<Side> sides, TerminalStyle ink) {
    List<Figure> differing = differing(sides);
    if (differing.isEmpty()) {
      return;
    }
    // A system lists its main figure first.
    List<Figure> chosen =
        Stream.concat(
                differing.stream().limit(1),
                differing.stream()
                    .skip(1)
                    .sorted(Comparator.comparingDouble(Figure::difference).reversed()))
            .limit(MAX_ROWS)
            .toList();
    List<Side> measured =
        IntStream.range(0, sides.size())
            .filter(run ->
                chosen.stream().anyMatch(each -> !each.cells().get(run).equals(MetricTable.NONE)))
            .mapToObj(sides::get)
            .toList();
    boolean isNumbered = !MetricTable.namesFit(measured);
    MetricTable<Figure> table =
        new MetricTable<>(differing.stream().filter(chosen::contains).toList());
    for (int i = 0; i < sides.size(); i++) {
      int run = i;
      table.column(
          isNumbered ? "run " + (i + 1) : sides.get(i).name(), figure -> figure.cells().get(run));
    }
    table.write(rows, ink, isNumbered ? "in the order above" : "", Figure::label);
    if (differing.size() > chosen.size()) {
      rows.line(2, ink.faint("and " + (differing.size() - chosen.size()) + " more with --verbose"));
    }
  }

  /** Returns all figures that differ as a table for a page, if there are any. */
  public static Optional<Overview.Table> forPage(List<Side> sides) {
    List<Overview.Row> rows =
        differing(sides).stream()
            .map(figure ->
                Overview.Row.of(
                    Stream.concat(Stream.of(figure.label()), figure.cells().stream()).toList()))
            .toList();
    List<String> headings =
        Stream.concat(Stream.of("figure"), sides.stream().map(Side::name)).toList();
    return Optional.of(new Overview.Table("Figures that differ", headings, rows, List.of(), false))
        .filter(table -> !rows.isEmpty());
  }

  private static List<Figure> differing(List<Side> sides) {
    return figures(sides.stream().map(side -> side.run().result().measurements()).toList())
        .filter(figure -> figure.cells().stream().distinct().count() > 1)
        .toList();
  }

  private static Stream<Figure> figures(List<Measurements> runs) {
    return Stream.concat(
        TabulatedMetrics.of(runs).stream()
            .map(metric ->
                figure(metric, runs, run -> TabulatedMetrics.worst(metric, List.of(run)))),
        MetricSpreadOverSeeds.worthShowing(runs).stream()
            .filter(MetricsPrinter.applicableFigures(runs)::contains)
            .map(metric ->
                figure(
                    metric, runs, run -> MetricSpreadOverSeeds.of(metric, List.of(run)).text())));
  }

  private static Figure figure(
      Metric metric, List<Measurements> runs, Function<Measurements, String> cell) {
    double difference =
        MetricSpreadOverSeeds.of(metric, runs)
            .range()
            .filter(range -> range.high() > 0)
            .map(range -> 1 - range.low() / range.high())
            .orElse(0.0);
    return new Figure(metric.label(), runs.stream().map(cell).toList(), difference);
  }
}
