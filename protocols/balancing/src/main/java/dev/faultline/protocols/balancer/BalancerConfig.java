package dev.faultline.protocols.balancer;

import dev.faultline.protocols.balancer.calls.CallSettings;
import dev.faultline.protocols.balancer.health.HealthSettings;
import dev.faultline.protocols.balancer.health.RoutingSettings;
import dev.faultline.protocols.balancer.policy.HashSettings;
import dev.faultline.protocols.balancer.policy.PolicyName;
import dev.faultline.protocols.balancer.policy.PolicySettings;
import dev.faultline.protocols.balancer.policy.StandardPolicy;
import dev.faultline.random.Distribution;
import dev.faultline.values.About;
import dev.faultline.values.Capacity;
import dev.faultline.values.DefinesWork;
import dev.faultline.values.NodeId;
import dev.faultline.values.Require;
import dev.faultline.values.Share;
import dev.faultline.values.UnknownKeyHint;
import dev.faultline.work.QueuePolicy;
import java.time.Duration;
import java.util.Collections;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** The settings of the load balancing protocol. Those that have no effect cause a warning. */
@UnknownKeyHint(keys = "heartbeat", advice = "set health.check.interval, the time between probes")
@UnknownKeyHint(
    keys = "failureTimeout",
    advice = "set health.check.timeout and health.check.unhealthyThreshold")
@UnknownKeyHint(keys = "valueSize", advice = "set bytes.request and bytes.answer")
@UnknownKeyHint(keys = "clientRetry", advice = "set clients.attemptTimeout and clients.retries")
@UnknownKeyHint(
    keys = {"connectTimeout", "connect_timeout", "proxy_connect_timeout"},
    advice = "set balancers.connectTimeout or clients.connectTimeout")
public record BalancerConfig(
    @About(
            "The load balancing policy: random, round-robin, weighted-random, "
                + "weighted-round-robin, least-requests, p2c, random-two, join-idle-queue, "
                + "least-loaded, peak-ewma, ring, maglev, rendezvous, bounded-loads, modulo, sticky, "
                + "or a custom policy on the class path.")
        PolicyName policy,
    @About(
            "The weight of each server, 0 to 1000000; 1 if omitted. A server of weight 0 gets "
                + "no requests under any policy.")
        SortedMap<NodeId, Integer> weights,
    @About("How many servers p2c samples and compares, 1 to 10000.") int choices,
    @About(
            "With unequal weights, least-requests uses weight / (active requests + 1)^bias as the effective weight; 0 to 10.")
        double activeRequestBias,
    @About(
            "The decay time of peak-ewma, after which a latency sample has 37% of its weight; above 0, at most 24h.")
        Duration decay,
    @About("The minimum latency that peak-ewma records for a failure; at most 24h.")
        Duration failurePenalty,
    @About(
            "How often servers send load reports for least-loaded, or repeat idle notices for "
                + "join-idle-queue; at most 24h. 0s disables both.")
        Duration reportPeriod,
    @About("How old a load report is when it is sent; at most 24h.") Duration reportDelay,
    @About(
            "The metric of load reports: active and queued requests per worker, or worker "
                + "utilisation since the last report.")
        Metric reportMetric,
    @About("How many servers least-loaded samples and compares, 1 to 10000; unlimited for all.")
        Capacity reportChoices,
    @About("How many requests a server processes concurrently, 1 to 1000000.") int workers,
    @About("How many requests may wait in a server's queue.") Capacity queue,
    @About(
            "The queue discipline: the order in which requests are served, and which one a full queue drops.")
        QueuePolicy queuePolicy,
    @About("The relative speed of each server, 0.001 to 1000; 1 if omitted.")
        SortedMap<NodeId, Double> speeds,
    @About("How long a server takes to reach full speed after each start; at most 24h.")
        Duration coldStart,
    @About("The share of full speed at the beginning of a cold start; above 0%.") Share coldSpeed,
    @About("The error rate of each server; 0% if omitted.") SortedMap<NodeId, Share> errors,
    @About("How long a worker takes to return an error; at most 24h.") Duration errorTime,
    @About(
            "How soon after the faults goodput must recover; above 0, at most 24h. If omitted, "
                + "servers get the time that they need to drain their queues.")
        Optional<Duration> recoverWithin,
    @About("The settings of the hash-based and sticky policies.") Optional<HashSettings> hashing,
    @About("Health checks, outlier ejection and slow start; disabled if omitted.")
        Optional<HealthSettings> health,
    @About("Priority levels, locality-aware routing and subsetting; disabled if omitted.")
        Optional<RoutingSettings> routing,
    @About(
            "The retry, hedging and deadline settings for calls from clients. If omitted, each request is sent once.")
        Optional<CallSettings> clients,
    @About("The retry, hedging and deadline settings for calls from balancers to servers.")
        Optional<CallSettings> balancers,
    @About("Load shedding: servers reject low-priority requests before their queue is full.")
        Optional<Shedding> shedding,
    @About(
            "An LRU cache on each server; a miss takes longer. A request without a key uses its client's name as the key.")
        Optional<Cache.Settings> cache,
    @About("The sizes of requests and responses; if omitted, bandwidth limits do not delay them.")
        Optional<Sizes> bytes,
    @About("The share of health probes that each server fails; 0% if omitted.")
        SortedMap<NodeId, Share> probeErrors,
    @DefinesWork
        @About(
            "Extra work that is drawn for each attempt. It adds to the request's own work, which is the same in all attempts; none if omitted.")
        Optional<Distribution> attemptWork)
    implements PolicySettings {
  private static final int MAX_COUNT = 1_000_000;
  private static final int MAX_CHOICES = 10_000;

  public static final BalancerConfig DEFAULT =
      new BalancerConfig(
          new PolicyName(StandardPolicy.ROUND_ROBIN.word()),
          /* weights= */ new TreeMap<>(),
          /* choices= */ 2,
          /* activeRequestBias= */ 1,
          /* decay= */ Duration.ofSeconds(10),
          /* failurePenalty= */ Duration.ZERO,
          /* reportPeriod= */ Duration.ofSeconds(1),
          /* reportDelay= */ Duration.ZERO,
          Metric.REQUESTS,
          /* reportChoices= */ Capacity.UNLIMITED,
          /* workers= */ 1,
          /* queue= */ Capacity.UNLIMITED,
          QueuePolicy.REJECT,
          /* speeds= */ new TreeMap<>(),
          /* coldStart= */ Duration.ZERO,
          /* coldSpeed= */ new Share(0.1),
          /* errors= */ new TreeMap<>(),
          /* errorTime= */ Duration.ofMillis(1),
          /* recoverWithin= */ Optional.empty(),
          /* hashing= */ Optional.empty(),
          /* health= */ Optional.empty(),
          /* routing= */ Optional.empty(),
          /* clients= */ Optional.empty(),
          /* balancers= */ Optional.empty(),
          /* shedding= */ Optional.empty(),
          /* cache= */ Optional.empty(),
          /* bytes= */ Optional.empty(),
          new TreeMap<>(),
          Optional.empty());

  /** The metric that a server reports as its load. */
  public enum Metric {
    REQUESTS,
    UTILISATION
  }

  public BalancerConfig {
    weights = Collections.unmodifiableSortedMap(new TreeMap<>(weights));
    speeds = Collections.unmodifiableSortedMap(new TreeMap<>(speeds));
    errors = Collections.unmodifiableSortedMap(new TreeMap<>(errors));
    probeErrors = Collections.unmodifiableSortedMap(new TreeMap<>(probeErrors));
    weights.forEach((server, weight) -> Require.between("weights." + server, weight, 0, MAX_COUNT));
    speeds.forEach((server, speed) -> Require.between("speeds." + server, speed, 0.001, 1000));
    Require.between("choices", choices, 1, MAX_CHOICES);
    Require.between("activeRequestBias", activeRequestBias, 0, 10);
    Require.between("workers", workers, 1, MAX_COUNT);
    if (!reportChoices.isUnlimited()) {
      Require.between("reportChoices", reportChoices.most(), 1, MAX_CHOICES);
    }
    if (coldSpeed.value() == 0) {
      throw new IllegalArgumentException("coldSpeed must be above 0%, got 0%");
    }
    Require.positive("decay", decay);
    Require.withinADay("decay", decay);
    Require.withinADay("failurePenalty", failurePenalty);
    Require.withinADay("reportPeriod", reportPeriod);
    Require.withinADay("reportDelay", reportDelay);
    Require.withinADay("coldStart", coldStart);
    Require.withinADay("errorTime", errorTime);
    if (recoverWithin.isPresent()) {
      Require.positive("recoverWithin", recoverWithin.get());
      Require.withinADay("recoverWithin", recoverWithin.get());
    }
  }

  public CallSettings clientCalls() {
    return clients.orElse(CallSettings.ONCE);
  }

  public CallSettings balancerCalls() {
    return balancers.orElse(CallSettings.ONCE);
  }

  public int weight(NodeId server) {
    return weights.getOrDefault(server, 1);
  }
}
