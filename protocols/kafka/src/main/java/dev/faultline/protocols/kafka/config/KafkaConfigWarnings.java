package dev.faultline.protocols.kafka.config;

import static dev.faultline.simulation.ConfigProblem.warningIf;

import dev.faultline.simulation.ConfigProblem;
import dev.faultline.simulation.InactiveSetting;
import dev.faultline.simulation.RunSettings;
import dev.faultline.values.NodeId;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Finds settings that are valid, but have no effect or not the intended one. */
public final class KafkaConfigWarnings {
  private KafkaConfigWarnings() {}

  public static List<InactiveSetting> inactiveSettings(KafkaConfig config, RunSettings run) {
    List<ResolvedConsumerGroup> groups = ResolvedClusterConfig.of(config, run.nodes()).groups();
    return Stream.of(
            InactiveSetting.unless(
                config.broker().hasCombinedRoles(),
                "broker.process.roles: broker,controller",
                "combinedNodes"),
            InactiveSetting.unless(
                config.producer().transactionalId().isPresent(),
                "producer.transactional.id",
                "commitInterval",
                "aborts"),
            InactiveSetting.unless(
                config.usesTransactions(),
                "producer.transactional.id or a group with exactlyOnce",
                "producer.transaction.timeout.ms",
                "broker.transaction.version",
                "broker.transaction.max.timeout.ms",
                "broker.transaction.abort.timed.out.transaction.cleanup.interval.ms"),
            InactiveSetting.unless(
                config.usesTransactions() || hasStockTransactionLog(config.broker()),
                "producer.transactional.id or a group with exactlyOnce",
                "broker.transaction.state.log.replication.factor",
                "broker.transaction.state.log.min.isr"),
            InactiveSetting.unless(
                config.broker().autoLeaderRebalanceEnable(),
                "auto.leader.rebalance.enable: true",
                "broker.leader.imbalance.check.interval.seconds"),
            InactiveSetting.unless(
                !groups.isEmpty(),
                "at least one consumer in system.nodes",
                "consumer",
                "broker.offsets.commit.timeout.ms",
                "broker.offsets.topic.replication.factor"),
            InactiveSetting.unless(
                config.groups().isEmpty()
                    || groups.stream()
                        .anyMatch(
                            group -> config.consumer().groupId().equals(Optional.of(group.name()))),
                "a group of that name, or a scenario without groups",
                "consumer.group.id"),
            InactiveSetting.unless(
                groups.isEmpty() || any(groups, ConsumerConfig::enableAutoCommit),
                "enable.auto.commit: true",
                "consumer.auto.commit.interval.ms"),
            InactiveSetting.unless(
                any(groups, consumer -> consumer.groupProtocol() == GroupProtocol.CLASSIC),
                "a group with group.protocol: classic",
                "broker.group.initial.rebalance.delay.ms"),
            InactiveSetting.unless(
                any(groups, consumer -> consumer.groupProtocol() == GroupProtocol.CONSUMER),
                "a group with group.protocol: consumer",
                "broker.group.consumer.assignment.interval.ms",
                "broker.group.consumer.heartbeat.interval.ms",
                "broker.group.consumer.session.timeout.ms"))
        .flatMap(Function.identity())
        .toList();
  }

  /** Nearly every file for one broker or for three has these values, whatever its clients do. */
  private static boolean hasStockTransactionLog(BrokerConfig broker) {
    int replicas = broker.transactionStateLogReplicationFactor();
    int minIsr = broker.transactionStateLogMinIsr();
    return (replicas == 1 && minIsr == 1) || (replicas == 3 && minIsr == 2);
  }

  public static List<ConfigProblem> misfits(ResolvedClusterConfig plan, RunSettings run) {
    KafkaConfig config = plan.config();
    return Stream.of(
            plan.topics().stream().flatMap(topic -> cappedMinimum(config, topic)).distinct(),
            plan.groups().stream().flatMap(group -> fetchTimeout(group.consumer())).distinct(),
            timeouts(config),
            racks(config, run),
            plan.groups().stream().flatMap(KafkaConfigWarnings::ackMode),
            recordSize(plan),
            combinedRoles(plan),
            setupTimeouts(plan),
            warningIf(
                plan.groups().stream()
                    .anyMatch(group ->
                        group.topic().replicationFactor()
                            > config.broker().offsetsTopicReplicationFactor()),
                "broker.offsets.topic.replication.factor",
                "it is below that of a consumed topic, so a group can lose its coordinator and its offsets in a failure that the topic survives"),
            warningIf(
                plan.topics().stream().map(ResolvedTopicConfig::flushMessages).distinct().count()
                    > 1,
                "topics",
                "flush.messages differs between topics, internal ones included, but a simulated flush syncs the whole disk: the other topics lose fewer records than in Kafka"))
        .flatMap(Function.identity())
        .toList();
  }

  private static Stream<ConfigProblem> racks(KafkaConfig config, RunSettings run) {
    List<NodeId> named = config.racks().values().stream().flatMap(List::stream).toList();
    List<NodeId> brokers = ResolvedClusterConfig.BROKERS.among(run.servers());
    Stream<ConfigProblem> unknown =
        named.stream()
            .filter(node -> !brokers.contains(node))
            .map(node ->
                new ConfigProblem(
                    "racks",
                    "expected a broker from b1 to " + brokers.getLast() + ", got " + node,
                    true));
    Stream<ConfigProblem> spares =
        run.spares().stream()
            .filter(spare -> !named.isEmpty() && Collections.frequency(named, spare) != 1)
            .map(spare ->
                named.contains(spare)
                    ? new ConfigProblem(
                        "racks",
                        "expected each broker in one rack, but " + spare + " is named twice",
                        true)
                    : new ConfigProblem(
                        "racks",
                        "the spare "
                            + spare
                            + " is in none of them, so adding it can put two replicas of a partition into one site",
                        false));
    return Stream.concat(unknown, spares);
  }

  private static Stream<ConfigProblem> ackMode(ResolvedConsumerGroup group) {
    ConsumerConfig consumer = group.consumer();
    boolean hasNoEffect =
        consumer
            .springAckMode()
            .filter(mode ->
                mode == SpringAckMode.RECORD
                    ? !group.commitsEachRecord()
                    : consumer.statedAutoCommit().isEmpty() && !group.exactlyOnce())
            .isPresent();
    return warningIf(
        hasNoEffect,
        "consumer.springAckMode",
        "group "
            + group.name()
            + " does not commit as Spring does: that needs enable.auto.commit: false, and for record neither async nor exactlyOnce");
  }

  private static Stream<ConfigProblem> setupTimeouts(ResolvedClusterConfig plan) {
    return Stream.concat(
        setupTimeout("producer", plan.config().producer()),
        plan.groups().stream()
            .flatMap(group -> setupTimeout("consumer", group.consumer()))
            .distinct());
  }

  private static Stream<ConfigProblem> setupTimeout(String section, ClientConfig client) {
    return warningIf(
        client.socketConnectionSetupTimeout().compareTo(client.socketConnectionSetupTimeoutMax())
            > 0,
        section + ".socket.connection.setup.timeout.ms",
        "it exceeds socket.connection.setup.timeout.max.ms, which applies instead, as in Kafka");
  }

  private static Stream<ConfigProblem> combinedRoles(ResolvedClusterConfig plan) {
    KafkaConfig config = plan.config();
    if (plan.isCombined()) {
      return warningIf(
          config.combinedNodes().orElse(0) > plan.brokers().size(),
          "combinedNodes",
          "it exceeds the number of brokers, so the number of controllers is "
              + plan.brokers().size());
    }
    return warningIf(
        config.broker().hasCombinedRoles(),
        "broker.process.roles",
        "the controllers are separate nodes in this run, so they survive their brokers; to combine them, set system.nodes.controllers to 0, and name only brokers in faults and zones");
  }

  private static Stream<ConfigProblem> recordSize(ResolvedClusterConfig plan) {
    int bytes = plan.config().recordBytes();
    if (!plan.config().producer().acceptsRecordOf(bytes)) {
      return warningIf(
          true,
          "recordBytes",
          "with its overhead a record takes "
              + RecordLimits.estimatedBytes(bytes)
              + " bytes, more than the producer's max.request.size or buffer.memory, so every send fails");
    }
    return plan.topics().stream()
        .flatMap(topic ->
            warningIf(
                !topic.isInternal() && topic.limits().maxRecords(bytes) == 0,
                "recordBytes",
                "with its overhead a record exceeds the "
                    + topic.limits().maxBatchBytes()
                    + " bytes that "
                    + topic.name()
                    + " accepts (message.max.bytes, max.message.bytes), so brokers refuse it"));
  }

  private static Stream<ConfigProblem> cappedMinimum(
      KafkaConfig config, ResolvedTopicConfig topic) {
    if (topic.name().equals(ResolvedClusterConfig.TRANSACTIONS_TOPIC)) {
      return capped(
          "broker.transaction.state.log.min.isr",
          config.broker().transactionStateLogMinIsr(),
          topic);
    }
    return config
        .topics()
        .getOrDefault(topic.name(), TopicConfig.DEFAULT)
        .minInsyncReplicas()
        .map(own -> capped("topics." + topic.name() + ".min.insync.replicas", own, topic))
        .orElseGet(
            () -> capped("broker.min.insync.replicas", config.broker().minInsyncReplicas(), topic));
  }

  private static Stream<ConfigProblem> capped(String path, int stated, ResolvedTopicConfig topic) {
    return warningIf(
        stated > topic.minInSync(),
        path,
        stated
            + " exceeds the replication factor of "
            + topic.name()
            + ", so Kafka 3.7 and later use "
            + topic.minInSync());
  }

  private static Stream<ConfigProblem> fetchTimeout(ConsumerConfig consumer) {
    return warningIf(
        consumer.fetchMaxWait().compareTo(consumer.requestTimeout()) >= 0,
        "consumer.fetch.max.wait.ms",
        "it is not below request.timeout.ms, so fetches from idle partitions time out");
  }

  private static Stream<ConfigProblem> timeouts(KafkaConfig config) {
    BrokerConfig broker = config.broker();
    ProducerConfig producer = config.producer();
    return Stream.concat(
        warningIf(
            broker
                    .brokerHeartbeatInterval()
                    .multipliedBy(2)
                    .compareTo(broker.brokerSessionTimeout())
                > 0,
            "broker.broker.heartbeat.interval.ms",
            "it is more than half of broker.session.timeout.ms, so one missed heartbeat fences a broker"),
        warningIf(
            producer.transactionalId().isPresent()
                && config.commitInterval().compareTo(producer.transactionTimeout()) >= 0,
            "commitInterval",
            "it is not below transaction.timeout.ms, so transactions can be aborted before they commit"));
  }

  private static boolean any(List<ResolvedConsumerGroup> groups, Predicate<ConsumerConfig> test) {
    return groups.stream().map(ResolvedConsumerGroup::consumer).anyMatch(test);
  }
}
