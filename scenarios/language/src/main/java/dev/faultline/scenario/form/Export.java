package dev.faultline.scenario.form;

import java.util.Optional;
import java.util.stream.Stream;

/**
 * Where a load tool's CSV export has a quantity.
 *
 * @param unit of plain numbers; empty for timestamps, whose size tells it
 * @param metric the rows in use, where there is one for each metric of a request
 */
record Export(String tool, String column, Optional<Unit> unit, Optional<String> metric) {
  /** The column of k6 that names the metric. */
  static final String METRIC = "metric_name";

  /** The export that has these columns, if they are those of k6, JMeter or hey. */
  static Optional<Export> of(Columns columns, Quantity quantity) {
    boolean arrivals = quantity == Quantity.ARRIVALS;
    if (has(columns, METRIC, "timestamp", "metric_value")) {
      return Optional.of(
          arrivals
              ? new Export(
                  "k6, which records when requests end",
                  "timestamp",
                  Optional.empty(),
                  Optional.of("http_reqs"))
              : new Export(
                  "k6", "metric_value", Optional.of(Unit.MS), Optional.of("http_req_duration")));
    }
    if (has(columns, "timeStamp", "elapsed", "label")) {
      return Optional.of(
          arrivals
              ? new Export("JMeter", "timeStamp", Optional.empty(), Optional.empty())
              : new Export("JMeter", "elapsed", Optional.of(Unit.MS), Optional.empty()));
    }
    if (has(columns, "response-time", "DNS+dialup", "offset")) {
      return Optional.of(
          new Export(
              "hey", arrivals ? "offset" : "response-time", Optional.of(Unit.S), Optional.empty()));
    }
    return Optional.empty();
  }

  private static boolean has(Columns columns, String... names) {
    return Stream.of(names).allMatch(name -> columns.find(name).isPresent());
  }
}
