package dev.faultline.reports;

import dev.faultline.history.Operation;
import dev.faultline.metrics.Availability;
import dev.faultline.metrics.Latency;
import dev.faultline.metrics.Windows;
import dev.faultline.reports.plot.TimeAxisScale;
import dev.faultline.servicelevel.MeasuredOutages;
import dev.faultline.servicelevel.ServiceLevels;
import dev.faultline.servicelevel.SubjectOutage;
import dev.faultline.simulation.RunResult;
import dev.faultline.work.Period;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The time windows into which a chart aggregates operations. A run that kept its operation history
 * can use any windows. A run that kept only a summary must use the summary's windows, which end
 * with the fault phase.
 *
 * @param until the end of the last window, in virtual nanoseconds
 */
public record ChartTimeWindows(Windows windows, long until) {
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

  /** Returns the windows of a run's {@link Availability}, without finding its outages. */
  static ChartTimeWindows ofFaultPhase(RunResult result) {
    return new ChartTimeWindows(
        result.hasHistory() ? Windows.of(result.measured()) : result.availability().windows(),
        result.measured());
  }

  /** Returns whether the fault phase had operations. Recovery probes alone are not plotted. */
  static boolean hasOperations(RunResult result) {
    return result.traffic().outcomes().total() > 0;
  }

  public long end(int window) {
    return Math.min(until, windows.start(window + 1));
  }

  /**
   * Returns the successes per second that ended in a window; NaN if it has under half its length.
   */
  double throughput(List<Availability.Counts> counts, int window) {
    long length = end(window) - windows.start(window);
    return length < windows.length() / 2.0
        ? Double.NaN
        : counts.get(window).completed() * 1e9 / length;
  }

  /** Returns the latency per window; an entry is empty if no operation succeeded. */
  List<Optional<Latency>> latencies(RunResult result) {
    return result.hasHistory()
        ? Latency.perWindow(result.readings().ledger().successes(plotted(result)), windows)
        : padded(result.traffic().latencyPerWindow(), Optional.empty());
  }

  List<Availability.Counts> counts(RunResult result) {
    return result.hasHistory()
        ? Availability.perWindow(plotted(result), result.readings().ledger(), until, windows)
        : padded(result.availability().perWindow(), new Availability.Counts(0, 0, 0));
  }

  /**
   * Returns the history without the recovery probes that share a window with the fault phase. A
   * title's figures leave probes out, and a few of them can outweigh the operations of a short run.
   */
  private List<Operation> plotted(RunResult result) {
    long faultsEnd = result.duration();
    long nextWindow = Math.ceilDiv(faultsEnd, windows.length()) * windows.length();
    return result.history().stream()
        .filter(operation -> operation.intended() < faultsEnd || operation.intended() >= nextWindow)
        .toList();
  }

  /** Returns the {@link #counts} without the successes that missed the latency objective. */
  List<Availability.Counts> withoutSlow(RunResult result, List<Availability.Counts> counts) {
    ServiceLevels levels = result.traffic().serviceLevels();
    if (new ServiceLevelFormatter(result).objective().isEmpty()) {
      return counts;
    }
    long[] slow = result.hasHistory() ? slowInHistory(result, levels) : slow(levels, counts);
    return IntStream.range(0, counts.size())
        .mapToObj(i -> {
          Availability.Counts all = counts.get(i);
          return new Availability.Counts(all.due(), all.succeeded() - slow[i], all.completed());
        })
        .toList();
  }

  /**
   * Returns the {@link #counts} without successes in the windows of a total outage. Those waited
   * for its end, and would show service back one timeout too early.
   */
  List<Availability.Counts> withoutWaitsInOutages(
      RunResult result, List<Availability.Counts> counts) {
    List<Availability.Counts> served = new ArrayList<>(counts);
    for (SubjectOutage outage : MeasuredOutages.of(result.traffic().serviceLevels()).total()) {
      int first = (int) Math.ceilDiv(outage.from(), windows.length());
      for (int i = first; i < served.size() && end(i) <= outage.to(); i++) {
        served.set(i, new Availability.Counts(counts.get(i).due(), 0, counts.get(i).completed()));
      }
    }
    return served;
  }

  /** Unlike the service levels, the history also has the recovery phase. */
  private long[] slowInHistory(RunResult result, ServiceLevels levels) {
    long[] slow = new long[windows.count()];
    for (Operation success : result.readings().ledger().successes(plotted(result))) {
      if (success.intended() < until
          && levels.objective().isMissedBy(success.completed() - success.intended())) {
        slow[windows.indexOf(success.intended())]++;
      }
    }
    return slow;
  }

  /** Scales to the exact counts, because the service levels may come from a sample. */
  private long[] slow(ServiceLevels levels, List<Availability.Counts> counts) {
    return IntStream.range(0, counts.size())
        .mapToLong(i -> {
          double slow = (double) levels.slow(windows.start(i), end(i));
          double share = slow / (double) Math.max(1, levels.succeeded(windows.start(i), end(i)));
          return Math.round(share * (double) counts.get(i).succeeded());
        })
        .toArray();
  }

  /** Pads a list to one value per time window, since a run may have stopped before the others. */
  private <T> List<T> padded(List<T> values, T padding) {
    return Stream.concat(values.stream(), Stream.generate(() -> padding))
        .limit(windows.count())
        .toList();
  }
}
