package dev.faultline.protocols.balancer.invariants;

import dev.faultline.check.Invariant;
import dev.faultline.protocols.balancer.Route;
import java.util.ArrayList;
import java.util.List;

/** The invariants of load balancing. */
public final class BalancerInvariants {
  private BalancerInvariants() {}

  /** Returns new instances, for one run, of the invariants that apply to this route. */
  public static List<Invariant> of(Route route) {
    RecentExecutions executions = new RecentExecutions();
    List<Invariant> invariants =
        new ArrayList<>(
            List.of(
                new RequestsConserved(route.hosts()),
                new AtMostOnce(executions),
                new LittlesLaw()));
    if (route.hasCycles()) {
      invariants.add(new WeightsRespected(route));
    }
    if (route.config().health().isPresent()) {
      invariants.add(new HealthRespected());
    }
    route.health().outliers().map(EjectionsCapped::new).ifPresent(invariants::add);
    invariants.add(new FailedMeansNoEffect(executions));
    return invariants;
  }
}
