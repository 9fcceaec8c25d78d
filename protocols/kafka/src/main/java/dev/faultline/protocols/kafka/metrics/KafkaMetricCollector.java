package dev.faultline.protocols.kafka.metrics;

import dev.faultline.diagnostic.Diagnostic;
import dev.faultline.figures.LostWritesMetricCollector;
import dev.faultline.figures.Measurements;
import dev.faultline.figures.Metric;
import dev.faultline.protocols.kafka.KafkaFact.Acknowledged;
import dev.faultline.protocols.kafka.KafkaFact.Appended;
import dev.faultline.protocols.kafka.KafkaFact.BatchDelayed;
import dev.faultline.protocols.kafka.KafkaFact.Committed;
import dev.faultline.protocols.kafka.KafkaFact.GroupFact;
import dev.faultline.protocols.kafka.KafkaFact.MemberSessionExpired;
import dev.faultline.protocols.kafka.KafkaFact.PollIntervalExceeded;
import dev.faultline.protocols.kafka.KafkaFact.Processed;
import dev.faultline.protocols.kafka.KafkaFact.RebalanceCompleted;
import dev.faultline.protocols.kafka.KafkaFact.RebalanceStarted;
import dev.faultline.protocols.kafka.KafkaFact.Replicated;
import dev.faultline.protocols.kafka.KafkaFact.ReplicationFact;
import dev.faultline.protocols.kafka.KafkaFact.SendInvoked;
import dev.faultline.protocols.kafka.KafkaFact.SendRejected;
import dev.faultline.protocols.kafka.KafkaFact.TransactionEnded;
import dev.faultline.protocols.kafka.KafkaFact.TransactionOutcome;
import dev.faultline.protocols.kafka.KafkaFact.WorkPending;
import dev.faultline.protocols.kafka.config.KafkaConfig;
import dev.faultline.protocols.kafka.config.ResolvedConsumerGroup;
import dev.faultline.protocols.kafka.config.ResolvedTopicConfig;
import dev.faultline.protocols.kafka.invariants.ConfiguredGuarantees;
import dev.faultline.protocols.kafka.metadata.ClusterLayout;
import dev.faultline.protocols.kafka.metadata.TopicPartition;
import dev.faultline.protocols.kafka.results.KafkaAnnotations;
import dev.faultline.protocols.kafka.results.KafkaMeasurements;
import dev.faultline.protocols.kafka.results.KafkaMetric;
import dev.faultline.protocols.kafka.results.KafkaMetricCalculator;
import dev.faultline.protocols.kafka.results.KafkaRunMetrics;
import dev.faultline.protocols.kafka.results.KafkaRunMetrics.PartitionSpan;
import dev.faultline.trace.Crashed;
import dev.faultline.trace.Fact;
import dev.faultline.trace.FaultStarted;
import dev.faultline.values.NodeId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** Passes the facts of a run to the meters of its partitions, topics and groups. */
public final class KafkaMetricCollector implements LostWritesMetricCollector {
  /** A smaller backlog can be a few polls. */
  private static final int NOTABLE_LAG = 100;

  private final ClusterLayout layout;
  private final long warmUpNanos;
  private final long durationNanos;
  private final List<PartitionMetricCollector> partitions;

  /** The topic of each partition, by the id of the partition. */
  private final List<TopicMetricCollector> topics = new ArrayList<>();

  private final Map<String, ConsumerGroupMetricCollector> groups = new LinkedHashMap<>();

  /** The batches of each producer's open transaction. */
  private final Map<NodeId, List<Acknowledged>> transactions = new HashMap<>();

  private final SendDisruptionDetector sends;
  private final ProducerWaitCollector producerWaits;
  private final RunConditions conditions;
  private final BrokerDifferenceDetector brokerDifferences;
  private final ProducerDifferenceDetector producerDifferences;
  private final SocketBufferDifferenceDetector socketDifferences;
  private final ConsumerDifferenceDetector consumerDifferences;
  private final List<PartitionSpan> delayedSends = new ArrayList<>();
  private final List<KafkaAnnotations.Eviction> evictions = new ArrayList<>();

  /** The first one for each id and subject. */
  private final Map<List<String>, Diagnostic> diagnostics = new LinkedHashMap<>();

  private boolean hasFaultStarted;

  public KafkaMetricCollector(
      ClusterLayout layout, RunConditions conditions, long warmUpNanos, long durationNanos) {
    this.layout = layout;
    this.warmUpNanos = warmUpNanos;
    this.durationNanos = durationNanos;
    KafkaConfig config = layout.plan().config();
    this.sends = new SendDisruptionDetector(config, warmUpNanos, durationNanos);
    this.conditions = conditions;
    this.producerDifferences = new ProducerDifferenceDetector(layout, this::report);
    this.socketDifferences = new SocketBufferDifferenceDetector(layout, conditions);
    this.partitions =
        layout.partitions().stream()
            .map(each ->
                new PartitionMetricCollector(
                    each, layout.initialImage().partition(each), layout.brokers()))
            .toList();
    this.brokerDifferences =
        new BrokerDifferenceDetector(layout, partitions, conditions, this::report);
    this.consumerDifferences = new ConsumerDifferenceDetector(layout, this::report);
    this.producerWaits = new ProducerWaitCollector(config, partitions);
    for (ResolvedTopicConfig topic : layout.plan().topics()) {
      TopicMetricCollector collector = new TopicMetricCollector(warmUpNanos, durationNanos);
      topics.addAll(Collections.nCopies(layout.partitions(topic.name()).size(), collector));
    }
    for (ResolvedConsumerGroup group : layout.plan().groups()) {
      groups.put(
          group.name(),
          new ConsumerGroupMetricCollector(
              group,
              config,
              topic(group.topic()),
              group.output().map(this::topic),
              partitionsOf(group.topic()),
              conditions.loadPeakEnd(),
              warmUpNanos,
              durationNanos));
    }
  }

  @Override
  public List<Class<? extends Fact>> observes() {
    return List.of(Fact.class, FaultStarted.class);
  }

  @Override
  public void on(Fact fact, NodeId node, long time) {
    if (!isOfEachBatch(fact)) {
      if (fact instanceof GroupFact ofGroup && isOfDeposedCoordinator(ofGroup, node)) {
        return;
      }
      if (time < durationNanos) {
        brokerDifferences.on(fact, node, time);
        producerDifferences.on(fact);
        socketDifferences.on(fact, node);
        consumerDifferences.on(fact, node, time);
      }
      if (time >= warmUpNanos) {
        producerWaits.on(fact, time);
      }
    }
    if (fact instanceof ReplicationFact replication) {
      partitions.get(replication.partition().id()).on(replication, node, time);
    } else if (fact instanceof SendInvoked send) {
      topic(send.partition()).sendTimes.add(send.record(), time);
    } else if (fact instanceof Acknowledged ack && ack.batch().transactional()) {
      transactions.computeIfAbsent(node, first -> new ArrayList<>()).add(ack);
    } else if (fact instanceof Acknowledged ack) {
      topic(ack.partition()).acknowledged(ack.batch(), time);
    } else if (fact instanceof GroupFact ofGroup) {
      Objects.requireNonNull(groups.get(ofGroup.group())).on(ofGroup, node, time);
      if (fact instanceof PollIntervalExceeded) {
        evictions.add(new KafkaAnnotations.Eviction(ofGroup.group(), node, time));
      }
    } else if (fact instanceof TransactionEnded end) {
      endTransaction(node, end.outcome(), time);
    } else if (fact instanceof SendRejected rejected) {
      sends.rejected(rejected.isIntended(), time);
    } else if (fact instanceof BatchDelayed(TopicPartition partition, long waited)) {
      delayedSends.add(new PartitionSpan(partition.name(), Math.max(0, time - waited), time));
    } else if (fact instanceof FaultStarted) {
      hasFaultStarted = true;
      groups.values().forEach(ConsumerGroupMetricCollector::faultStarted);
    } else if (fact instanceof Crashed) {
      endTransaction(node, TransactionOutcome.UNKNOWN, time);
      partitions.forEach(partition -> partition.stopped(node, time));
      groups.values().forEach(group -> group.stopped(node, time));
    }
  }

  /** A coordinator that does not know of its successor expires the members that have moved on. */
  private boolean isOfDeposedCoordinator(GroupFact fact, NodeId node) {
    return (fact instanceof MemberSessionExpired
            || fact instanceof RebalanceStarted
            || fact instanceof RebalanceCompleted)
        && layout.plan().groups().stream()
            .filter(group -> group.name().equals(fact.group()))
            .noneMatch(
                group -> partitions.get(layout.offsetsPartition(group).id()).isLatestLeader(node));
  }

  /** Keeps the frequent facts away from the long switches of the detectors. */
  private static boolean isOfEachBatch(Fact fact) {
    return fact instanceof Replicated
        || fact instanceof Appended
        || fact instanceof Committed
        || fact instanceof SendInvoked
        || fact instanceof Acknowledged
        || fact instanceof Processed
        || fact instanceof WorkPending;
  }

  @Override
  public void onOperation(long scheduled, long ended, boolean succeeded) {
    sends.operationEnded(scheduled, ended, succeeded);
  }

  private void endTransaction(NodeId producer, TransactionOutcome outcome, long time) {
    for (Acknowledged ack : transactions.getOrDefault(producer, List.of())) {
      TopicMetricCollector topic = topic(ack.partition());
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
    KafkaMetricCalculator log =
        new KafkaMetricCalculator(figures(end), warmUpNanos, durationNanos, end);
    List<PartitionSpan> lostAppends =
        log.amount(KafkaMetric.LOST) == 0
            ? List.of()
            : userTopics()
                .flatMap(topic -> partitionsOf(topic).stream())
                .flatMap(each -> each.truncatedAppends().stream())
                .toList();
    consumerDifferences.finish(Math.min(end, durationNanos));
    brokerDifferences.finish(appendedBytesPerSecond(log));
    producerDifferences.finish(log.coordinatorLost().keySet());
    socketDifferences.worst().ifPresent(this::report);
    conditions.unevenKeys().filter(any -> isStrained(log)).ifPresent(this::report);
    return KafkaMeasurements.of(
        log,
        new KafkaAnnotations(
            producerWaits.sentences(),
            producerWaits.longestBlockNanos(),
            groups.values().stream().mapToLong(ConsumerGroupMetricCollector::skippedByReset).sum(),
            committedLags(end),
            logSizes(),
            delayedSends,
            lostAppends,
            evictions),
        conditions.knownDifferences(),
        List.copyOf(diagnostics.values()));
  }

  private void report(Diagnostic diagnostic) {
    diagnostics.putIfAbsent(List.of(diagnostic.id(), diagnostic.subject()), diagnostic);
  }

  /** Otherwise it does not matter how the load is spread over the partitions. */
  private boolean isStrained(KafkaMetricCalculator log) {
    return hasFaultStarted
        || !producerWaits.sentences().isEmpty()
        || log.figures().groups().stream()
            .anyMatch(group ->
                group.bottleneck().isPresent() || group.peakLag().records() >= NOTABLE_LAG);
  }

  private Map<String, Long> committedLags(long end) {
    Map<String, Long> lags = new HashMap<>();
    for (ResolvedConsumerGroup group : layout.plan().groups()) {
      PartitionMetricCollector offsets = partitions.get(layout.offsetsPartition(group).id());
      lags.put(
          group.name(),
          CommittedLagCalculator.peak(
              partitionsOf(group.topic()),
              partition -> startsAtZero(group, partition),
              offsets,
              warmUpNanos,
              end));
    }
    return lags;
  }

  /**
   * Returns whether the coordinator assumes that the group had committed offset 0 before the run.
   */
  private boolean startsAtZero(ResolvedConsumerGroup group, TopicPartition partition) {
    return !group.consumer().resetsAbsentOffsets() && !layout.replicas(partition).isEmpty();
  }

  /** A broker checks the retention of all its logs together, so they peak at the same time. */
  private KafkaAnnotations.LogSizes logSizes() {
    List<PartitionMetricCollector> logs =
        userTopics().flatMap(topic -> partitionsOf(topic).stream()).toList();
    Map<String, Long> bytes = new LinkedHashMap<>();
    for (NodeId broker : layout.brokers()) {
      long records = logs.stream().mapToLong(log -> log.mostRecords(broker)).sum();
      bytes.put(broker.name(), records * layout.plan().config().recordBytes());
    }
    return new KafkaAnnotations.LogSizes(
        bytes,
        userTopics().anyMatch(topic -> topic.retentionBytes().isPresent()),
        logs.stream().anyMatch(log -> log.logStartOffset() > 0));
  }

  private double appendedBytesPerSecond(KafkaMetricCalculator log) {
    int replicas = userTopics().mapToInt(ResolvedTopicConfig::replicationFactor).max().orElse(1);
    return replicas * log.value(KafkaMetric.PRODUCED_BYTES).knownAmount().orElse(0.0);
  }

  KafkaRunMetrics figures(long end) {
    partitions.forEach(partition -> partition.runEnded(end));
    return new KafkaRunMetrics(
        ConfiguredGuarantees.of(layout.plan()),
        userTopics().map(topic -> topic(topic).figures(topic.name(), partitionsOf(topic))).toList(),
        partitions.stream()
            .filter(PartitionMetricCollector::exists)
            .map(each -> each.timeline(layout.topic(each.partition)))
            .toList(),
        groups.values().stream().map(group -> group.figures(end)).toList(),
        layout.plan().config().recordBytes(),
        sends.hasDisruptedSends(),
        sends.hasTimedOutSends());
  }

  private Stream<ResolvedTopicConfig> userTopics() {
    return layout.plan().topics().stream().filter(topic -> !topic.isInternal());
  }

  private TopicMetricCollector topic(ResolvedTopicConfig topic) {
    return topic(layout.partitions(topic.name()).getFirst());
  }

  private TopicMetricCollector topic(TopicPartition partition) {
    return topics.get(partition.id());
  }

  private List<PartitionMetricCollector> partitionsOf(ResolvedTopicConfig topic) {
    return layout.partitions(topic.name()).stream().map(each -> partitions.get(each.id())).toList();
  }
}
