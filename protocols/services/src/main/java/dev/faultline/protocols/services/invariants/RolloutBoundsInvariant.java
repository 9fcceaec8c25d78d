package dev.faultline.protocols.services.invariants;

import dev.faultline.check.FactAssertion;
import dev.faultline.check.Invariant;
import dev.faultline.check.Verdicts;
import dev.faultline.protocols.services.ServicesFact;
import dev.faultline.protocols.services.config.DeploymentStrategy;
import dev.faultline.protocols.services.config.ServiceSpec;
import dev.faultline.protocols.services.plan.ResolvedCallGraph;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.Optional;

/**
 * A rolling update creates no pod beyond its surge, and ends none that it needs to stay available.
 */
public record RolloutBoundsInvariant(ResolvedCallGraph plan) implements Invariant {

  @Override
  public String name() {
    return "services/rollout-bounds";
  }

  @Override
  public String reason() {
    return "The bounds of a rollout keep a bad version from taking the whole service down.";
  }

  @Override
  public List<Class<? extends Fact>> observes() {
    return List.of(ServicesFact.RolloutStepped.class);
  }

  @Override
  public boolean mayBeIdle() {
    return true;
  }

  @Override
  public Optional<FactAssertion> claim(Fact fact, NodeId node) {
    return fact instanceof ServicesFact.RolloutStepped step
        ? Optional.of(
            new FactAssertion(
                "the rollout of " + step.service(),
                step.ready() + " of " + step.pods() + " pods ready"))
        : Optional.empty();
  }

  @Override
  public void on(Fact fact, NodeId node, Verdicts verdicts) {
    ServicesFact.RolloutStepped step = (ServicesFact.RolloutStepped) fact;
    ServiceSpec spec = plan.service(step.service().name()).spec();
    DeploymentStrategy strategy = spec.strategy();
    if (!hasBounds(spec)) {
      return;
    }
    int maxPods = step.replicas() + strategy.maxSurge(step.replicas());
    int minReady = step.replicas() - strategy.maxUnavailable(step.replicas());
    if (step.created() > 0 && step.pods() > maxPods) {
      verdicts.violated(
          List.of(verdicts.sighting()),
          "the rollout of %s has %d pods, and maxSurge allows %d",
          step.service(),
          step.pods(),
          maxPods);
    }
    if (step.terminatedReady() > 0 && step.ready() + step.lostUnseen() < minReady) {
      verdicts.violated(
          List.of(verdicts.sighting()),
          "the rollout of %s left %d pods ready, and maxUnavailable requires %d",
          step.service(),
          step.ready(),
          minReady);
    }
  }

  /**
   * A canary leaves the bounds with a traffic router, and when it is scaled down between two steps.
   */
  private static boolean hasBounds(ServiceSpec spec) {
    return spec.statefulSet().isEmpty()
        && !spec.strategy().routesTraffic()
        && (spec.strategy().canary().isEmpty() || spec.autoscaler().isEmpty());
  }
}
