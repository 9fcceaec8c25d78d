package dev.faultline.protocols.balancer.system;

import dev.faultline.diagnostic.Diagnostic;
import dev.faultline.diagnostic.Diagnostic.Kind;
import dev.faultline.diagnostic.DiagnosticType;
import dev.faultline.protocols.balancer.Route;
import dev.faultline.protocols.balancer.policy.StandardPolicy;
import java.util.List;

/** Names the differences between real balancers that a scenario meets. */
public final class BalancerDiagnostics {
  public static final DiagnosticType WEIGHTED_LEAST_REQUESTS =
      new DiagnosticType(
          "balancer/weighted-least-requests",
          Kind.EXPLANATION,
          "`least-requests` with unequal weights follows Envoy, not nginx or HAProxy.");

  private BalancerDiagnostics() {}

  static List<Diagnostic> of(Route route) {
    boolean weightsDiffer =
        route.hosts().stream().mapToLong(route.config()::weight).distinct().count() > 1;
    return route.policy() == StandardPolicy.LEAST_REQUESTS && weightsDiffer
        ? List.of(
            WEIGHTED_LEAST_REQUESTS
                .of(
                    "with unequal weights, least-requests cycles by weight / (active + 1), as Envoy does; nginx and HAProxy pick the fewest connections per weight, which gives other shares")
                .withSubject("policy"))
        : List.of();
  }
}
