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
 * Little's law, L = λW, in a form that is exact at any moment: the time integral of the requests in
 * flight equals the latencies of completed requests plus the ages of open ones. One side comes from
 * a gauge, the other from the timestamps of the requests.
 */
final class LittlesLawInvariant implements Invariant {
  @Override
  public String name() {
    return "balancer/littles-law";
  }

  @Override
  public String reason() {
    return "If latencies and requests in flight disagree, one of them is measured wrongly, and"
        + " policies rely on both.";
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
