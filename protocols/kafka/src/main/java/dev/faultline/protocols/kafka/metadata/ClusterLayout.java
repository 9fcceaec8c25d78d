package dev.faultline.protocols.kafka.metadata;

import dev.faultline.figures.MetricSubject;
import dev.faultline.protocols.kafka.config.ResolvedClusterConfig;
import dev.faultline.protocols.kafka.config.ResolvedConsumerGroup;
import dev.faultline.protocols.kafka.config.ResolvedTopicConfig;
import dev.faultline.values.NodeId;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The partitions of a cluster and the brokers that store them, which are fixed for a run. */
public final class ClusterLayout {
  private final ResolvedClusterConfig plan;
  private final List<TopicPartition> partitions = new ArrayList<>();
  private final List<ResolvedTopicConfig> topics = new ArrayList<>();
  private final List<List<NodeId>> replicas = new ArrayList<>();
  private final List<List<MetricSubject>> subjects = new ArrayList<>();
  private final Map<String, List<TopicPartition>> byTopic = new HashMap<>();
  private final BitSet consumed = new BitSet();
  private final MetadataImage initialImage;

  public ClusterLayout(ResolvedClusterConfig plan) {
    this.plan = plan;
    plan.topics().forEach(this::add);
    this.initialImage =
        new MetadataImage(
            0,
            plan.brokers().stream()
                .map(broker ->
                    new BrokerRegistration(broker, 0, 0, BrokerRegistration.Status.ACTIVE))
                .toList(),
            replicas.stream().map(PartitionState::initial).toList());
  }

  private void add(ResolvedTopicConfig topic) {
    int first = partitions.size();
    MetricSubject whole = MetricSubject.of("topic", topic.name());
    for (int i = 0; i < topic.partitions(); i++) {
      partitions.add(new TopicPartition(topic.name() + "-" + i, first + i));
      topics.add(topic);
      MetricSubject part = MetricSubject.of("partition", partitions.getLast().name());
      subjects.add(plan.inputs().size() == 1 ? List.of(part) : List.of(whole, part));
      replicas.add(place(first + i, topic.replicationFactor()));
    }
    byTopic.put(topic.name(), List.copyOf(partitions.subList(first, partitions.size())));
    if (plan.groups().stream().anyMatch(group -> group.topic().name().equals(topic.name()))) {
      consumed.set(first, partitions.size());
    }
  }

  /**
   * Rotates the followers in each round, so that several brokers replace one that fails. If the
   * brokers divide evenly into one zone for each replica, taken in turn, each zone gets a replica.
   */
  private List<NodeId> place(int id, int replicationFactor) {
    List<NodeId> brokers = new ArrayList<>(plan.brokers());
    Collections.rotate(brokers, -id);
    Collections.rotate(brokers.subList(1, brokers.size()), -(id / brokers.size()));
    int zones = brokers.size() % replicationFactor == 0 ? replicationFactor : brokers.size();
    Set<Integer> used = new HashSet<>();
    return brokers.stream()
        .filter(broker -> used.add(plan.brokers().indexOf(broker) % zones))
        .limit(replicationFactor)
        .toList();
  }

  public ResolvedClusterConfig plan() {
    return plan;
  }

  /** Returns the metadata at the start of a run: all brokers are registered and in sync. */
  public MetadataImage initialImage() {
    return initialImage;
  }

  public List<TopicPartition> partitions() {
    return Collections.unmodifiableList(partitions);
  }

  public List<TopicPartition> partitions(String topic) {
    return byTopic.getOrDefault(topic, List.of());
  }

  public ResolvedTopicConfig topic(TopicPartition partition) {
    return topics.get(partition.id());
  }

  /** Returns whether a consumer group reads a partition. */
  public boolean isConsumed(TopicPartition partition) {
    return consumed.get(partition.id());
  }

  /** Returns the subjects of a send. A topic that gets all sends is not a subject of its own. */
  public List<MetricSubject> subjects(TopicPartition partition) {
    return subjects.get(partition.id());
  }

  /** Returns the brokers that store a partition, the preferred leader first. */
  public List<NodeId> replicas(TopicPartition partition) {
    return replicas.get(partition.id());
  }

  /** Returns the partition whose leader coordinates a group. */
  public TopicPartition offsetsPartition(ResolvedConsumerGroup group) {
    return partitions(ResolvedClusterConfig.OFFSETS_TOPIC).get(plan.groups().indexOf(group));
  }

  /** Returns the group whose state a partition of the offsets topic stores. */
  public ResolvedConsumerGroup groupStoredIn(TopicPartition partition) {
    return plan.groups().get(partitions(ResolvedClusterConfig.OFFSETS_TOPIC).indexOf(partition));
  }

  /** Returns the partition whose leader coordinates the transactions of a producer. */
  public TopicPartition transactionsPartition(String transactionalId) {
    List<TopicPartition> all = partitions(ResolvedClusterConfig.TRANSACTIONS_TOPIC);
    return all.get(Math.floorMod(transactionalId.hashCode(), all.size()));
  }
}
