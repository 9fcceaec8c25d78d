package dev.faultline.protocols.balancer.invariants;

import dev.faultline.check.FactAssertion;
import dev.faultline.check.NamedInvariant;
import dev.faultline.check.Verdicts;
import dev.faultline.check.ViolationMessage;
import dev.faultline.protocols.balancer.BalancerFact.TimedRequests;
import dev.faultline.trace.Fact;
import dev.faultline.values.Durations;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.Optional;

/**
 * Checks Little's law, L = λW, in its exact form: the number of requests in flight, integrated over
 * time, equals the latencies of completed requests plus the ages of open ones. The left side comes
 * from a gauge and the right side from timestamps.
 */
final class LittlesLawInvariant extends NamedInvariant {
  LittlesLawInvariant() {
    super(
        "balancer/littles-law",
        "If latencies and requests in flight disagree, one of them is measured wrongly, and"
            + " policies rely on both.",
        List.of(TimedRequests.class));
  }

  @Override
  public Optional<FactAssertion> claim(Fact fact, NodeId node) {
    return fact instanceof TimedRequests timed
        ? Optional.of(
            new FactAssertion(
                "the time of " + node + " for " + timed.at(),
                Durations.format(timed.latencyNanos())))
        : Optional.empty();
  }

  @Override
  public void on(Fact fact, NodeId node, Verdicts verdicts) {
    if (fact instanceof TimedRequests timed
        && timed.inFlightNanos() != timed.latencyNanos() + timed.ageNanos()) {
      verdicts.violated(
          List.of(verdicts.sighting()),
          ViolationMessage.of(
              "%s %s, but their time in flight adds up to %s; by Little's law the two must be equal",
              node, timed.describe(), Durations.format(timed.inFlightNanos())));
    }
  }
}
