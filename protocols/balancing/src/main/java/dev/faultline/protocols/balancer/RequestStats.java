package dev.faultline.protocols.balancer;

import dev.faultline.node.Context;
import dev.faultline.protocols.balancer.BalancerFact.CountedRequests;
import dev.faultline.protocols.balancer.BalancerFact.TimedRequests;
import dev.faultline.protocols.balancer.policy.Status;
import dev.faultline.values.NodeId;

/**
 * Counts and times the requests to one node, and reports the totals periodically. A counting bug
 * stays in the totals, so invariants detect it without a report for every request.
 */
final class RequestStats {
  /** Each of the first 64 successes and failures is reported, and then every 64th. */
  private static final int REPORT_EVERY = 64;

  private final Context<?> context;
  private final NodeId at;
  private long sent;
  private long succeeded;
  private long failed;
  private long latencyNanos;
  private boolean reportPending;

  /**
   * The sum of the start times of open requests. It may overflow: the overflow cancels out when
   * their total age is computed.
   */
  private long startTimeSum;

  private int inFlight;
  private long inFlightSince;
  private long inFlightNanos;

  RequestStats(Context<?> context, NodeId at) {
    this.context = context;
    this.at = at;
  }

  void began(long now) {
    sent++;
    startTimeSum += now;
  }

  void ended(Status status, long began, long latency) {
    long count = status == Status.OK ? ++succeeded : ++failed;
    reportPending |= count < REPORT_EVERY || count % REPORT_EVERY == 0;
    startTimeSum -= began;
    latencyNanos += latency;
  }

  /**
   * Records the current number of requests in flight. The caller counts them independently of this
   * class's counters.
   */
  void gauge(int reading, long now) {
    inFlightNanos += inFlight * (now - inFlightSince);
    inFlightSince = now;
    inFlight = reading;
  }

  /** Reports the totals as of the last call of {@link #gauge}, if a report is pending. */
  void reportIfDue() {
    if (reportPending) {
      reportPending = false;
      long ageNanos = (sent - succeeded - failed) * inFlightSince - startTimeSum;
      context.report(new CountedRequests(at, sent, succeeded, failed, inFlight));
      context.report(new TimedRequests(at, inFlightNanos, latencyNanos, ageNanos));
    }
  }
}
