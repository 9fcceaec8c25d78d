package dev.faultline.protocols.balancer.system;

import dev.faultline.check.FactCoverageGoal;
import dev.faultline.check.Sometimes;
import dev.faultline.protocols.balancer.BalancerConfig;
import dev.faultline.protocols.balancer.BalancerFact;
import dev.faultline.protocols.balancer.BalancerFact.CountedRequests;
import dev.faultline.protocols.balancer.BalancerFact.Executed;
import dev.faultline.protocols.balancer.calls.CallSettings;
import dev.faultline.protocols.balancer.calls.CircuitBreaker;
import dev.faultline.protocols.balancer.health.HealthFact;
import dev.faultline.protocols.balancer.health.HealthSettings;
import java.util.ArrayList;
import java.util.List;

/** The events that a campaign should reach at least once, depending on the configuration. */
final class BalancerCoverageGoals {
  private BalancerCoverageGoals() {}

  static List<Sometimes> of(BalancerConfig config) {
    List<Sometimes> goals = new ArrayList<>();
    goals.add(new FactCoverageGoal<>("balancer/executed", true, Executed.class, executed -> true));
    goals.add(
        new FactCoverageGoal<>(
            "balancer/failed", false, CountedRequests.class, counted -> counted.failed() > 0));
    addCallGoals(List.of(config.clientCalls(), config.balancerCalls()), goals);
    config.health().ifPresent(health -> addHealthGoals(health, goals));
    return goals;
  }

  private static void addCallGoals(List<CallSettings> hops, List<Sometimes> goals) {
    if (hops.stream().anyMatch(hop -> hop.retries().isPresent() || hop.hedging().isPresent())) {
      goals.add(new FactCoverageGoal<>("balancer/repeated", BalancerFact.Repeated.class));
    }
    if (hops.stream().anyMatch(hop -> hop.breaker().isPresent())) {
      goals.add(
          new FactCoverageGoal<>(
              "balancer/breaker-opened",
              false,
              CircuitBreaker.BreakerChanged.class,
              changed -> changed.state() == CircuitBreaker.State.OPEN));
    }
  }

  private static void addHealthGoals(HealthSettings health, List<Sometimes> goals) {
    if (health.check().isPresent()) {
      goals.add(
          new FactCoverageGoal<>("balancer/found-unhealthy", HealthFact.FoundUnhealthy.class));
      goals.add(new FactCoverageGoal<>("balancer/found-healthy", HealthFact.FoundHealthy.class));
      goals.add(new FactCoverageGoal<>("balancer/panicked", HealthFact.Panic.class));
    }
    if (health.outliers().isPresent() || health.passive().isPresent()) {
      goals.add(new FactCoverageGoal<>("balancer/ejected", HealthFact.Ejected.class));
      goals.add(new FactCoverageGoal<>("balancer/readmitted", HealthFact.Readmitted.class));
    }
    if (health.drain().isPresent()) {
      goals.add(new FactCoverageGoal<>("balancer/drained", HealthFact.FoundDraining.class));
    }
  }
}
