package dev.faultline.protocols.services.metrics;

import dev.faultline.callgraph.CallStats;
import dev.faultline.check.Ending;
import dev.faultline.metrics.Availability;
import dev.faultline.metrics.FaultImpact;
import dev.faultline.metrics.ThresholdResultBuilder;
import dev.faultline.metrics.Traffic;
import dev.faultline.metrics.Windows;
import dev.faultline.work.Period;
import java.util.List;
import java.util.Optional;

/**
 * The calls that an edge or a service did not get during faults, as when its caller was down.
 *
 * @param count how many the clients' operations would have caused at the normal ratio
 * @param from the start of the first window without calls, in virtual nanoseconds
 * @param to the end of the last
 */
record MissingCallEstimate(long count, long from, long to) {
  /** A period in which fewer calls are expected may have none by chance. */
  private static final int MIN_EXPECTED = 20;

  /** Finds the gaps in a series of calls; those that may be chance are ignored. */
  static Optional<MissingCallEstimate> find(CallStats calls, long windowNanos, Ending ending) {
    List<FaultImpact> impacts = FaultImpact.of(ending);
    List<Long> perWindow = calls.callsPerWindow();
    if (impacts.isEmpty() || perWindow.isEmpty()) {
      return Optional.empty();
    }
    Availability load = Traffic.of(ending).availability();
    Period period = ending.readings().period();
    double[] operations = new double[perWindow.size()];
    boolean[] affected = new boolean[perWindow.size()];
    for (int i = 0; i < operations.length; i++) {
      long from = i * windowNanos;
      long to = from + windowNanos;
      operations[i] = operationsIn(load, from, to);
      affected[i] =
          impacts.stream().anyMatch(each -> each.fault().from() < to && from < each.until());
    }
    double ratio = callsPerOperation(perWindow, operations, affected);
    Optional<MissingCallEstimate> found = Optional.empty();
    int first = 0;
    double expected = 0;
    for (int i = 0; i <= operations.length; i++) {
      if (i < operations.length
          && affected[i]
          && perWindow.get(i) == 0
          && period.contains(i * windowNanos)) {
        expected += ratio * operations[i];
        continue;
      }
      if (expected >= MIN_EXPECTED) {
        MissingCallEstimate gap =
            new MissingCallEstimate(
                Math.round(expected),
                first * windowNanos,
                Math.min(i * windowNanos, ending.duration()));
        found = Optional.of(found.map(gap::after).orElse(gap));
      }
      first = i + 1;
      expected = 0;
    }
    return found;
  }

  private MissingCallEstimate after(MissingCallEstimate earlier) {
    return new MissingCallEstimate(earlier.count + count, earlier.from, to);
  }

  /** Measures the ratio outside the faults or, if they cover the run, wherever there were calls. */
  private static double callsPerOperation(List<Long> calls, double[] load, boolean[] affected) {
    boolean hasNormal = false;
    for (int i = 0; i < load.length; i++) {
      hasNormal |= !affected[i] && load[i] > 0;
    }
    double made = 0;
    double operations = 0;
    for (int i = 0; i < load.length; i++) {
      if (hasNormal ? !affected[i] : calls.get(i) > 0) {
        made += calls.get(i).doubleValue();
        operations += load[i];
      }
    }
    return operations == 0 ? 0 : made / operations;
  }

  /** Interpolates, because the windows of operations need not be those of calls. */
  private static double operationsIn(Availability load, long from, long to) {
    Windows windows = load.windows();
    double operations = 0;
    for (int i = 0; i < load.perWindow().size(); i++) {
      long overlap = Math.min(to, windows.start(i + 1)) - Math.max(from, windows.start(i));
      if (overlap > 0) {
        operations += (double) load.perWindow().get(i).due() * overlap / windows.length();
      }
    }
    return operations;
  }

  String describe() {
    return "about "
        + count
        + " fewer calls than expected were made during faults in "
        + ThresholdResultBuilder.span(from, to);
  }
}
