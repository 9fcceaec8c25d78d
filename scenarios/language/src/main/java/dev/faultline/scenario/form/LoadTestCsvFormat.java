package dev.faultline.scenario.form;

import dev.faultline.scenario.datafile.DataFileTimeUnit;
import dev.faultline.scenario.datafile.TimeColumnKind;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Describes where the CSV export of a load-testing tool has the arrival times or durations.
 *
 * @param unit the unit of plain numbers; empty for timestamps, whose magnitude reveals the unit
 * @param metric the metric whose rows are used, if each request has one row per metric
 * @param outcomes the headings of the columns that tell whether a request failed; none for
 *     arrivals, because a failed request is load too
 */
record LoadTestCsvFormat(
    String tool,
    String column,
    Optional<DataFileTimeUnit> unit,
    Optional<String> metric,
    List<String> outcomes) {
  static final String METRIC = "metric_name";

  /** Recognizes the exports of k6, JMeter and hey by their columns. */
  static Optional<LoadTestCsvFormat> of(TableColumns columns, TimeColumnKind kind) {
    boolean arrivals = kind == TimeColumnKind.ARRIVALS;
    if (has(columns, METRIC, "timestamp", "metric_value")) {
      return Optional.of(
          arrivals
              ? new LoadTestCsvFormat(
                  "k6, which records when requests end",
                  "timestamp",
                  Optional.empty(),
                  Optional.of("http_reqs"),
                  List.of())
              : new LoadTestCsvFormat(
                  "k6",
                  "metric_value",
                  Optional.of(DataFileTimeUnit.MS),
                  Optional.of("http_req_duration"),
                  List.of("expected_response", "status")));
    }
    if (has(columns, "timeStamp", "elapsed", "label")) {
      return Optional.of(
          arrivals
              ? new LoadTestCsvFormat(
                  "JMeter", "timeStamp", Optional.empty(), Optional.empty(), List.of())
              : new LoadTestCsvFormat(
                  "JMeter",
                  "elapsed",
                  Optional.of(DataFileTimeUnit.MS),
                  Optional.empty(),
                  List.of("success", "responseCode")));
    }
    if (has(columns, "response-time", "DNS+dialup", "offset")) {
      return Optional.of(
          new LoadTestCsvFormat(
              "hey",
              arrivals ? "offset" : "response-time",
              Optional.of(DataFileTimeUnit.S),
              Optional.empty(),
              arrivals ? List.of() : List.of("status-code")));
    }
    return Optional.empty();
  }

  private static boolean has(TableColumns columns, String... names) {
    return Stream.of(names).allMatch(name -> columns.find(name).isPresent());
  }
}
