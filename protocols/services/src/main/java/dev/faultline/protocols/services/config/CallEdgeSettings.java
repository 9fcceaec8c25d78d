package dev.faultline.protocols.services.config;

import dev.faultline.protocols.balancer.calls.CallSettings;
import dev.faultline.protocols.balancer.calls.CircuitBreaker;
import dev.faultline.protocols.balancer.calls.HedgingPolicy;
import dev.faultline.protocols.balancer.calls.RetryBudget;
import dev.faultline.protocols.balancer.calls.RetryPolicy;
import dev.faultline.protocols.balancer.calls.RetryThrottle;
import dev.faultline.protocols.balancer.policy.PolicyName;
import dev.faultline.values.About;
import dev.faultline.values.Capacity;
import dev.faultline.values.Defaults;
import dev.faultline.values.Require;
import java.time.Duration;
import java.util.Optional;

/** How one service calls another. Pools, budgets and breakers are per calling pod. */
public record CallEdgeSettings(
    @About(
            "How a pod is picked: random, as kube-proxy does, or a policy of balancer that needs no reports from servers.")
        PolicyName policy,
    @About("The timeout of a call, including its wait for a connection and all its attempts.")
        Duration timeout,
    @About("The size of the connection pool. A call holds one connection, or waits for one.")
        Capacity connections,
    @About(
            "Whether idle connections are reused, even to a pod that has left the endpoints. Otherwise every attempt picks a pod.")
        boolean keepAlive,
    @About("The timeout of one attempt; if omitted, an attempt waits as long as its call.")
        Optional<Duration> attemptTimeout,
    @About("The retry policy for failed attempts.") Optional<RetryPolicy> retries,
    @About("Hedging: sends another attempt while one is in flight. An alternative to retries.")
        Optional<HedgingPolicy> hedging,
    @About("A retry budget: limits retries and hedges to a share of the calls.")
        Optional<RetryBudget.Settings> budget,
    @About("Retry throttling as in gRPC: stops retries and hedges while many attempts fail.")
        Optional<RetryThrottle.Settings> throttle,
    @About("A circuit breaker: fails calls immediately while the failure rate is high.")
        Optional<CircuitBreaker.Settings> breaker,
    @About(
            "Whether a request carries its deadline, as in gRPC. The callee then abandons it when that has passed.")
        boolean propagateDeadline,
    @About("The time that is subtracted from the propagated deadline.") Duration deadlineMargin) {

  @Defaults
  public static final CallEdgeSettings DEFAULT =
      new CallEdgeSettings(
          new PolicyName("random"),
          Duration.ofSeconds(15),
          Capacity.UNLIMITED,
          false,
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
          false,
          Duration.ZERO);

  public CallEdgeSettings {
    Require.atLeast(Duration.ofNanos(1), "timeout", timeout);
    Require.atLeast(1, "connections", connections.most());
  }

  /** Returns the settings that the balancer's retry logic reads; throws if they conflict. */
  public CallSettings calls() {
    return new CallSettings(
        attemptTimeout,
        retries,
        hedging,
        budget,
        throttle,
        breaker,
        propagateDeadline,
        deadlineMargin);
  }
}
