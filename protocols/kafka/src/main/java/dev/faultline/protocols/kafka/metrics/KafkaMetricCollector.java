package dev.faultline.protocols.kafka.metrics;

import dev.faultline.figures.LostWritesMetricCollector;
import dev.faultline.figures.Measurements;
import dev.faultline.figures.Metric;
import dev.faultline.protocols.kafka.KafkaFact.Acknowledged;
import dev.faultline.protocols.kafka.KafkaFact.GroupFact;
import dev.faultline.protocols.kafka.KafkaFact.ReplicationFact;
import dev.faultline.protocols.kafka.KafkaFact.SendInvoked;
import dev.faultline.protocols.kafka.KafkaFact.TransactionEnded;
import dev.faultline.protocols.kafka.KafkaFact.TransactionOutcome;
import dev.faultline.protocols.kafka.config.KafkaConfig;
import dev.faultline.protocols.kafka.config.ResolvedConsumerGroup;
import dev.faultline.protocols.kafka.config.ResolvedTopicConfig;
import dev.faultline.protocols.kafka.invariants.ConfiguredGuarantees;
import dev.faultline.protocols.kafka.metadata.ClusterLayout;
import dev.faultline.protocols.kafka.results.KafkaMeasurements;
import dev.faultline.protocols.kafka.results.KafkaMetric;
import dev.faultline.protocols.kafka.results.KafkaMetricCalculator;
import dev.faultline.protocols.kafka.results.KafkaRunMetrics;
import dev.faultline.trace.Crashed;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** Passes the facts of a run to the meters of its partitions, topics and groups. */
public final class KafkaMetricCollector implements LostWritesMetricCollector {
  /** A send is slow if it takes this much longer than lingering and its transaction explain. */
  private static final long SLOW_SEND_NANOS = 1_000_000_000;

  private final ClusterLayout layout;
  private final long warmUpNanos;
  private final long durationNanos;
  private final List<PartitionMetricCollector> partitions;
  private final Map<String, TopicMetricCollector> topics = new HashMap<>();
  private final Map<String, ConsumerGroupMetricCollector> groups = new LinkedHashMap<>();

  /** The batches of each producer's open transaction. */
  private final Map<NodeId, List<Acknowledged>> transactions = new HashMap<>();

  private final long slowSendNanos;
  private final boolean abortsOnPurpose;
  private boolean hasDisruptedSends;
  private boolean hasUnservedSends;

  public KafkaMetricCollector(ClusterLayout layout, long warmUpNanos, long durationNanos) {
    this.layout = layout;
    this.warmUpNanos = warmUpNanos;
    this.durationNanos = durationNanos;
    KafkaConfig config = layout.plan().config();
    boolean isTransactional = config.producer().transactionalId().isPresent();
    this.slowSendNanos =
        SLOW_SEND_NANOS
            + config.producer().linger().toNanos()
            + (isTransactional ? config.commitInterval().toNanos() : 0);
    this.abortsOnPurpose = isTransactional && !config.aborts().isNone();
    this.partitions =
        layout.partitions().stream()
            .map(each -> new PartitionMetricCollector(each, layout.initialImage().partition(each)))
            .toList();
    userTopics()
        .forEach(topic ->
            topics.put(topic.name(), new TopicMetricCollector(warmUpNanos, durationNanos)));
    for (ResolvedConsumerGroup group : layout.plan().groups()) {
      groups.put(
          group.name(),
          new ConsumerGroupMetricCollector(
              group,
              layout.plan().config().broker(),
              topic(group.topic()),
              partitionsOf(group.topic()),
              warmUpNanos,
              durationNanos));
    }
  }

  @Override
  public void on(Fact fact, NodeId node, long time) {
    if (fact instanceof ReplicationFact replication) {
      partitions.get(replication.partition().id()).on(replication, node, time);
    } else if (fact instanceof SendInvoked send) {
      topic(layout.topic(send.partition())).sent(send.record(), time);
    } else if (fact instanceof Acknowledged ack && ack.batch().transactional()) {
      transactions.computeIfAbsent(node, first -> new ArrayList<>()).add(ack);
    } else if (fact instanceof Acknowledged ack) {
      topic(layout.topic(ack.partition())).acknowledged(ack.batch(), time);
    } else if (fact instanceof GroupFact ofGroup) {
      Objects.requireNonNull(groups.get(ofGroup.group())).on(ofGroup, node, time);
    } else if (fact instanceof TransactionEnded end) {
      endTransaction(node, end.outcome(), time);
    } else if (fact instanceof Crashed) {
      endTransaction(node, TransactionOutcome.UNKNOWN, time);
      partitions.forEach(partition -> partition.stopped(node, time));
      groups.values().forEach(group -> group.stopped(node, time));
    }
  }

  @Override
  public void onOperation(long scheduled, long ended, boolean succeeded) {
    // The end of a run cuts off the sends that are in progress, which is no failure.
    boolean failed = !succeeded && !abortsOnPurpose && ended < durationNanos;
    hasUnservedSends |= failed;
    hasDisruptedSends |= scheduled >= warmUpNanos && (failed || ended - scheduled > slowSendNanos);
  }

  private void endTransaction(NodeId producer, TransactionOutcome outcome, long time) {
    for (Acknowledged ack : transactions.getOrDefault(producer, List.of())) {
      TopicMetricCollector topic = topic(layout.topic(ack.partition()));
      switch (outcome) {
        case COMMITTED -> topic.acknowledged(ack.batch(), time);
        case ABORTED -> topic.aborted(ack.batch());
        case UNKNOWN -> {}
      }
    }
    transactions.remove(producer);
  }

  @Override
  public List<Metric> metrics() {
    return KafkaMetric.metrics(
        userTopics().map(ResolvedTopicConfig::name).toList(), List.copyOf(groups.keySet()));
  }

  @Override
  public Metric lostWrites() {
    return KafkaMetric.LOST.metric();
  }

  @Override
  public Optional<Metric> duplicateWrites() {
    return Optional.of(KafkaMetric.DUPLICATED.metric());
  }

  @Override
  public String writeNoun() {
    return "acknowledged record";
  }

  /** Only consumers have workers, and the lag of their groups shows their load. */
  @Override
  public boolean replacesServerLoad() {
    return true;
  }

  @Override
  public Measurements measure(long end) {
    return KafkaMeasurements.of(
        new KafkaMetricCalculator(figures(end), warmUpNanos, durationNanos, end));
  }

  KafkaRunMetrics figures(long end) {
    partitions.forEach(partition -> partition.runEnded(end));
    return new KafkaRunMetrics(
        ConfiguredGuarantees.of(layout.plan()),
        userTopics().map(topic -> topic(topic).figures(topic.name(), partitionsOf(topic))).toList(),
        partitions.stream().map(each -> each.timeline(layout.topic(each.partition))).toList(),
        groups.values().stream().map(group -> group.figures(end)).toList(),
        layout.plan().config().recordBytes(),
        hasDisruptedSends,
        hasUnservedSends);
  }

  private Stream<ResolvedTopicConfig> userTopics() {
    return layout.plan().topics().stream().filter(topic -> !topic.isInternal());
  }

  private TopicMetricCollector topic(ResolvedTopicConfig topic) {
    return Objects.requireNonNull(topics.get(topic.name()));
  }

  private List<PartitionMetricCollector> partitionsOf(ResolvedTopicConfig topic) {
    return layout.partitions(topic.name()).stream().map(each -> partitions.get(each.id())).toList();
  }
}
