package dev.faultline.protocols.balancer.system;

import dev.faultline.check.Sign;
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

/** What a campaign should see happen under a configuration. */
final class BalancerSigns {
  private BalancerSigns() {}

  static List<Sometimes> of(BalancerConfig config) {
    List<Sometimes> signs = new ArrayList<>();
    signs.add(new Sign<>("balancer/executed", true, Executed.class, executed -> true));
    signs.add(
        new Sign<>(
            "balancer/failed", false, CountedRequests.class, counted -> counted.failed() > 0));
    addOfCalls(List.of(config.clientCalls(), config.balancerCalls()), signs);
    config.health().ifPresent(health -> addOfHealth(health, signs));
    return signs;
  }

  private static void addOfCalls(List<CallSettings> hops, List<Sometimes> signs) {
    if (hops.stream().anyMatch(hop -> hop.retries().isPresent() || hop.hedging().isPresent())) {
      signs.add(new Sign<>("balancer/repeated", BalancerFact.Repeated.class));
    }
    if (hops.stream().anyMatch(hop -> hop.breaker().isPresent())) {
      signs.add(
          new Sign<>(
              "balancer/breaker-opened",
              false,
              CircuitBreaker.BreakerChanged.class,
              changed -> changed.state() == CircuitBreaker.State.OPEN));
    }
  }

  private static void addOfHealth(HealthSettings health, List<Sometimes> signs) {
    if (health.check().isPresent()) {
      signs.add(new Sign<>("balancer/found-unhealthy", HealthFact.FoundUnhealthy.class));
      signs.add(new Sign<>("balancer/found-healthy", HealthFact.FoundHealthy.class));
      signs.add(new Sign<>("balancer/panicked", HealthFact.Panic.class));
    }
    if (health.outliers().isPresent() || health.passive().isPresent()) {
      signs.add(new Sign<>("balancer/ejected", HealthFact.Ejected.class));
      signs.add(new Sign<>("balancer/readmitted", HealthFact.Readmitted.class));
    }
    if (health.drain().isPresent()) {
      signs.add(new Sign<>("balancer/drained", HealthFact.FoundDraining.class));
    }
  }
}
