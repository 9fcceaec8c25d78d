package dev.faultline.protocols.balancer.invariants;

import dev.faultline.check.Invariant;
import dev.faultline.protocols.balancer.Route;
import java.util.ArrayList;
import java.util.List;

/** The rules of load balancing. */
public final class BalancerInvariants {
  private BalancerInvariants() {}

  /** Those that apply where requests take this route to the servers, for one run. */
  public static List<Invariant> of(Route route) {
    RecentExecutions executions = new RecentExecutions();
    List<Invariant> rules =
        new ArrayList<>(
            List.of(
                new RequestsConserved(route.hosts()),
                new AtMostOnce(executions),
                new LittlesLaw()));
    if (route.hasCycles()) {
      rules.add(new WeightsRespected(route));
    }
    if (route.config().health().isPresent()) {
      rules.add(new HealthRespected());
    }
    route.health().outliers().map(EjectionsCapped::new).ifPresent(rules::add);
    rules.add(new FailedMeansNoEffect(executions));
    return rules;
  }
}
