package dev.faultline.protocols.services.invariants;

import dev.faultline.check.FactAssertion;
import dev.faultline.check.Invariant;
import dev.faultline.check.Verdicts;
import dev.faultline.protocols.services.ServicesFact;
import dev.faultline.protocols.services.plan.ResolvedCallGraph;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.Optional;

/** An eviction leaves as many pods ready as the service's disruption budget requires. */
public record DisruptionBudgetInvariant(ResolvedCallGraph plan) implements Invariant {

  @Override
  public String name() {
    return "services/disruption-budget";
  }

  @Override
  public String reason() {
    return "A drain is voluntary, so it must wait instead of causing an outage.";
  }

  @Override
  public List<Class<? extends Fact>> observes() {
    return List.of(ServicesFact.PodEvicted.class);
  }

  @Override
  public boolean mayBeIdle() {
    return true;
  }

  @Override
  public Optional<FactAssertion> claim(Fact fact, NodeId node) {
    return fact instanceof ServicesFact.PodEvicted eviction
        ? Optional.of(
            new FactAssertion(
                "the budget of " + eviction.service(), eviction.ready() + " pods ready"))
        : Optional.empty();
  }

  @Override
  public void on(Fact fact, NodeId node, Verdicts verdicts) {
    ServicesFact.PodEvicted eviction = (ServicesFact.PodEvicted) fact;
    int required =
        plan.service(eviction.service().name())
            .spec()
            .disruptionBudget()
            .map(budget -> budget.desiredHealthy(eviction.replicas()))
            .orElse(0);
    if (eviction.ready() < required) {
      verdicts.violated(
          List.of(verdicts.sighting()),
          "evicting %s left %d pods ready, and the disruption budget requires %d",
          eviction.pod(),
          eviction.ready(),
          required);
    }
  }
}
