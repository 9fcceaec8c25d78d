package dev.faultline.protocols.balancer.invariants;

import dev.faultline.check.Claim;
import dev.faultline.check.Invariant;
import dev.faultline.check.Verdicts;
import dev.faultline.protocols.balancer.BalancerFact.TimedRequests;
import dev.faultline.trace.Fact;
import dev.faultline.values.Durations;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.Optional;

/**
 * L = λW, in the form that is exact at any moment: the number of requests in flight, integrated
 * over time, is the latencies of those that ended plus the ages of the others. The one side comes
 * from a gauge, the other from the times that each request carries.
 */
final class LittlesLaw implements Invariant {
  @Override
  public String name() {
    return "balancer/littles-law";
  }

  @Override
  public String reason() {
    return "Where latencies and requests in flight disagree one of them is measured wrongly, and"
        + " policies go by both.";
  }

  @Override
  public Optional<Claim> claim(Fact fact, NodeId node) {
    return fact instanceof TimedRequests timed
        ? Optional.of(
            new Claim(
                "the time of " + node + " for " + timed.at(),
                Durations.format(timed.latencyNanos())))
        : Optional.empty();
  }

  @Override
  public List<Class<? extends Fact>> observes() {
    return List.of(TimedRequests.class);
  }

  @Override
  public void on(Fact fact, NodeId node, Verdicts verdicts) {
    if (fact instanceof TimedRequests timed
        && timed.inFlightNanos() != timed.latencyNanos() + timed.ageNanos()) {
      verdicts.violated(
          List.of(verdicts.sighting()),
          "%s %s, but they were in flight for %s",
          node,
          timed.inWords(),
          Durations.format(timed.inFlightNanos()));
    }
  }
}
