package dev.faultline.reports;

import dev.faultline.metrics.Availability;
import dev.faultline.metrics.Latency;
import dev.faultline.metrics.Windows;
import dev.faultline.simulation.RunResult;
import dev.faultline.work.Period;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The windows in which a chart shows what clients saw. A history can be cut into any; a summary has
 * those that it was counted in, which end with the fault phase.
 *
 * @param until where the last one ends, virtual nanoseconds
 */
record Timeline(Windows windows, long until) {
  /** For runs of the same planned length. */
  static Timeline of(List<RunResult> results, TimeScale scale) {
    if (results.stream().allMatch(RunResult::hasHistory)) {
      int operations = results.stream().mapToInt(result -> result.history().size()).max().orElse(0);
      return new Timeline(Windows.of(scale.end(), operations), scale.end());
    }
    Period period = results.getFirst().readings().period();
    long until = results.stream().mapToLong(RunResult::measured).max().orElse(0);
    return new Timeline(new Windows(period.window(), period.windowsBefore(until)), until);
  }

  /** Was any operation due in the fault phase? The few that probe the recovery fill no plot. */
  static boolean hasOperations(RunResult result) {
    return result.traffic().outcomes().total() > 0;
  }

  /** When a window ends. */
  long end(int window) {
    return Math.min(until, windows.start(window + 1));
  }

  /** One for each window; empty where nothing succeeded. */
  List<Optional<Latency>> latencies(RunResult result) {
    return result.hasHistory()
        ? Latency.perWindow(result.readings().ledger().successes(result.history()), windows)
        : filled(result.traffic().latencyPerWindow(), Optional.empty());
  }

  /** One for each window. */
  List<Availability.Counts> counts(RunResult result) {
    return result.hasHistory()
        ? Availability.perWindow(result.history(), result.readings().ledger(), until, windows)
        : filled(result.availability().perWindow(), new Availability.Counts(0, 0, 0));
  }

  /** A run may have been stopped before the others. */
  private <T> List<T> filled(List<T> values, T nothing) {
    return Stream.concat(values.stream(), Stream.generate(() -> nothing))
        .limit(windows.count())
        .toList();
  }
}
