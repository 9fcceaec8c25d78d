package dev.faultline.protocols.kafka.config;

import dev.faultline.simulation.Tier;
import dev.faultline.values.NodeId;
import java.util.ArrayList;
import java.util.List;

/**
 * The settings resolved for the nodes of a run.
 *
 * @param topics the inputs, the outputs of groups, and then the internal topics that are in use
 * @param inputs the topics that clients produce to
 * @param groups in the order of their names; each consumer is in exactly one
 */
public record ResolvedClusterConfig(
    KafkaConfig config,
    List<NodeId> brokers,
    List<NodeId> controllers,
    List<NodeId> consumers,
    List<ResolvedTopicConfig> topics,
    List<ResolvedTopicConfig> inputs,
    List<ResolvedConsumerGroup> groups) {
  public static final Tier BROKERS = new Tier("brokers", 'b', 3, 1);
  public static final Tier CONTROLLERS = new Tier("controllers", 'k', 3, 1);
  public static final Tier CONSUMERS = new Tier("consumers", 'r', 2, 0);

  /** Has one partition for each group. */
  public static final String OFFSETS_TOPIC = "__consumer_offsets";

  /** Has one partition for each broker. */
  public static final String TRANSACTIONS_TOPIC = "__transaction_state";

  public ResolvedClusterConfig {
    brokers = List.copyOf(brokers);
    controllers = List.copyOf(controllers);
    consumers = List.copyOf(consumers);
    topics = List.copyOf(topics);
    inputs = List.copyOf(inputs);
    groups = List.copyOf(groups);
  }

  /**
   * Resolves the settings.
   *
   * @throws IllegalArgumentException if they conflict; the message begins with a setting's path
   */
  public static ResolvedClusterConfig of(KafkaConfig config, List<NodeId> nodes) {
    List<NodeId> brokers = BROKERS.among(nodes);
    List<NodeId> consumers = CONSUMERS.among(nodes);
    TopicConfigResolver planner = new TopicConfigResolver(config.broker(), brokers.size());
    TopicDataflowGraph graph =
        new TopicDataflowGraph(planner.userTopics(config.topics()), config.groups());
    List<ResolvedConsumerGroup> groups = new ConsumerGroupResolver(config, graph).plan(consumers);
    List<ResolvedTopicConfig> topics = new ArrayList<>(graph.inputs());
    topics.addAll(graph.outputs());
    if (!groups.isEmpty()) {
      topics.add(planner.offsets(groups.size()));
    }
    if (config.usesTransactions()) {
      KafkaConfigLimits.atMost(
          "producer.transaction.timeout.ms",
          config.producer().transactionTimeout(),
          "the broker's transaction.max.timeout.ms",
          config.broker().transactionMaxTimeout());
      topics.add(planner.transactions());
    }
    return new ResolvedClusterConfig(
        config, brokers, CONTROLLERS.among(nodes), consumers, topics, graph.inputs(), groups);
  }
}
