package dev.faultline.protocols.services.callgraph;

import java.util.List;

/**
 * The calls on an edge or into a service, as their callers saw them after retries. The totals count
 * the calls that started in the measurement period; the series start at time 0.
 *
 * @param attempts the requests that were sent for these calls; a call that sent none counts as one
 * @param p50 the median latency of the successful calls in nanoseconds, within 1 %; 0 if none
 * @param p99 their 99th percentile
 */
public record CallStats(
    long calls,
    long failed,
    long attempts,
    long p50,
    long p99,
    List<Long> callsPerWindow,
    List<Long> failedPerWindow,
    List<Long> attemptsPerWindow) {

  public CallStats {
    callsPerWindow = List.copyOf(callsPerWindow);
    failedPerWindow = List.copyOf(failedPerWindow);
    attemptsPerWindow = List.copyOf(attemptsPerWindow);
  }

  public long succeeded() {
    return calls - failed;
  }
}
