package dev.faultline.output.terminal;

import dev.faultline.comparison.Side;
import dev.faultline.figures.FormattedMetricTable;
import dev.faultline.figures.Measurements;
import dev.faultline.figures.Metric;
import dev.faultline.figures.MetricReportSection;
import dev.faultline.figures.MetricValue;
import dev.faultline.reports.MetricSpreadOverSeeds;
import dev.faultline.reports.TabulatedMetrics;
import dev.faultline.simulation.RunResult;
import dev.faultline.values.NumberFormats;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.function.Predicate;

/** Prints a system's own figures. */
final class MetricsPrinter {
  /** A table by subject has at most this many rows. */
  private static final int SHOWN_SUBJECTS = 12;

  private MetricsPrinter() {}

  /** Prints the sections at a position, in the format that their families give them. */
  static void sections(
      Rows rows, Measurements measured, MetricReportSection.Position position, TerminalStyle ink) {
    for (MetricReportSection section : measured.sectionsAt(position)) {
      section.format().tables().forEach(table -> table(rows, table, ink));
      for (MetricReportSection.Row row : section.format().rows()) {
        if (row.hasSentences()) {
          rows.sentences(row.name(), row.items());
        } else {
          rows.items(row.name(), row.items());
        }
      }
    }
  }

  /** Adds the rows about the operations of compared runs, each after the name of its run. */
  static void comparedOperations(Rows rows, List<Side> sides) {
    Map<String, List<String>> byName = new LinkedHashMap<>();
    for (Side side : sides) {
      side
          .run()
          .result()
          .measurements()
          .sectionsAt(MetricReportSection.Position.OPERATIONS)
          .stream()
          .flatMap(section -> section.format().rows().stream())
          .forEach(row ->
              byName
                  .computeIfAbsent(row.name(), name -> new ArrayList<>())
                  .addAll(
                      Rows.wrap(
                          side.name() + ": " + String.join(" · ", row.items()), Rows.VALUE_WIDTH)));
    }
    byName.forEach(rows::row);
  }

  private static void table(Rows rows, FormattedMetricTable table, TerminalStyle ink) {
    MetricTable<FormattedMetricTable.Row> shown = new MetricTable<>(table.rows());
    for (int i = 0; i < table.columns().size(); i++) {
      int column = i;
      shown.column(table.columns().get(i), row -> row.cells().get(column));
    }
    shown.write(rows, ink, table.heading(), row -> MetricTable.GAP + row.name());
    table.note().ifPresent(note -> rows.row("", note));
  }

  private static FormattedMetricTable abridged(FormattedMetricTable table) {
    int count = table.rows().size();
    return count <= SHOWN_SUBJECTS
        ? table
        : new FormattedMetricTable(
            table.heading(),
            table.columns(),
            table.rows().subList(0, SHOWN_SUBJECTS),
            Optional.of("the first " + SHOWN_SUBJECTS + " of " + count + "; --json has all"));
  }

  /** Prints the figures of a run, with those that are zero or unmeasured only if it is verbose. */
  static void write(Rows rows, Measurements all, TerminalStyle ink, Verbosity verbosity) {
    List<MetricValue> values = all.withoutInapplicable().values();
    Measurements measured =
        new Measurements(
            values.stream().filter(value -> value.metric().subject().isSystem()).toList(),
            List.of());
    List<Metric> shown = MetricSpreadOverSeeds.worthShowing(List.of(measured));
    List<String> items =
        measured.values().stream()
            .filter(value -> shown.contains(value.metric()))
            .map(value -> value.metric().label() + ": " + value.text())
            .toList();
    if (!items.isEmpty()) {
      rows.items("figures", items);
    }
    if (verbosity == Verbosity.VERBOSE) {
      zeros(rows, "zero", List.of(measured));
    }
    FormattedMetricTable.bySubject(values).forEach(table -> table(rows, abridged(table), ink));
    rows.sentences("lower bounds", caveats(values, MetricValue::isLowerBound));
    if (verbosity == Verbosity.VERBOSE) {
      rows.sentences("not measured", caveats(values, value -> !value.isMeasured()));
    }
  }

  /** Returns a table with a row per figure and a column per run; "" if no run has figures. */
  static String compared(List<Side> sides, TerminalStyle ink) {
    List<Measurements> runs =
        sides.stream().map(side -> side.run().result().measurements()).toList();
    Rows rows = new Rows(ink);
    List<Metric> shown =
        MetricSpreadOverSeeds.worthShowing(runs).stream()
            .filter(applicableFigures(runs)::contains)
            .toList();
    List<String> headings =
        shown.isEmpty()
            ? sides.stream().map(Side::name).toList()
            : MetricTable.headings(sides, rows);
    if (!shown.isEmpty()) {
      MetricTable<Metric> table = new MetricTable<>(shown);
      for (int i = 0; i < runs.size(); i++) {
        List<Measurements> run = List.of(runs.get(i));
        table.column(headings.get(i), figure -> MetricSpreadOverSeeds.of(figure, run).text());
      }
      table.write(rows, ink, "", Metric::label);
      rows.sentences(
          "stopped early", attributed(headings, i -> stoppedEarly(sides.get(i).run().result())));
    }
    zeros(rows, "zero in all", runs);
    rows.sentences(
        "lower bounds",
        attributed(headings, i -> reasons(runs.get(i).values(), shown, MetricValue::isLowerBound)));
    rows.sentences(
        "not measured",
        attributed(
            headings, i -> reasons(runs.get(i).values(), shown, value -> !value.isMeasured())));
    return rows.isEmpty() ? "" : "\n" + rows;
  }

  /** Like {@link #compared}, for listed values that {@link #comparedOperations} does not show. */
  static String comparedSections(List<Side> sides, TerminalStyle ink) {
    List<Measurements> runs =
        sides.stream().map(side -> side.run().result().measurements()).toList();
    List<Metric> inRows =
        runs.stream()
            .flatMap(run -> run.sectionsAt(MetricReportSection.Position.OPERATIONS).stream())
            .flatMap(section -> section.values().stream())
            .map(MetricValue::metric)
            .toList();
    List<Metric> shown =
        TabulatedMetrics.of(runs).stream().filter(metric -> !inRows.contains(metric)).toList();
    if (shown.isEmpty()) {
      return "";
    }
    Rows rows = new Rows(ink).gap();
    List<String> headings = MetricTable.headings(sides, rows);
    MetricTable<Metric> table = new MetricTable<>(shown);
    List<String> bounds = new ArrayList<>();
    for (int i = 0; i < runs.size(); i++) {
      Measurements run = runs.get(i);
      table.column(headings.get(i), figure -> TabulatedMetrics.worst(figure, List.of(run)));
      for (String reason : reasons(run.aliasedValues(), shown, MetricValue::isLowerBound)) {
        bounds.add(sides.get(i).name() + ": " + reason);
      }
    }
    table.write(rows, ink, "", Metric::label);
    return rows.sentences("lower bounds", bounds).toString();
  }

  static List<Metric> applicableFigures(List<Measurements> runs) {
    return MetricSpreadOverSeeds.figuresOf(
        runs.stream().map(Measurements::withoutInapplicable).toList());
  }

  private static void zeros(Rows rows, String name, List<Measurements> runs) {
    List<String> zeros =
        applicableFigures(runs).stream()
            .filter(figure -> MetricSpreadOverSeeds.of(figure, runs).isZero())
            .map(Metric::label)
            .toList();
    if (!zeros.isEmpty()) {
      rows.items(name, zeros);
    }
  }

  static List<String> stoppedEarly(RunResult result) {
    return result.end() < result.duration()
        ? List.of("the figures end at " + NumberFormats.moment(result.end()))
        : List.of();
  }

  private static List<String> reasons(
      List<MetricValue> values, List<Metric> shown, Predicate<MetricValue> kind) {
    return values.stream()
        .filter(value -> kind.test(value) && shown.contains(value.metric()))
        .flatMap(value -> value.caveat().stream())
        .distinct()
        .toList();
  }

  /** Returns each sentence once, after the names of its runs unless all have it. */
  static List<String> attributed(List<String> names, IntFunction<List<String>> ofRun) {
    Map<String, List<String>> owners = new LinkedHashMap<>();
    for (int i = 0; i < names.size(); i++) {
      for (String sentence : ofRun.apply(i)) {
        owners.computeIfAbsent(sentence, key -> new ArrayList<>()).add(names.get(i));
      }
    }
    return owners.entrySet().stream()
        .map(each ->
            (each.getValue().equals(names) ? "" : String.join(", ", each.getValue()) + ": ")
                + each.getKey())
        .toList();
  }

  /** Returns a sentence for each reason, with the figures that it applies to. */
  private static List<String> caveats(List<MetricValue> values, Predicate<MetricValue> kind) {
    Map<String, String> byReason = new LinkedHashMap<>();
    values.stream()
        .filter(kind)
        .forEach(value ->
            byReason.merge(
                value.caveat().orElseThrow(),
                value.metric().label(),
                (first, next) -> first + ", " + next));
    return byReason.entrySet().stream()
        .map(each -> each.getValue() + ": " + each.getKey())
        .toList();
  }
}
