package dev.faultline.protocols.balancer.invariants;

import dev.faultline.check.Claim;
import dev.faultline.check.Invariant;
import dev.faultline.check.Sighting;
import dev.faultline.check.Verdicts;
import dev.faultline.protocols.balancer.BalancerFact.Executed;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.Optional;

/**
 * No attempt of a request is executed twice. The exception is a network duplicate that reaches the
 * next incarnation of a balancer or server, which cannot know of the first copy.
 */
final class AtMostOnceInvariant implements Invariant {
  private final RecentExecutionIndex executions;

  AtMostOnceInvariant(RecentExecutionIndex executions) {
    this.executions = executions;
  }

  @Override
  public String name() {
    return "balancer/at-most-once";
  }

  @Override
  public String reason() {
    return "A request that is executed twice takes effect twice, although its client sent it once.";
  }

  @Override
  public Optional<Claim> claim(Fact fact, NodeId node) {
    return fact instanceof Executed executed
        ? Optional.of(new Claim("request " + executed.request(), "executed by " + node))
        : Optional.empty();
  }

  @Override
  public List<Class<? extends Fact>> observes() {
    return List.of(Executed.class);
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
