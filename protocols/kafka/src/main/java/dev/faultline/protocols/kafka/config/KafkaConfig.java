package dev.faultline.protocols.kafka.config;

import dev.faultline.random.Distribution;
import dev.faultline.random.SeededRandom;
import dev.faultline.simulation.RandomizableConfig;
import dev.faultline.simulation.capability.CombinedTiersConfig;
import dev.faultline.values.About;
import dev.faultline.values.Alias;
import dev.faultline.values.NodeId;
import dev.faultline.values.PlainUnit;
import dev.faultline.values.Require;
import dev.faultline.values.Share;
import dev.faultline.values.UnknownKeyHint;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** The settings of a Kafka cluster and of the applications that use it. */
@Alias(value = "replicas", of = "broker.default.replication.factor")
@Alias(value = "minInSync", of = "broker.min.insync.replicas")
@Alias(value = "shards", of = "broker.num.partitions")
@Alias(value = "heartbeat", of = "broker.broker.heartbeat.interval.ms")
@Alias(value = "failureTimeout", of = "broker.broker.session.timeout.ms")
@Alias(value = "maxInflight", of = "producer.max.in.flight.requests.per.connection")
@UnknownKeyHint(
    keys = "clientRetry",
    advice = "set producer.request.timeout.ms or consumer.request.timeout.ms")
@UnknownKeyHint(
    keys = "backoff",
    advice =
        "set producer.retry.backoff.ms and producer.retry.backoff.max.ms, or the same keys under consumer")
public record KafkaConfig(
    @About("The settings of brokers and controllers, or the name of their properties file.")
        BrokerConfig broker,
    @About("The settings of producers, or the name of their properties file.")
        ProducerConfig producer,
    @About("The settings of consumers, or the name of their properties file.")
        ConsumerConfig consumer,
    @About("The topics by name; if there are none, the topic events with the broker's defaults.")
        SortedMap<String, TopicConfig> topics,
    @About("The consumer groups by name; if there are none, all consumers form one group.")
        SortedMap<String, GroupConfig> groups,
    @About("The size of each record.") @PlainUnit("bytes") @Alias("valueSize") int recordBytes,
    @About("How often the operating system syncs dirty pages.") Duration writeback,
    @About("The time that a broker needs to apply a change of leaders.") Distribution leaderChange,
    @About("How long a transactional producer keeps a transaction open.") Duration commitInterval,
    @About("The share of transactions that producers abort on purpose; at most 50%.") Share aborts,
    @About("The brokers of each rack, if racks are not the zones of the network.")
        SortedMap<String, List<NodeId>> racks,
    @About(
            "With process.roles=broker,controller, how many brokers are also controllers; if omitted, system.nodes.controllers, or all if that is 0.")
        Optional<Integer> combinedNodes,
    @About(
            "The time of an append that a slow disk multiplies; on a healthy disk appends take none.")
        Duration appendTime)
    implements RandomizableConfig, CombinedTiersConfig {

  /** From the logs of real brokers; see docs/reference/real-systems.md. */
  private static final Distribution MEASURED_LEADER_CHANGE =
      new Distribution.Lognormal(Duration.ofMillis(11), Duration.ofMillis(51));

  public static final KafkaConfig DEFAULT =
      new KafkaConfig(
          /* broker= */ BrokerConfig.DEFAULT,
          /* producer= */ ProducerConfig.DEFAULT,
          /* consumer= */ ConsumerConfig.DEFAULT,
          /* topics= */ new TreeMap<>(),
          /* groups= */ new TreeMap<>(),
          /* recordBytes= */ 100,
          /* writeback= */ Duration.ofSeconds(30),
          /* leaderChange= */ MEASURED_LEADER_CHANGE,
          /* commitInterval= */ Duration.ofMillis(100),
          /* aborts= */ Share.NONE,
          /* racks= */ new TreeMap<>(),
          /* combinedNodes= */ Optional.empty(),
          /* appendTime= */ Duration.ofNanos(100_000));

  public KafkaConfig {
    Require.between("recordBytes", recordBytes, 1, KafkaConfigLimits.RECORD_BYTES);
    KafkaConfigLimits.interval("writeback", writeback);
    KafkaConfigLimits.medianAtMost(
        "leaderChange", leaderChange, "broker.session.timeout.ms", broker.brokerSessionTimeout());
    KafkaConfigLimits.interval("commitInterval", commitInterval);
    if (aborts.value() > 0.5) {
      throw new IllegalArgumentException("aborts: expected at most 50%, got " + aborts);
    }
    KafkaConfigLimits.names("topics", topics.keySet(), KafkaConfigLimits.TOPICS);
    KafkaConfigLimits.names("groups", groups.keySet(), KafkaConfigLimits.GROUPS);
    combinedNodes.ifPresent(count -> Require.atLeast(1, "combinedNodes", count));
    Require.notNegative("appendTime", appendTime);
    KafkaConfigLimits.atMost("appendTime", appendTime, "its limit", Duration.ofSeconds(1));
    racks = Collections.unmodifiableSortedMap(new TreeMap<>(racks));
    topics = Collections.unmodifiableSortedMap(new TreeMap<>(topics));
    groups = Collections.unmodifiableSortedMap(new TreeMap<>(groups));
  }

  /** Returns whether the clients or any group write in transactions. */
  public boolean usesTransactions() {
    return producer.transactionalId().isPresent()
        || groups.values().stream().anyMatch(GroupConfig::exactlyOnce);
  }

  /** Combined nodes take the place of the separate controllers, if there are enough brokers. */
  @Override
  public Optional<Combined> combineTiers(List<NodeId> nodes) {
    List<NodeId> controllers = ResolvedClusterConfig.CONTROLLERS.among(nodes);
    boolean wouldShrinkQuorum =
        combinedNodes.isEmpty()
            && controllers.size() > ResolvedClusterConfig.BROKERS.among(nodes).size();
    if (!broker.hasCombinedRoles() || controllers.isEmpty() || wouldShrinkQuorum) {
      return Optional.empty();
    }
    return Optional.of(
        new Combined(
            SettingsBuilder.from(this)
                .set("combinedNodes", combinedNodes.orElse(controllers.size()))
                .build(),
            nodes.stream().filter(node -> !controllers.contains(node)).toList()));
  }

  @Override
  public Duration timeScale() {
    return broker.brokerSessionTimeout();
  }

  /** In a drawn cluster, a server can get a hundred polls and heartbeats in one broker session. */
  @Override
  public Duration maxServiceTime() {
    return timeScale().dividedBy(500);
  }

  @Override
  public KafkaConfig draw(List<NodeId> servers, SeededRandom random) {
    return new KafkaConfigGenerator(this, servers, random).draw();
  }
}
