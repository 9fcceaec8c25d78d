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
 * The time windows into which a chart aggregates operations. A run that kept its operation history
 * can use any windows. A run that kept only a summary must use the summary's windows, which end
 * with the fault phase.
 *
 * @param until the end of the last window, in virtual nanoseconds
 */
record ChartTimeWindows(Windows windows, long until) {
  /** Returns common windows for runs of the same planned duration. */
  static ChartTimeWindows of(List<RunResult> results, TimeAxisScale scale) {
    if (results.stream().allMatch(RunResult::hasHistory)) {
      int operations = results.stream().mapToInt(result -> result.history().size()).max().orElse(0);
      return new ChartTimeWindows(Windows.of(scale.end(), operations), scale.end());
    }
    Period period = results.getFirst().readings().period();
    long until = results.stream().mapToLong(RunResult::measured).max().orElse(0);
    return new ChartTimeWindows(new Windows(period.window(), period.windowsBefore(until)), until);
  }

  /** Returns whether the fault phase had operations. Recovery probes alone are not plotted. */
  static boolean hasOperations(RunResult result) {
    return result.traffic().outcomes().total() > 0;
  }

  long end(int window) {
    return Math.min(until, windows.start(window + 1));
  }

  /** Returns the latency per window; an entry is empty if no operation succeeded. */
  List<Optional<Latency>> latencies(RunResult result) {
    return result.hasHistory()
        ? Latency.perWindow(result.readings().ledger().successes(result.history()), windows)
        : padded(result.traffic().latencyPerWindow(), Optional.empty());
  }

  List<Availability.Counts> counts(RunResult result) {
    return result.hasHistory()
        ? Availability.perWindow(result.history(), result.readings().ledger(), until, windows)
        : padded(result.availability().perWindow(), new Availability.Counts(0, 0, 0));
  }

  /** Pads a list to one value per time window, since a run may have stopped before the others. */
  private <T> List<T> padded(List<T> values, T padding) {
    return Stream.concat(values.stream(), Stream.generate(() -> padding))
        .limit(windows.count())
        .toList();
  }
}
