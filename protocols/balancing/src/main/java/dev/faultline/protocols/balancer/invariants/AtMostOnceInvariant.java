package dev.faultline.protocols.balancer.invariants;

import dev.faultline.check.FactAssertion;
import dev.faultline.check.NamedInvariant;
import dev.faultline.check.Sighting;
import dev.faultline.check.Verdicts;
import dev.faultline.protocols.balancer.BalancerFact.Executed;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.Optional;

/**
 * Checks that no attempt is executed twice. A network duplicate that reaches a restarted server or
 * balancer is exempt, because that node cannot know of the first copy.
 */
final class AtMostOnceInvariant extends NamedInvariant {
  private final RecentExecutionIndex executions;

  AtMostOnceInvariant(RecentExecutionIndex executions) {
    super(
        "balancer/at-most-once",
        "A request that is executed twice takes effect twice, although its client sent it once.",
        List.of(Executed.class));
    this.executions = executions;
  }

  @Override
  public Optional<FactAssertion> claim(Fact fact, NodeId node) {
    return fact instanceof Executed executed
        ? Optional.of(new FactAssertion("request " + executed.request(), "executed by " + node))
        : Optional.empty();
  }

  @Override
  public void on(Fact fact, NodeId node, Verdicts verdicts) {
    Executed executed = (Executed) fact;
    executions.add(this, executed, verdicts);
    List<Sighting> earlier = executions.before(executed);
    if (!earlier.isEmpty()) {
      earlier.stream()
          .filter(before -> isRepeated(before, executed, node))
          .findFirst()
          .ifPresent(before ->
              verdicts.violated(
                  List.of(before, verdicts.sighting()),
                  "%s was executed by %s and again by %s",
                  executed.request(),
                  before.node(),
                  node));
    }
  }

  private static boolean isRepeated(Sighting before, Executed second, NodeId node) {
    Executed first = (Executed) before.fact();
    boolean serverRestarted =
        before.node().equals(node) && first.serverSession() != second.serverSession();
    return first.senderSession() == second.senderSession() && !serverRestarted;
  }
}
