package dev.faultline.protocols.balancer.invariants;

import dev.faultline.check.FactAssertion;
import dev.faultline.check.NamedInvariant;
import dev.faultline.check.Verdicts;
import dev.faultline.check.ViolationMessage;
import dev.faultline.protocols.balancer.BalancerFact.CountedRequests;
import dev.faultline.protocols.balancer.BalancerFact.Executed;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import dev.faultline.values.NodeIdMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Checks that sent = succeeded + failed + in flight on each hop and at each server, where the
 * in-flight count comes from the policy or the workers. Also checks that no node counts more
 * successes than servers have executed.
 */
final class RequestConservationInvariant extends NamedInvariant {
  /** The number of executions by each server and for each client. */
  private final NodeIdMap<long[]> executions = new NodeIdMap<>();

  private final Set<NodeId> servers;

  RequestConservationInvariant(List<NodeId> servers) {
    super(
        "balancer/requests-conserved",
        "A balancer that miscounts its requests mistakes an idle server for a busy one, or "
            + "a failing server for a healthy one.",
        List.of(Executed.class, CountedRequests.class));
    this.servers = Set.copyOf(servers);
  }

  @Override
  public Optional<FactAssertion> claim(Fact fact, NodeId node) {
    return fact instanceof CountedRequests counted
        ? Optional.of(
            new FactAssertion(
                "the count of " + node + " for " + counted.at(), counted.inFlight() + " in flight"))
        : Optional.empty();
  }

  @Override
  public void on(Fact fact, NodeId node, Verdicts verdicts) {
    if (fact instanceof Executed executed) {
      executions(node)[0]++;
      executions(executed.request().client())[0]++;
    } else if (fact instanceof CountedRequests counted) {
      checkSum(counted, node, verdicts);
      checkSuccesses(counted, node, verdicts);
    }
  }

  private static void checkSum(CountedRequests counted, NodeId node, Verdicts verdicts) {
    if (counted.sent() != counted.succeeded() + counted.failed() + counted.inFlight()) {
      verdicts.violated(
          List.of(verdicts.sighting()),
          ViolationMessage.of(
              "%s %s; these request counts are inconsistent", node, counted.describe()));
    }
  }

  /** Limits a hop's successes by the executions of its server, or else by those of its client. */
  private void checkSuccesses(CountedRequests counted, NodeId node, Verdicts verdicts) {
    long executed = executions(servers.contains(counted.at()) ? counted.at() : node)[0];
    if (counted.succeeded() > executed) {
      verdicts.violated(
          List.of(verdicts.sighting()),
          ViolationMessage.of(
              "%s %s, but servers had executed at most %d, fewer than it counted as succeeded",
              node, counted.describe(), executed));
    }
  }

  private long[] executions(NodeId node) {
    long[] count = executions.get(node);
    if (count == null) {
      count = new long[1];
      executions.add(node, count);
    }
    return count;
  }
}
