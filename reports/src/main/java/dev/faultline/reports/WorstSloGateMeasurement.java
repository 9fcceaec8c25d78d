package dev.faultline.reports;

import dev.faultline.check.CheckResult;
import dev.faultline.check.WorstSpan;
import dev.faultline.simulation.RunResult;
import dev.faultline.values.NumberFormats;
import dev.faultline.values.Rounding;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The worst value that a per-window or per-fault SLO gate measured in a run, such as the p99
 * latency in the worst 10 s.
 *
 * @param key the name of the check, with a number appended if an earlier check has the same name
 */
public record WorstSloGateMeasurement(String key, WorstSpan span) {
  /** Returns the worst value of each per-window or per-fault gate, in the order of the checks. */
  public static List<WorstSloGateMeasurement> of(RunResult result) {
    List<String> keys = keys(result.checks().stream().map(CheckResult::name).toList());
    List<WorstSloGateMeasurement> figures = new ArrayList<>();
    for (int i = 0; i < keys.size(); i++) {
      Optional<WorstSpan> worst = result.checks().get(i).worst();
      if (worst.isPresent()) {
        figures.add(new WorstSloGateMeasurement(keys.get(i), worst.get()));
      }
    }
    return figures;
  }

  /** Numbers repeated check names, as of two gates that differ only in their window length. */
  public static List<String> keys(List<String> checks) {
    Map<String, Integer> seen = new HashMap<>();
    List<String> keys = new ArrayList<>();
    for (String check : checks) {
      int number = seen.merge(check, 1, Integer::sum);
      keys.add(number == 1 ? check : check + "." + number);
    }
    return keys;
  }

  /** Formats the value: {@code 99.5 %}, {@code 526 ms}, {@code at least 1 s}. */
  public String value() {
    return switch (span.measure()) {
      case AVAILABILITY -> NumberFormats.percent(span.value(), Rounding.DOWN);
      case LATENCY ->
          (span.isLowerBound() ? "at least " : "")
              + NumberFormats.scaledDuration((long) span.value());
    };
  }
}
