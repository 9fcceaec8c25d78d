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
    RecentExecutionIndex executions = new RecentExecutionIndex();
    List<Invariant> invariants =
        new ArrayList<>(
            List.of(
                new RequestConservationInvariant(route.hosts()),
                new AtMostOnceInvariant(executions),
                new LittlesLawInvariant()));
    if (route.hasCycles()) {
      invariants.add(new RoundRobinWeightInvariant(route));
    }
    if (route.config().health().isPresent()) {
      invariants.add(new HealthyHostPickInvariant());
    }
    route.health().outliers().map(MaxEjectionInvariant::new).ifPresent(invariants::add);
    invariants.add(new NoEffectOnFailureInvariant(executions));
    return invariants;
  }
}
