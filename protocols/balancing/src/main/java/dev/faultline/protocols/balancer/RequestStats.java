package dev.faultline.protocols.balancer;

import dev.faultline.node.Context;
import dev.faultline.protocols.balancer.BalancerFact.CountedRequests;
import dev.faultline.protocols.balancer.BalancerFact.TimedRequests;
import dev.faultline.protocols.balancer.policy.Status;
import dev.faultline.values.NodeId;

/**
 * Counts and times the requests to one node, and reports the totals periodically. That is enough
 * for the invariants, because a miscounted request stays visible in all later totals.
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

  /** The sum of the open requests' start times. An overflow cancels out in their total age. */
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

  /** Records the number of requests in flight, which the caller must count independently. */
  void gauge(int reading, long now) {
    inFlightNanos += inFlight * (now - inFlightSince);
    inFlightSince = now;
    inFlight = reading;
  }

  /** Reports the totals as of the last call of {@link #gauge}, if a report is pending. */
  void reportIfPending() {
    if (reportPending) {
      reportPending = false;
      long ageNanos = (sent - succeeded - failed) * inFlightSince - startTimeSum;
      context.report(new CountedRequests(at, sent, succeeded, failed, inFlight));
      context.report(new TimedRequests(at, inFlightNanos, latencyNanos, ageNanos));
    }
  }
}
