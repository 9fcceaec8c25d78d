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
import dev.faultline.protocols.kafka.config.KafkaConfig;
import dev.faultline.protocols.kafka.config.RebalanceProtocol;
import dev.faultline.protocols.kafka.config.ResolvedConsumerGroup;
import dev.faultline.protocols.kafka.log.LogEntry;
import dev.faultline.protocols.kafka.metadata.TopicPartition;
import dev.faultline.protocols.kafka.results.KafkaMetricCalculator;
import dev.faultline.protocols.kafka.results.KafkaRunMetrics.GroupFigures;
import dev.faultline.protocols.kafka.results.KafkaRunMetrics.PartitionSpan;
import dev.faultline.protocols.kafka.results.KafkaRunMetrics.Rebalance;
import dev.faultline.protocols.kafka.results.KafkaRunMetrics.StartUp;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/** Follows the assignments, rebalances and backlogs of one group. */
final class ConsumerGroupMetricCollector {
  /** Members that join within this time of the first one form the group together. */
  private static final long FORMING_NANOS = 1_000_000_000;

  /** A group keeps up if records wait at most this much longer than its settings explain. */
  private static final long NORMAL_WAIT_NANOS = 1_000_000_000;

  private record Owner(NodeId node, int generation) {}

  private final ResolvedConsumerGroup group;
  private final List<PartitionMetricCollector> partitions;
  private final Optional<TopicMetricCollector> output;
  private final GroupStartUpDetector startUp;
  private final EndToEndLatencyCollector latency;
  private final ConsumerLagSeries lag;
  private final long formedBy;
  private final List<ConsumerBacklog> backlogs = new ArrayList<>();

  /** A member that applies an older assignment late owns a partition beside its successor. */
  private final Map<TopicPartition, List<Owner>> owners = new HashMap<>();

  private final Map<TopicPartition, Long> unassignedSince = new TreeMap<>();
  private final List<PartitionSpan> unassigned = new ArrayList<>();
  private final List<Rebalance> rebalances = new ArrayList<>();
  private final long loadPeakEnd;
  private final long warmUp;
  private final long duration;
  private boolean hasFormed;
  private boolean hasFaultStarted;
  private long measuredFrom;
  private long consumed;
  private @Nullable Rebalance ongoing;
  private long evictions;

  /** The consumer whose late poll causes the next rebalance. The coordinator only sees it leave. */
  private @Nullable NodeId evicted;

  ConsumerGroupMetricCollector(
      ResolvedConsumerGroup group,
      KafkaConfig config,
      TopicMetricCollector topic,
      Optional<TopicMetricCollector> output,
      List<PartitionMetricCollector> partitions,
      long loadPeakEnd,
      long warmUp,
      long duration) {
    this.group = group;
    this.output = output;
    this.partitions = partitions;
    this.loadPeakEnd = loadPeakEnd;
    this.warmUp = warmUp;
    this.measuredFrom = warmUp;
    this.duration = duration;
    this.lag = new ConsumerLagSeries(warmUp, duration);
    BrokerConfig broker = config.broker();
    // Without faults, a group forms in two initial delays or, under KIP-848, two heartbeats.
    Duration step =
        group.consumer().rebalanceProtocol() == RebalanceProtocol.CONSUMER
            ? broker.groupConsumerHeartbeatInterval()
            : broker.groupInitialRebalanceDelay();
    this.formedBy = 2 * step.toNanos() + FORMING_NANOS;
    this.latency = new EndToEndLatencyCollector(topic, warmUp, duration);
    this.startUp =
        new GroupStartUpDetector(
            NORMAL_WAIT_NANOS
                + group.consumer().fetchMaxWait().toNanos()
                + (group.consumer().readsCommitted() ? config.commitInterval().toNanos() : 0));
    topic.readers.add(this);
    for (PartitionMetricCollector each : partitions) {
      ConsumerBacklog backlog =
          new ConsumerBacklog(
              each.partition.name(), group.consumer().readsCommitted(), lag, warmUp, formedBy);
      backlogs.add(backlog);
      each.backlogs.add(backlog);
    }
  }

  void on(GroupFact fact, NodeId node, long time) {
    switch (fact) {
      case Processed records -> processed(records, time);
      case Resumed resumed -> advance(resumed.partition(), resumed.offset(), time);
      case PositionReset reset -> reset(reset.partition(), reset.to(), time);
      case Assigned assigned -> {
        assign(new Owner(node, assigned.generation()), assigned.partitions(), time);
        checkFormed(time);
      }
      case RebalanceStarted started -> beginRebalance(started.reason(), time);
      case RebalanceCompleted completed -> {
        endRebalance(time);
        checkFormed(time);
      }
      case PollIntervalExceeded exceeded -> {
        evictions++;
        evicted = ongoing == null ? node : null;
      }
      case MemberSessionExpired expired -> {}
    }
  }

  void faultStarted() {
    hasFaultStarted = true;
  }

  private void processed(Processed records, long time) {
    int fresh = backlog(records.partition()).processed(records.from(), records.end(), time);
    if (time >= measuredFrom && time < duration) {
      consumed += fresh;
    }
    PartitionMetricCollector partition = partitions.get(indexOf(records.partition()));
    LogEntry entry = partition.tree.entryWith(records.from(), records.end());
    if (entry != null) {
      latency.processed(entry, records.from(), records.end().offset(), time);
    }
    checkStartUp(fresh, time);
  }

  private void reset(TopicPartition partition, long offset, long time) {
    long logStart = partitions.get(indexOf(partition)).logStartOffset();
    backlog(partition).resetTo(offset, logStart, time);
    checkStartUp(0, time);
  }

  private void advance(TopicPartition partition, long offset, long time) {
    backlog(partition).advanceTo(offset, time);
    checkStartUp(0, time);
  }

  private void checkFormed(long time) {
    if (!hasFormed && ongoing == null) {
      hasFormed =
          partitions.stream()
              .noneMatch(each -> each.exists() && ownersOf(each.partition).isEmpty());
      checkStartUp(0, time);
    }
  }

  /**
   * Without a warm-up, restarts the measurement of throughput and latency when the start-up ends,
   * unless that would leave out the effect of a fault or of a peak of load, or over three quarters
   * of the time.
   */
  private void checkStartUp(int processed, long time) {
    if (startUp.isOver() || !hasFormed) {
      return;
    }
    boolean isOver = startUp.observe(lag.current(), processed, time);
    if (startUp.reachedMinimumAt(time)) {
      latency.extendStartUp(time);
    }
    if (!isOver) {
      return;
    }
    if (warmUp == 0 && !hasFaultStarted && time < loadPeakEnd && duration - time >= duration / 4) {
      measuredFrom = time;
      consumed = 0;
      latency.clear();
      output.ifPresent(topic -> topic.measureFrom(time));
    }
    if (processed > 0) {
      // The groups that read its output have yet to process what it has caught up with.
      output.ifPresent(topic -> topic.readers.forEach(reader -> reader.startUp.resume()));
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
    for (PartitionMetricCollector each : partitions) {
      TopicPartition partition = each.partition;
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
      if (isForming || (time < formedBy && !hasFaultStarted)) {
        hasFormed = false;
        startUp.resume();
      }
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
    int count = (int) partitions.stream().filter(PartitionMetricCollector::exists).count();
    endRebalance(end);
    partitions.forEach(each -> endUnassigned(each.partition, end));
    return new GroupFigures(
        group.name(),
        switch (group.consumer().rebalanceProtocol()) {
          case EAGER -> "eager";
          case COOPERATIVE -> "cooperative";
          case CONSUMER -> "KIP-848";
        },
        count,
        sum(backlog -> backlog.processed),
        sum(backlog -> backlog.reprocessed),
        sum(ConsumerBacklog::skipped),
        sum(ConsumerBacklog::expired),
        lag.until(end),
        lag.peak(),
        KafkaMetricCalculator.longest(
                backlogs.stream().map(backlog -> backlog.longestStall(end)).toList())
            .filter(stall -> stall.length() > 0),
        unassigned,
        rebalances,
        evictions,
        new ConsumerLagDiagnosis(group, count)
            .explain(
                evictions,
                1e9 * (double) sum(backlog -> backlog.arrived) / (double) Math.min(end, duration)),
        consumed,
        latency.finish(measuredFrom, end),
        new StartUp(startUp.end(), measuredFrom, latency.afterStartUp()));
  }

  long skippedByReset() {
    return sum(ConsumerBacklog::skippedByReset);
  }

  private long sum(ToLongFunction<ConsumerBacklog> figure) {
    return backlogs.stream().mapToLong(figure).sum();
  }

  private ConsumerBacklog backlog(TopicPartition partition) {
    return backlogs.get(indexOf(partition));
  }

  /** The partitions of a topic have consecutive ids. */
  private int indexOf(TopicPartition partition) {
    return partition.id() - partitions.getFirst().partition.id();
  }
}
