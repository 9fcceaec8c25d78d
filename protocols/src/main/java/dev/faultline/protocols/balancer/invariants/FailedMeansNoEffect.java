package dev.faultline.protocols.balancer.invariants;

import dev.faultline.check.CauseInvariant;
import dev.faultline.check.Claim;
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
 * A request that its client reports as failed is never executed. As for {@link AtMostOnce}, the
 * network's copy of an attempt may reach the next incarnation of a node, so requests that were
 * under way during a crash are not judged. Later requests displace earlier ones, so that memory
 * does not grow with a run.
 */
final class FailedMeansNoEffect extends CauseInvariant {
  private static final int REMEMBERED = 1 << 12;

  private final @Nullable Sighting[] executions = new Sighting[REMEMBERED];
  private final @Nullable Sighting[] failures = new Sighting[REMEMBERED];
  private long lastCrash = Long.MIN_VALUE;

  FailedMeansNoEffect() {
    super(
        "balancer/failed-means-no-effect",
        "A client that is told of a failure sends the request again. If it was executed, it has its effect twice.",
        List.of(Executed.class, RequestFailed.class, Crashed.class));
  }

  @Override
  public Optional<Claim> claim(Fact fact, NodeId node) {
    return switch (fact) {
      case Executed it -> Optional.of(new Claim("request " + it.request(), "executed"));
      case RequestFailed it -> Optional.of(new Claim("request " + it.request(), "failed"));
      default -> Optional.empty();
    };
  }

  @Override
  public void on(Fact fact, NodeId node, Verdicts verdicts) {
    switch (fact) {
      case Executed executed -> remember(executions, executed.request(), verdicts);
      case RequestFailed failed -> remember(failures, failed.request(), verdicts);
      default -> lastCrash = verdicts.sighting().time();
    }
  }

  private void remember(@Nullable Sighting[] table, RequestId request, Verdicts verdicts) {
    int place = (int) (request.client().key() + request.number()) & (REMEMBERED - 1);
    table[place] = verdicts.sighting();
    Sighting failure = failures[place];
    Sighting execution = executions[place];
    if (failure != null
        && execution != null
        && failure.fact() instanceof RequestFailed(RequestId failed, long ageNanos)
        && failed.equals(request)
        && ((Executed) execution.fact()).request().equals(request)
        // Twice the age allows for a client's clock that runs slow.
        && lastCrash < failure.time() - 2 * ageNanos) {
      verdicts.violated(
          inOrder(execution, failure),
          "%s was reported as failed, but %s executed it",
          request,
          execution.node());
    }
  }
}
