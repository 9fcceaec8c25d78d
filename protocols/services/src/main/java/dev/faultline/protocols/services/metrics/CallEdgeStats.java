package dev.faultline.protocols.services.metrics;

import dev.faultline.history.Latencies;
import dev.faultline.protocols.services.callgraph.CallStats;
import dev.faultline.protocols.services.callgraph.Telemetry;
import dev.faultline.work.Period;
import java.util.Arrays;
import java.util.List;

/** Counts and times the calls on one edge, or the sum of several edges. */
final class CallEdgeStats {

  private final Period period;
  private final Latencies latencies = Latencies.coarse();
  private final long[] callsPerWindow;
  private final long[] failedPerWindow;
  private final long[] attemptsPerWindow;
  private long calls;
  private long attempts;

  CallEdgeStats(Period period) {
    this.period = period;
    int windows = period.windowsBefore(period.until());
    this.callsPerWindow = new long[windows];
    this.failedPerWindow = new long[windows];
    this.attemptsPerWindow = new long[windows];
  }

  /** Counts a call at the time at which it started, as the figures of operations do. */
  void add(Telemetry.CallEnded call, long now) {
    long start = Math.max(0, now - call.latencyNanos());
    if (start >= period.until()) {
      return;
    }
    int window = (int) (start / period.window());
    callsPerWindow[window]++;
    failedPerWindow[window] += call.succeeded() ? 0 : 1;
    // Otherwise calls that fail before sending anything would hide the retries of others.
    int tries = Math.max(1, call.attempts());
    attemptsPerWindow[window] += tries;
    if (period.contains(start)) {
      calls++;
      attempts += tries;
      if (call.succeeded()) {
        latencies.add(call.latencyNanos());
      }
    }
  }

  void addAll(CallEdgeStats other) {
    calls += other.calls;
    attempts += other.attempts;
    latencies.addAll(other.latencies);
    for (int i = 0; i < callsPerWindow.length; i++) {
      callsPerWindow[i] += other.callsPerWindow[i];
      failedPerWindow[i] += other.failedPerWindow[i];
      attemptsPerWindow[i] += other.attemptsPerWindow[i];
    }
  }

  /** Returns the figures of a run that ended at the given time. */
  CallStats stats(long end) {
    int windows = period.windowsBefore(end);
    boolean anySucceeded = latencies.count() > 0;
    return new CallStats(
        calls,
        calls - latencies.count(),
        attempts,
        anySucceeded ? latencies.percentile(50) : 0,
        anySucceeded ? latencies.percentile(99) : 0,
        first(windows, callsPerWindow),
        first(windows, failedPerWindow),
        first(windows, attemptsPerWindow));
  }

  private static List<Long> first(int count, long[] values) {
    return Arrays.stream(values, 0, count).boxed().toList();
  }
}
