package dev.faultline.protocols.balancer.invariants;

import dev.faultline.check.FactAssertion;
import dev.faultline.check.RootCauseInvariant;
import dev.faultline.check.Sighting;
import dev.faultline.check.Verdicts;
import dev.faultline.protocols.balancer.BalancerFact.Executed;
import dev.faultline.protocols.balancer.RequestFailed;
import dev.faultline.protocols.balancer.RequestId;
import dev.faultline.trace.Crashed;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Checks that a request is never executed if its client reports it as failed. Requests that were in
 * flight during a crash are exempt, because a restarted node may execute a duplicate. Only recent
 * requests are remembered, which bounds memory.
 */
final class NoEffectOnFailureInvariant extends RootCauseInvariant {
  private final RecentExecutionIndex executions;
  private final @Nullable Sighting[] failures = new Sighting[RecentExecutionIndex.CAPACITY];
  private boolean anyFailed;
  private long lastCrash = Long.MIN_VALUE;

  NoEffectOnFailureInvariant(RecentExecutionIndex executions) {
    super(
        "balancer/failed-means-no-effect",
        "A client resends a request that failed. If the first one was executed, it takes effect twice.",
        List.of(Executed.class, RequestFailed.class, Crashed.class));
    this.executions = executions;
  }

  @Override
  public Optional<FactAssertion> claim(Fact fact, NodeId node) {
    return switch (fact) {
      case Executed it -> Optional.of(new FactAssertion("request " + it.request(), "executed"));
      case RequestFailed it -> Optional.of(new FactAssertion("request " + it.request(), "failed"));
      default -> Optional.empty();
    };
  }

  @Override
  public void on(Fact fact, NodeId node, Verdicts verdicts) {
    if (fact instanceof Executed executed) {
      executions.add(this, executed, verdicts);
      if (anyFailed) {
        check(executed.request(), verdicts);
      }
    } else if (fact instanceof RequestFailed failed) {
      anyFailed = true;
      failures[slot(failed.request())] = verdicts.sighting();
      check(failed.request(), verdicts);
    } else {
      lastCrash = verdicts.sighting().time();
    }
  }

  private void check(RequestId request, Verdicts verdicts) {
    Sighting failure = failures[slot(request)];
    if (failure != null
        && failure.fact() instanceof RequestFailed(RequestId failed, long ageNanos)
        && failed.equals(request)
        // Twice the age allows for a client's clock that runs slow.
        && lastCrash < failure.time() - 2 * ageNanos) {
      executions.of(request).stream()
          .findFirst()
          .ifPresent(execution ->
              verdicts.violated(
                  inOrder(execution, failure),
                  "%s was reported as failed, but %s executed it",
                  request,
                  execution.node()));
    }
  }

  private static int slot(RequestId request) {
    return RecentExecutionIndex.slot(RecentExecutionIndex.key(request));
  }
}
