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
import dev.faultline.values.NodeId;
import dev.faultline.values.Require;
import dev.faultline.values.Share;
import dev.faultline.work.QueuePolicy;
import java.time.Duration;
import java.util.Collections;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** How servers work, and how one of them is picked. Settings of other policies get a warning. */
public record BalancerConfig(
    @About(
            "Who gets a request: random, round-robin, weighted-random, weighted-round-robin,"
                + " least-requests, p2c, random-two, join-idle-queue, least-loaded, peak-ewma,"
                + " ring, maglev, rendezvous, bounded-loads, modulo, sticky, or a policy of the"
                + " class path.")
        PolicyName policy,
    @About(
            "The weights of servers, 0 to 1000000; 1 for those left out. A server of weight 0 gets"
                + " nothing under any policy.")
        SortedMap<NodeId, Integer> weights,
    @About("How many servers p2c draws and compares, 1 to 10000.") int choices,
    @About(
            "Where weights differ, least-requests goes by weight / (active requests + 1)^bias; 0 to"
                + " 10.")
        double activeRequestBias,
    @About("The time in which peak-ewma lets a latency fade to 37%; above 0, at most 24h.")
        Duration decay,
    @About("The least latency that peak-ewma counts a failure as; at most 24h.")
        Duration failurePenalty,
    @About(
            "How often servers report to least-loaded, and repeat to join-idle-queue that they are"
                + " idle; at most 24h. With 0s no server reports.")
        Duration reportPeriod,
    @About("How old a load report is when it is sent; at most 24h.") Duration reportDelay,
    @About(
            "What servers report as their load: the requests that they hold for each worker, or the"
                + " utilisation of their workers since the last report.")
        Metric reportMetric,
    @About("How many servers least-loaded draws and compares, 1 to 10000; unlimited for all.")
        Capacity reportChoices,
    @About("How many requests a server works on at once, 1 to 1000000.") int workers,
    @About("How many more may wait there.") Capacity queue,
    @About("Which request a free worker takes, and which one a full queue sheds.")
        QueuePolicy queuePolicy,
    @About("How fast servers work, 0.001 to 1000; 1 for those left out.")
        SortedMap<NodeId, Double> speeds,
    @About("How long a server takes to reach its speed after each start; at most 24h.")
        Duration coldStart,
    @About("The share of its speed with which a cold start begins; above 0%.") Share coldSpeed,
    @About("The share of requests that servers answer with an error; 0% for those left out.")
        SortedMap<NodeId, Share> errors,
    @About("How long a worker takes for an error; at most 24h.") Duration errorTime,
    @About(
            "How soon after the faults goodput has to be back; above 0, at most 24h. Left out,"
                + " servers get the time that they need to work off their queues.")
        Optional<Duration> recoverWithin,
    @About("The settings of the policies that go by keys.") Optional<HashSettings> hashing,
    @About("Health checks, outlier ejection and slow start; none when left out.")
        Optional<HealthSettings> health,
    @About("Priority levels, localities and subsets; all servers are alike when left out.")
        Optional<RoutingSettings> routing,
    @About(
            "How clients call: retries, hedging, what restrains them, and deadlines. Left out, once.")
        Optional<CallSettings> clients,
    @About("The same for the calls of balancers to servers.") Optional<CallSettings> balancers,
    @About("Servers reject requests of low priority before their queue is full.")
        Optional<Shedding> shedding,
    @About(
            "Servers remember keys, and take longer for others. A request without a key has its client as one.")
        Optional<Cache.Settings> cache,
    @About("The sizes of requests and answers; left out, a bandwidth does not hold them up.")
        Optional<Sizes> bytes,
    @About("The share of health probes that servers answer with an error; 0% for those left out.")
        SortedMap<NodeId, Share> probeErrors,
    @About(
            "Work that is drawn anew for each attempt and added to the request's own, which is the same in all its attempts; none when left out.")
        Optional<Distribution> attemptWork)
    implements PolicySettings {
  private static final int MOST = 1_000_000;
  private static final int MOST_CHOICES = 10_000;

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
          /* bytes= */ Optional.empty());

  /** What a server reports as its load. */
  public enum Metric {
    REQUESTS,
    UTILISATION
  }

  public BalancerConfig {
    weights = Collections.unmodifiableSortedMap(new TreeMap<>(weights));
    speeds = Collections.unmodifiableSortedMap(new TreeMap<>(speeds));
    errors = Collections.unmodifiableSortedMap(new TreeMap<>(errors));
    probeErrors = Collections.unmodifiableSortedMap(new TreeMap<>(probeErrors));
    weights.forEach((server, weight) -> Require.between("weights." + server, weight, 0, MOST));
    speeds.forEach((server, speed) -> Require.between("speeds." + server, speed, 0.001, 1000));
    Require.between("choices", choices, 1, MOST_CHOICES);
    Require.between("activeRequestBias", activeRequestBias, 0, 10);
    Require.between("workers", workers, 1, MOST);
    if (!reportChoices.isUnlimited()) {
      Require.between("reportChoices", reportChoices.most(), 1, MOST_CHOICES);
    }
    if (coldSpeed.value() == 0) {
      throw new IllegalArgumentException("coldSpeed is above 0%, got 0%");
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

  /** Without errors of probes and work for each attempt. */
  public BalancerConfig(
      PolicyName policy,
      SortedMap<NodeId, Integer> weights,
      int choices,
      double activeRequestBias,
      Duration decay,
      Duration failurePenalty,
      Duration reportPeriod,
      Duration reportDelay,
      Metric reportMetric,
      Capacity reportChoices,
      int workers,
      Capacity queue,
      QueuePolicy queuePolicy,
      SortedMap<NodeId, Double> speeds,
      Duration coldStart,
      Share coldSpeed,
      SortedMap<NodeId, Share> errors,
      Duration errorTime,
      Optional<Duration> recoverWithin,
      Optional<HashSettings> hashing,
      Optional<HealthSettings> health,
      Optional<RoutingSettings> routing,
      Optional<CallSettings> clients,
      Optional<CallSettings> balancers,
      Optional<Shedding> shedding,
      Optional<Cache.Settings> cache,
      Optional<Sizes> bytes) {
    this(
        policy,
        weights,
        choices,
        activeRequestBias,
        decay,
        failurePenalty,
        reportPeriod,
        reportDelay,
        reportMetric,
        reportChoices,
        workers,
        queue,
        queuePolicy,
        speeds,
        coldStart,
        coldSpeed,
        errors,
        errorTime,
        recoverWithin,
        hashing,
        health,
        routing,
        clients,
        balancers,
        shedding,
        cache,
        bytes,
        new TreeMap<>(),
        Optional.empty());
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
