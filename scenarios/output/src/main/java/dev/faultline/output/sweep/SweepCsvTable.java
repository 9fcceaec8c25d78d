package dev.faultline.output.sweep;

import de.siegmar.fastcsv.writer.CsvWriter;
import de.siegmar.fastcsv.writer.LineDelimiter;
import de.siegmar.fastcsv.writer.QuoteStrategy;
import dev.faultline.check.WorstSpan;
import dev.faultline.execution.FaultTime;
import dev.faultline.execution.FingerprintFormat;
import dev.faultline.figures.Metric;
import dev.faultline.figures.MetricAlias;
import dev.faultline.figures.MetricUnit;
import dev.faultline.figures.MetricUnitNames;
import dev.faultline.figures.MetricValue;
import dev.faultline.metrics.TimeSinceFault;
import dev.faultline.output.record.MeasurementsJson;
import dev.faultline.reports.MetricSpreadOverSeeds;
import dev.faultline.reports.SweepView;
import dev.faultline.sweep.Axis;
import dev.faultline.sweep.FaultImpactSummary;
import dev.faultline.sweep.RunSummary;
import dev.faultline.sweep.RunSummary.Servers;
import dev.faultline.sweep.RunSummary.Successes;
import dev.faultline.sweep.SweepResult;
import dev.faultline.sweep.SweepResult.Row;
import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToDoubleFunction;
import java.util.function.ToLongFunction;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import tools.jackson.core.JsonGenerator;

/** The table of {@code sweep.csv}: one row per run, with plain numbers and units in headings. */
final class SweepCsvTable {
  private static final int DECIMALS = 6;
  private static final String AT_LEAST = "_at_least";

  /** Matches text that a spreadsheet would evaluate as a formula. */
  private static final Pattern FORMULA = Pattern.compile("(?s)(?!-[0-9]+$)[-+=@\t\r].*");

  /** Spreadsheets in many locales also split a line at semicolons. */
  private static final QuoteStrategy WITH_SEMICOLON =
      new QuoteStrategy() {
        @Override
        public boolean quoteValue(int line, int field, String value) {
          return value.contains(";");
        }
      };

  private final SweepResult result;

  /**
   * The function that computes each column's cell, by heading. A cell is a text or a {@link
   * BigDecimal}, or empty where there was nothing to measure.
   */
  private final SequencedMap<String, Function<Row, Optional<?>>> columns = new LinkedHashMap<>();

  SweepCsvTable(SweepResult result) {
    this.result = result;
    List<Axis> axes = result.sweep().grid().axes();
    IntStream.range(0, axes.size()).forEach(i -> axis(axes.get(i), i));
    text("seed", run -> Long.toString(run.seed()));
    text("result", run -> run.standing().word());
    text("failed_checks", run -> String.join(" ", run.failed()));
    availability();
    latency();
    servers("utilisation_percent", servers -> 100 * servers.utilisation());
    servers("busiest_percent", servers -> 100 * servers.busiest());
    servers("mean_queue", Servers::meanQueue);
    servers("longest_queue", servers -> (double) servers.longestQueue());
    count("messages", RunSummary::messages);
    text("fingerprint", run -> FingerprintFormat.text(run.fingerprint()));
    faultImpact();
    result.gates().forEach(this::gate);
    aliasedColumns();
    MetricSpreadOverSeeds.figuresOf(result.rows().map(row -> row.run().measurements()).toList())
        .forEach(this::figure);
    serviceLevels();
  }

  /** Adds the released columns of aliased metrics, which hold exact values and lower bounds. */
  private void aliasedColumns() {
    SequencedMap<String, List<Metric>> bounded = new LinkedHashMap<>();
    result
        .rows()
        .flatMap(row -> row.run().measurements().aliasedValues().stream())
        .map(MetricValue::metric)
        .distinct()
        .forEach(figure -> {
          columns.put(
              column(figure),
              row ->
                  amount(row, figure, MetricValue::isMeasured)
                      .map(number -> number.setScale(DECIMALS, RoundingMode.DOWN)));
          figure
              .alias()
              .flatMap(MetricAlias::lowerBoundsColumn)
              .ifPresent(heading ->
                  bounded.computeIfAbsent(heading, key -> new ArrayList<>()).add(figure));
        });
    bounded.forEach((heading, figures) ->
        columns.put(
            heading,
            row ->
                Optional.of(
                    figures.stream()
                        .filter(
                            figure -> amount(row, figure, MetricValue::isLowerBound).isPresent())
                        .map(SweepCsvTable::column)
                        .collect(Collectors.joining(" ")))));
  }

  private static String column(Metric aliased) {
    return aliased.alias().flatMap(MetricAlias::column).orElseThrow();
  }

  /** Lower bounds get a column of their own, so that no formula takes them for exact values. */
  private void figure(Metric figure) {
    String heading = heading(figure, columns.keySet());
    columns.put(heading, row -> amount(row, figure, MetricValue::isExact));
    if (result.rows().anyMatch(row -> amount(row, figure, MetricValue::isLowerBound).isPresent())) {
      columns.put(heading + AT_LEAST, row -> amount(row, figure, MetricValue::isLowerBound));
    }
  }

  /** Numbers a heading that is taken, as those of the subjects {@code a.b} and {@code a_b} are. */
  static String heading(Metric figure, Set<String> taken) {
    String name = "figure_" + figure.name().replace('.', '_');
    String heading = name + MetricUnitNames.of(figure.unit()).columnSuffix();
    for (int number = 2; taken.contains(heading) || taken.contains(heading + AT_LEAST); number++) {
      heading = name + "_" + number + MetricUnitNames.of(figure.unit()).columnSuffix();
    }
    return heading;
  }

  private static Optional<BigDecimal> amount(Row row, Metric figure, Predicate<MetricValue> kind) {
    return row.run()
        .measurements()
        .value(figure.name())
        .filter(value -> kind.test(value) && value.metric().unit() == figure.unit())
        .flatMap(MetricValue::knownAmount)
        .map(amount -> MeasurementsJson.number(amount, figure.unit()))
        .map(number -> figure.unit() == MetricUnit.SHARE ? number.movePointRight(2) : number);
  }

  private void gate(SweepView.Gate gate) {
    String name = gate.key().replace('.', '_');
    if (gate.measure() == WorstSpan.Measure.AVAILABILITY) {
      gateColumn(name + "_percent", gate, span -> percent(span.value()));
    } else {
      gateColumn(name + "_ms", gate, span -> span.value() / 1e6);
    }
    gateColumn(name + "_from_ms", gate, span -> span.from() / 1e6);
    gateColumn(name + "_to_ms", gate, span -> span.to() / 1e6);
  }

  private void gateColumn(
      String heading, SweepView.Gate gate, ToDoubleFunction<WorstSpan> measure) {
    number(
        heading,
        run ->
            run.judgedBy(gate.key())
                .map(it -> measure.applyAsDouble(it.span()))
                .orElse(Double.NaN));
  }

  private void faultImpact() {
    number("fault_served_percent", run -> 100 * run.harm().share().orElse(Double.NaN));
    impactCount("fault_lost", FaultImpactSummary::lost);
    time("detect", run -> run.harm().detect());
    time("recover", run -> run.harm().recover());
    impactCount("executed_twice", FaultImpactSummary::executedTwice);
    impactCount("writes_lost", FaultImpactSummary::writesLost);
  }

  /** Adds the columns that some run has a value for. */
  private void serviceLevels() {
    if (anyRun(run -> run.outageShare().isPresent())) {
      number("outage_load_percent", run -> percent(run.outageShare().orElse(Double.NaN)));
    }
    errorBudget("error_budget_percent", false);
    errorBudget("error_budget_percent" + AT_LEAST, true);
    for (String verb : result.faultTimeVerbs()) {
      time(verb, run -> FaultTime.worst(verb, run.faultTimes().stream()));
    }
  }

  private void errorBudget(String heading, boolean ofLowerBounds) {
    if (anyRun(
        run ->
            run.errorBudget().filter(used -> !ofLowerBounds || used.isLowerBound()).isPresent())) {
      number(
          heading,
          run ->
              run.errorBudget()
                  .filter(used -> used.isLowerBound() == ofLowerBounds)
                  .map(used -> percent(used.share()))
                  .orElse(Double.NaN));
    }
  }

  private boolean anyRun(Predicate<RunSummary> test) {
    return result.rows().map(Row::run).anyMatch(test);
  }

  /** Rounds first, or 0.999 would be cut to 99.899999. */
  private static double percent(double share) {
    return Math.rint(1e12 * share) / 1e10;
  }

  private void impactCount(String heading, Function<FaultImpactSummary, Optional<Long>> count) {
    columns.put(heading, row -> count.apply(row.run().harm()).map(BigDecimal::valueOf));
  }

  private void time(String heading, Function<RunSummary, TimeSinceFault> time) {
    text(heading, run -> time.apply(run).kind().word());
    number(
        heading + "_ms",
        run -> time.apply(run).measured().map(nanos -> nanos / 1e6).orElse(Double.NaN));
  }

  private void availability() {
    count("due", RunSummary::due);
    count("succeeded", RunSummary::succeeded);
    count("never_started", RunSummary::neverStarted);
    number("availability_percent", run -> 100.0 * run.succeeded() / run.due());
    number("goodput_per_s", run -> 1e9 * run.succeeded() / run.measured());
    number("outage_ms", run -> run.measuresOutages() ? run.outage() / 1e6 : Double.NaN);
    number(
        "longest_outage_ms", run -> run.measuresOutages() ? run.longestOutage() / 1e6 : Double.NaN);
  }

  private void latency() {
    successes("mean_ms", Successes::mean);
    successes("p50_ms", Successes::p50);
    successes("p90_ms", Successes::p90);
    successes("p99_ms", Successes::p99);
    successes("p999_ms", Successes::p999);
    successes("max_ms", Successes::max);
    number("p50_of_all_ms", run -> run.percentile(50) / 1e6);
    number("p99_of_all_ms", run -> run.percentile(99) / 1e6);
    number("p999_of_all_ms", run -> run.percentile(99.9) / 1e6);
  }

  private void axis(Axis axis, int index) {
    Function<Row, Optional<String>> value = row -> Optional.of(row.point().values().get(index));
    if (axis.unit().isPresent()) {
      columns.put(
          axis.path() + suffix(axis.unit().get()), row -> value.apply(row).map(Axis::number));
    } else {
      columns.put(axis.path(), value::apply);
    }
  }

  private static String suffix(String unit) {
    return switch (unit) {
      case "", "x" -> "";
      case "/s" -> "_per_s";
      case "%" -> "_percent";
      default -> "_" + unit;
    };
  }

  private void successes(String heading, ToLongFunction<Successes> nanos) {
    number(heading, run -> run.latency().map(it -> nanos.applyAsLong(it) / 1e6).orElse(Double.NaN));
  }

  private void servers(String heading, ToDoubleFunction<Servers> measure) {
    number(heading, run -> run.servers().map(measure::applyAsDouble).orElse(Double.NaN));
  }

  private void count(String heading, ToLongFunction<RunSummary> count) {
    columns.put(heading, row -> Optional.of(BigDecimal.valueOf(count.applyAsLong(row.run()))));
  }

  private void number(String heading, ToDoubleFunction<RunSummary> measure) {
    columns.put(
        heading,
        row ->
            Optional.of(measure.applyAsDouble(row.run()))
                .filter(Double::isFinite)
                .map(value -> BigDecimal.valueOf(value).setScale(DECIMALS, RoundingMode.DOWN)));
  }

  private void text(String heading, Function<RunSummary, String> text) {
    columns.put(heading, row -> Optional.of(text.apply(row.run())));
  }

  String csv() {
    StringWriter text = new StringWriter();
    try (CsvWriter csv =
        CsvWriter.builder()
            .lineDelimiter(LineDelimiter.LF)
            .quoteStrategy(WITH_SEMICOLON)
            .build(text)) {
      csv.writeRecord(columns.keySet().stream().map(SweepCsvTable::field).toList());
      result
          .rows()
          .forEach(row ->
              csv.writeRecord(
                  columns.values().stream()
                      .map(column -> column.apply(row).map(SweepCsvTable::field).orElse(""))
                      .toList()));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return text.toString();
  }

  private static String field(Object cell) {
    if (cell instanceof BigDecimal number) {
      return number.stripTrailingZeros().toPlainString();
    }
    return (FORMULA.matcher(cell.toString()).matches() ? "'" : "") + cell;
  }

  /** Writes the cells of a row as members of the current JSON object. */
  void write(Row row, JsonGenerator json) {
    columns.forEach((heading, column) -> {
      Optional<?> cell = column.apply(row);
      if (cell.isEmpty()) {
        json.writeNullProperty(heading);
      } else if (cell.get() instanceof BigDecimal number) {
        json.writeNumberProperty(heading, number.stripTrailingZeros());
      } else {
        json.writeStringProperty(heading, cell.get().toString());
      }
    });
  }
}
