package dev.faultline.protocols.kafka.metrics;

import dev.faultline.protocols.kafka.KafkaFact.Assigned;
import dev.faultline.protocols.kafka.KafkaFact.GroupFact;
import dev.faultline.protocols.kafka.KafkaFact.MemberSessionExpired;
import dev.faultline.protocols.kafka.KafkaFact.PollIntervalExceeded;
import dev.faultline.protocols.kafka.KafkaFact.PositionReset;
import dev.faultline.protocols.kafka.KafkaFact.Processed;
import dev.faultline.protocols.kafka.KafkaFact.RebalanceCompleted;
import dev.faultline.protocols.kafka.KafkaFact.RebalanceStarted;
import dev.faultline.protocols.kafka.KafkaFact.Resumed;
import dev.faultline.protocols.kafka.config.BrokerConfig;
import dev.faultline.protocols.kafka.config.RebalanceProtocol;
import dev.faultline.protocols.kafka.config.ResolvedConsumerGroup;
import dev.faultline.protocols.kafka.log.LogEntry;
import dev.faultline.protocols.kafka.metadata.TopicPartition;
import dev.faultline.protocols.kafka.results.KafkaMetricCalculator;
import dev.faultline.protocols.kafka.results.KafkaRunMetrics.GroupFigures;
import dev.faultline.protocols.kafka.results.KafkaRunMetrics.PartitionSpan;
import dev.faultline.protocols.kafka.results.KafkaRunMetrics.Rebalance;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/** Follows the assignments, rebalances and backlogs of one group. */
final class ConsumerGroupMetricCollector {
  /** Members that join within this time of the first one form the group together. */
  private static final long FORMING_NANOS = 1_000_000_000;

  private record Owner(NodeId node, int generation) {}

  private final ResolvedConsumerGroup group;
  private final List<PartitionMetricCollector> partitions;
  private final TopicMetricCollector topic;
  private final EndToEndLatencyCollector latency;
  private final ConsumerLagSeries lag;
  private final long formedBy;
  private final Map<TopicPartition, ConsumerBacklog> backlogs = new LinkedHashMap<>();

  /** A member that applies an older assignment late owns a partition beside its successor. */
  private final Map<TopicPartition, List<Owner>> owners = new HashMap<>();

  private final Map<TopicPartition, Long> unassignedSince = new TreeMap<>();
  private final List<PartitionSpan> unassigned = new ArrayList<>();
  private final List<Rebalance> rebalances = new ArrayList<>();
  private final long warmUp;
  private final long duration;
  private long consumed;
  private @Nullable Rebalance ongoing;
  private long evictions;

  /** The consumer whose late poll causes the next rebalance. The coordinator only sees it leave. */
  private @Nullable NodeId evicted;

  ConsumerGroupMetricCollector(
      ResolvedConsumerGroup group,
      BrokerConfig broker,
      TopicMetricCollector topic,
      List<PartitionMetricCollector> partitions,
      long warmUp,
      long duration) {
    this.group = group;
    this.topic = topic;
    this.partitions = partitions;
    this.warmUp = warmUp;
    this.duration = duration;
    this.lag = new ConsumerLagSeries(warmUp, duration);
    // Without faults, a group forms in two initial delays or, under KIP-848, two heartbeats.
    Duration step =
        group.consumer().rebalanceProtocol() == RebalanceProtocol.CONSUMER
            ? broker.groupConsumerHeartbeatInterval()
            : broker.groupInitialRebalanceDelay();
    this.formedBy = 2 * step.toNanos() + FORMING_NANOS;
    this.latency = new EndToEndLatencyCollector(formedBy);
    topic.readers.add(latency);
    for (PartitionMetricCollector each : partitions) {
      ConsumerBacklog backlog =
          new ConsumerBacklog(
              each.partition.name(), group.consumer().readsCommitted(), lag, warmUp, formedBy);
      backlogs.put(each.partition, backlog);
      each.backlogs.add(backlog);
    }
  }

  void on(GroupFact fact, NodeId node, long time) {
    switch (fact) {
      case Processed records -> processed(records, time);
      case Resumed resumed -> backlog(resumed.partition()).advanceTo(resumed.offset(), time);
      case PositionReset reset -> backlog(reset.partition()).advanceTo(reset.to(), time);
      case Assigned assigned ->
          assign(new Owner(node, assigned.generation()), assigned.partitions(), time);
      case RebalanceStarted started -> beginRebalance(started.reason(), time);
      case RebalanceCompleted completed -> endRebalance(time);
      case PollIntervalExceeded exceeded -> {
        evictions++;
        evicted = ongoing == null ? node : null;
      }
      case MemberSessionExpired expired -> {}
    }
  }

  private void processed(Processed records, long time) {
    int fresh = backlog(records.partition()).processed(records.from(), records.end(), time);
    if (time >= warmUp && time < duration) {
      consumed += fresh;
    }
    // The partitions of a topic have consecutive ids.
    int index = records.partition().id() - partitions.getFirst().partition.id();
    LogEntry entry = partitions.get(index).tree.entryWith(records.from(), records.end());
    if (entry != null) {
      latency.processed(entry, records.from(), records.end().offset(), time);
    }
  }

  private void assign(Owner owner, List<TopicPartition> partitions, long time) {
    for (TopicPartition partition : release(owner.node(), Set.copyOf(partitions))) {
      if (ongoing != null && rebalances.isEmpty()) {
        backlog(partition).releasedWhileForming();
        unassignedSince.put(partition, Math.max(time, formedBy));
      } else {
        unassignedSince.put(partition, time);
      }
    }
    if (owner.node().equals(evicted) && !partitions.isEmpty()) {
      evicted = null; // A static member can return without a rebalance.
    }
    for (TopicPartition partition : partitions) {
      ownersOf(partition).removeIf(other -> other.generation() <= owner.generation());
      ownersOf(partition).add(owner);
      backlog(partition).assigned(time);
      endUnassigned(partition, time);
    }
  }

  void stopped(NodeId node, long time) {
    release(node, Set.of()).forEach(partition -> unassignedSince.put(partition, time));
  }

  /** Takes all but the kept partitions from a member, and returns those left without an owner. */
  private List<TopicPartition> release(NodeId node, Set<TopicPartition> kept) {
    List<TopicPartition> released = new ArrayList<>();
    for (TopicPartition partition : backlogs.keySet()) {
      List<Owner> current = ownersOf(partition);
      if (!kept.contains(partition)
          && current.removeIf(owner -> owner.node().equals(node))
          && current.isEmpty()) {
        released.add(partition);
      }
    }
    return released;
  }

  private List<Owner> ownersOf(TopicPartition partition) {
    return owners.computeIfAbsent(partition, first -> new ArrayList<>());
  }

  /** Under KIP-848 the first member gets all partitions at once, before the others have joined. */
  private void beginRebalance(String reason, long time) {
    if (ongoing == null) {
      boolean isForming =
          rebalances.size() == 1 && time - rebalances.getFirst().from() < FORMING_NANOS;
      String cause = evicted == null ? reason : evicted + " exceeded max.poll.interval.ms";
      evicted = null;
      ongoing = isForming ? rebalances.removeFirst() : new Rebalance(time, time, cause);
    }
  }

  private void endUnassigned(TopicPartition partition, long time) {
    Long since = unassignedSince.remove(partition);
    if (since != null && since <= time) {
      unassigned.add(new PartitionSpan(partition.name(), since, time));
    }
  }

  private void endRebalance(long time) {
    if (ongoing != null) {
      rebalances.add(new Rebalance(ongoing.from(), time, ongoing.reason()));
      ongoing = null;
    }
  }

  GroupFigures figures(long end) {
    endRebalance(end);
    backlogs.keySet().forEach(partition -> endUnassigned(partition, end));
    return new GroupFigures(
        group.name(),
        switch (group.consumer().rebalanceProtocol()) {
          case EAGER -> "eager";
          case COOPERATIVE -> "cooperative";
          case CONSUMER -> "KIP-848";
        },
        backlogs.size(),
        sum(backlog -> backlog.processed),
        sum(backlog -> backlog.reprocessed),
        sum(ConsumerBacklog::skipped),
        lag.until(end),
        lag.peak(),
        KafkaMetricCalculator.longest(
                backlogs.values().stream().map(backlog -> backlog.longestStall(end)).toList())
            .filter(stall -> stall.length() > 0),
        unassigned,
        rebalances,
        evictions,
        new ConsumerLagDiagnosis(group, backlogs.size())
            .explain(
                evictions,
                1e9 * (double) sum(backlog -> backlog.arrived) / (double) Math.min(end, duration)),
        consumed,
        latency.finish(topic::isAcknowledged, end));
  }

  private long sum(ToLongFunction<ConsumerBacklog> figure) {
    return backlogs.values().stream().mapToLong(figure).sum();
  }

  private ConsumerBacklog backlog(TopicPartition partition) {
    return Objects.requireNonNull(backlogs.get(partition));
  }
}
