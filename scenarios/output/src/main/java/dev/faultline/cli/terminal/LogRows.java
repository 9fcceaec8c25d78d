package dev.faultline.cli.terminal;

import dev.faultline.comparison.Side;
import dev.faultline.partitioned.KafkaMetric;
import dev.faultline.partitioned.LogAnalysis;
import dev.faultline.partitioned.LogValue;
import dev.faultline.reports.KafkaSummaryText;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Prints the promises and figures of a partitioned log. */
final class LogRows {

  private LogRows() {}

  static void write(Rows rows, LogAnalysis log) {
    rows.sentences("promises", log.figures().promises());
    for (KafkaSummaryText.Row row : KafkaSummaryText.rows(log)) {
      rows.items(row.name(), row.items());
    }
  }

  /** Returns a table with a row per figure and a column per run; "" if no run is of a log. */
  static String compared(List<Side> sides, Ink ink) {
    List<Map<KafkaMetric, LogValue>> runs =
        sides.stream()
            .map(side ->
                side.run()
                    .result()
                    .log()
                    .<Map<KafkaMetric, LogValue>>map(LogAnalysis::values)
                    .orElse(Map.of()))
            .toList();
    List<KafkaMetric> shown = KafkaMetric.worthShowing(runs);
    if (shown.isEmpty()) {
      return "";
    }
    Rows rows = new Rows(ink).gap();
    List<String> headings = FigureTable.headings(sides, rows);
    FigureTable<KafkaMetric> table = new FigureTable<>(shown);
    for (int i = 0; i < sides.size(); i++) {
      Map<KafkaMetric, LogValue> values = runs.get(i);
      table.column(headings.get(i), measure -> KafkaSummaryText.cell(measure, values));
    }
    table.write(rows, ink, "", KafkaMetric::description);
    rows.sentences("lower bounds", sides.stream().flatMap(LogRows::caveats).toList());
    return rows.toString();
  }

  private static Stream<String> caveats(Side side) {
    return side.run().result().log().stream()
        .flatMap(log -> log.values().values().stream())
        .flatMap(value -> value.caveat().stream())
        .distinct()
        .map(caveat -> side.name() + ": " + caveat);
  }
}
