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
import dev.faultline.values.KeyedByReference;
import dev.faultline.values.Require;
import dev.faultline.values.UnknownKeyHint;
import java.time.Duration;
import java.util.Optional;

/** How one service calls another. Pools, budgets and breakers are per calling pod. */
@KeyedByReference
@UnknownKeyHint(
    keys = {"grpc", "protocol", "multiplex", "maxConnectionAge", "keepaliveTime"},
    advice = "write http2: true, or http2: { maxConnectionAge: 5m }")
@UnknownKeyHint(
    keys = {"minimumIdle", "minIdle", "eager"},
    advice = "write the connections that the pool keeps open as minConnections: 10")
@UnknownKeyHint(
    keys = {"istio", "sidecar", "retryOn", "perTryTimeout"},
    advice = "write mesh: true, or mesh: { retries: { attempts: 2, retryOn: 5xx } }")
@UnknownKeyHint(
    keys = {"weight", "weights"},
    advice =
        "declare a route, as in config.routes: { api: { weights: { api-v1: 90, api-v2: 10 } } }")
public record CallEdgeSettings(
    @About(
            "How a pod is picked: random, as kube-proxy does, or a policy of balancer that needs no reports from servers.")
        PolicyName policy,
    @About("The timeout of a call, including its wait for a connection and all its attempts.")
        Duration timeout,
    @About("The size of the connection pool. A call holds one connection, or waits for one.")
        Capacity connections,
    @About(
            "How many connections to a database the pool opens at its start and keeps open, as HikariCP's minimumIdle.")
        int minConnections,
    @About(
            "Whether idle connections are reused, even to a pod that has left the endpoints. Otherwise, and through a proxy, every attempt picks a pod.")
        boolean keepAlive,
    @About(
            "Multiplexes the calls on connections that stay on their pods, as gRPC does: on one with the policy random, and otherwise on one to each pod.")
        Optional<Http2Settings> http2,
    @About(
            "Sends the calls through a proxy of a service mesh, which balances and retries each of them.")
        Optional<MeshSettings> mesh,
    @About("Ejects pods whose attempts keep failing.") Optional<OutlierDetection> outlierDetection,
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
          0,
          false,
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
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
    Require.between("minConnections", minConnections, 0, Math.min(connections.most(), 10_000));
    if (outlierDetection.isPresent() && mesh.isEmpty() && (keepAlive || http2.isPresent())) {
      throw new IllegalArgumentException(
          "outlierDetection: needs mesh: true, because the connections of keepAlive and http2 stay on their pods");
    }
  }

  /** Returns the settings that the balancer's retry logic reads; throws if they conflict. */
  public CallSettings calls() {
    return new CallSettings(
        /* connectTimeout= */ Optional.empty(),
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
