package dev.faultline.protocols.balancer;

import dev.faultline.node.Context;
import dev.faultline.protocols.balancer.BalancerFact.CountedRequests;
import dev.faultline.protocols.balancer.BalancerFact.TimedRequests;
import dev.faultline.protocols.balancer.policy.Status;
import dev.faultline.values.NodeId;

/**
 * Counts and times the requests to one node, and reports the sums now and then. A mistake stays in
 * a sum, so a later report shows it as well as one for each request would.
 */
final class Account {
  /** So many first successes and failures have a report each, and then one in so many has. */
  private static final int REPORT_EVERY = 64;

  private final Context<?> context;
  private final NodeId at;
  private long sent;
  private long succeeded;
  private long failed;
  private long latencyNanos;
  private boolean due;

  /**
   * When those began that have not ended, taken together. An overflow cancels out in their ages.
   */
  private long beginnings;

  private int inFlight;
  private long inFlightSince;
  private long inFlightNanos;

  Account(Context<?> context, NodeId at) {
    this.context = context;
    this.at = at;
  }

  void began(long now) {
    sent++;
    beginnings += now;
  }

  void ended(Status status, long began, long latency) {
    long count = status == Status.OK ? ++succeeded : ++failed;
    due |= count < REPORT_EVERY || count % REPORT_EVERY == 0;
    beginnings -= began;
    latencyNanos += latency;
  }

  /** So many are in flight from now on, says a gauge that does not depend on this account. */
  void gauge(int reading, long now) {
    inFlightNanos += inFlight * (now - inFlightSince);
    inFlightSince = now;
    inFlight = reading;
  }

  /** Reports the sums as of the last reading of the gauge, if it is their turn. */
  void reportIfDue() {
    if (due) {
      due = false;
      long ageNanos = (sent - succeeded - failed) * inFlightSince - beginnings;
      context.report(new CountedRequests(at, sent, succeeded, failed, inFlight));
      context.report(new TimedRequests(at, inFlightNanos, latencyNanos, ageNanos));
    }
  }
}
