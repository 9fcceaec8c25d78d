package dev.faultline.protocols.kafka.metrics;

import dev.faultline.protocols.kafka.KafkaFact.Appended;
import dev.faultline.protocols.kafka.KafkaFact.BecameLeader;
import dev.faultline.protocols.kafka.KafkaFact.Committed;
import dev.faultline.protocols.kafka.KafkaFact.LogRecovered;
import dev.faultline.protocols.kafka.KafkaFact.PartitionChanged;
import dev.faultline.protocols.kafka.KafkaFact.Replicated;
import dev.faultline.protocols.kafka.KafkaFact.ReplicationFact;
import dev.faultline.protocols.kafka.KafkaFact.SegmentsDeleted;
import dev.faultline.protocols.kafka.KafkaFact.Truncated;
import dev.faultline.protocols.kafka.config.ResolvedTopicConfig;
import dev.faultline.protocols.kafka.history.AppendedBatchHistory;
import dev.faultline.protocols.kafka.history.OpenTransactions;
import dev.faultline.protocols.kafka.log.LogEntry;
import dev.faultline.protocols.kafka.log.LogPosition;
import dev.faultline.protocols.kafka.metadata.PartitionState;
import dev.faultline.protocols.kafka.metadata.TopicPartition;
import dev.faultline.protocols.kafka.results.KafkaRunMetrics.PartitionSpan;
import dev.faultline.protocols.kafka.results.KafkaRunMetrics.PartitionTimeline;
import dev.faultline.protocols.kafka.results.KafkaRunMetrics.ReplicationState;
import dev.faultline.values.NodeId;
import dev.faultline.values.NodeIdMap;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/** Follows the leader, the ISR and the committed log of one partition. */
final class PartitionMetricCollector {
  private static final long APPEND_RESOLUTION = 100_000_000;

  record Append(LogPosition end, long time) {}

  final TopicPartition partition;

  /** The records that wait for each group that consumes the partition. */
  final List<ConsumerBacklog> backlogs = new ArrayList<>();

  final AppendedBatchHistory tree = new AppendedBatchHistory();

  private final List<NodeId> brokers;
  private final NodeIdMap<LogPosition> ends = new NodeIdMap<>();
  private final NodeIdMap<Long> logStarts = new NodeIdMap<>();
  private final List<ReplicationState> states = new ArrayList<>();
  private final ReplicaSizeTracker sizes = new ReplicaSizeTracker();
  private final OpenTransactions open = new OpenTransactions();
  private final Deque<Append> uncommitted = new ArrayDeque<>();

  /** The ends of committed logs that a later leader did not have in full. */
  private final List<LogPosition> abandoned = new ArrayList<>();

  /** The times at which batches were appended, at most ten a second in each epoch. */
  private final List<Append> appends = new ArrayList<>();

  private PartitionState state;
  private LogPosition committed = LogPosition.START;

  /** The log of the latest leader, as it was when that last appended to it. */
  private LogPosition leaderLog = LogPosition.START;

  /** What former leaders had deleted, and their followers with them. */
  private long inheritedLogStart;

  private Optional<NodeId> latestLeader;
  private int leaderEpoch;
  private Optional<NodeId> runningLeader;

  PartitionMetricCollector(TopicPartition partition, PartitionState initial, List<NodeId> brokers) {
    this.brokers = brokers;
    this.partition = partition;
    this.state = initial;
    this.runningLeader = initial.leader();
    this.latestLeader = initial.leader();
    record(0);
  }

  void on(ReplicationFact fact, NodeId node, long time) {
    switch (fact) {
      case Appended appended -> appended(node, appended.entry(), time);
      case Replicated replicated -> ends.put(node, replicated.end());
      case Committed commit -> committed(commit.end(), time);
      case Truncated truncated -> shortened(node, truncated.end());
      case LogRecovered recovered -> shortened(node, recovered.end());
      case BecameLeader leader -> elected(node, leader.epoch(), time);
      case SegmentsDeleted deleted -> {
        brokers.forEach(this::sampleSize);
        logStarts.put(node, deleted.logStartOffset());
      }
      case PartitionChanged change -> {
        if (change.state().partitionEpoch() > state.partitionEpoch()) {
          state = change.state();
          record(time);
        }
      }
    }
  }

  private void shortened(NodeId broker, LogPosition end) {
    sampleSize(broker);
    ends.put(broker, end);
  }

  /** A follower deletes what its leader has deleted, and does not report that. */
  private void sampleSize(NodeId broker) {
    sizes.sample(
        broker,
        Math.max(logStartOffset(), logStarts.getOrDefault(broker, 0L)),
        ends.getOrDefault(broker, LogPosition.START).offset());
  }

  private void appended(NodeId leader, LogEntry entry, long time) {
    tree.add(entry);
    sizes.appended(entry);
    LogPosition end = entry.end();
    ends.put(leader, end);
    if (appends.isEmpty()
        || appends.getLast().end().epoch() != end.epoch()
        || time - appends.getLast().time() >= APPEND_RESOLUTION) {
      appends.add(new Append(end, time));
    }
    if (entry.leaderEpoch() == leaderEpoch) {
      leaderLog = end;
      if (entry.batch().marker() == null) {
        uncommitted.addLast(new Append(end, time));
      }
    }
  }

  private void elected(NodeId leader, int epoch, long time) {
    if (epoch >= leaderEpoch) {
      inheritedLogStart = logStartOffset();
      latestLeader = Optional.of(leader);
      leaderEpoch = epoch;
      leaderLog = ends.getOrDefault(leader, LogPosition.START);
      runningLeader = Optional.of(leader);
      committed = survivingPart(committed);
      backlogs.forEach(backlog -> backlog.discard(committed.offset(), entry -> true, time));
      uncommitted.removeIf(append -> !tree.contains(leaderLog, append.end()));
      record(time);
    }
  }

  private void committed(LogPosition end, long time) {
    LogPosition surviving = survivingPart(end);
    if (surviving.offset() > committed.offset()) {
      tree.forEach(committed.offset(), surviving, entry -> offer(entry, time));
      committed = surviving;
    }
  }

  /** Returns what the leader has of a committed log, and remembers the log if that is not all. */
  private LogPosition survivingPart(LogPosition end) {
    LogPosition surviving = tree.commonPrefix(end, leaderLog);
    if (surviving.offset() < end.offset()) {
      abandoned.add(end);
    }
    return surviving;
  }

  /** Compares with the last leader, because a further election can bring records back. */
  private long committedLost() {
    Set<LogPosition> seen = new HashSet<>();
    List<LogEntry> lost = new ArrayList<>();
    for (LogPosition end : abandoned.reversed()) {
      if (!seen.contains(end)) {
        tree.forEach(
            tree.commonPrefix(end, leaderLog).offset(),
            end,
            entry -> {
              if (seen.add(entry.end())) {
                lost.add(entry);
              }
            });
      }
    }
    return lost.stream().mapToLong(entry -> entry.endOffset() - entry.baseOffset()).sum();
  }

  private void offer(LogEntry entry, long time) {
    List<LogEntry> decided = open.add(entry);
    boolean isKnown =
        !uncommitted.isEmpty() && uncommitted.getFirst().end().offset() <= entry.endOffset();
    long appendedAt = isKnown ? uncommitted.removeFirst().time() : time;
    for (ConsumerBacklog backlog : backlogs) {
      if (entry.batch().marker() == null) {
        backlog.waitsSince(appendedAt);
        backlog.add(entry, time);
      } else if (backlog.readsCommitted
          && OpenTransactions.isAbortMarker(entry)
          && !decided.isEmpty()) {
        long producer = entry.batch().producer().id();
        backlog.discard(
            decided.getFirst().baseOffset(),
            each -> each.batch().producer().id() == producer,
            time);
      }
    }
  }

  void stopped(NodeId node, long time) {
    if (runningLeader.equals(Optional.of(node))) {
      runningLeader = Optional.empty();
      record(time);
    }
  }

  void runEnded(long end) {
    if (!uncommitted.isEmpty()) {
      backlogs.forEach(backlog -> backlog.neverCommitted(uncommitted.getFirst().time(), end));
    }
  }

  /** Returns the first offset that retention has kept on the latest leader. */
  long logStartOffset() {
    return Math.max(inheritedLogStart, latestLeader.map(logStarts::get).orElse(0L));
  }

  /** Returns the most records that a broker's replica has held at once. */
  long mostRecords(NodeId broker) {
    sampleSize(broker);
    return sizes.peak(broker);
  }

  List<NodeId> inSync() {
    return state.isr();
  }

  /** Returns whether appends never paused for a quarter of the period that ends now. */
  boolean hasAppendedSteadily(long from, long now) {
    long next = now;
    for (Append append : appends.reversed()) {
      if (next <= from || next - append.time() > (now - from) / 4) {
        break;
      }
      next = append.time();
    }
    return next <= from;
  }

  /** Returns when the log of the latest leader grew, at most ten times a second. */
  List<Append> survivingAppends() {
    return appends.stream().filter(append -> tree.contains(leaderLog, append.end())).toList();
  }

  boolean isLatestLeader(NodeId broker) {
    return latestLeader.equals(Optional.of(broker));
  }

  boolean exists() {
    return state.exists();
  }

  private void record(long time) {
    if (!exists()) {
      return;
    }
    Optional<NodeId> leader = runningLeader.filter(any -> leaderEpoch == state.leaderEpoch());
    if (states.isEmpty()
        || !states.getLast().leader().equals(leader)
        || !states.getLast().inSync().equals(state.isr())) {
      states.add(new ReplicationState(time, leader, state.isr()));
    }
  }

  /** Returns roughly when the records were appended that the latest leader lacks. */
  List<PartitionSpan> truncatedAppends() {
    return appends.stream()
        .filter(append -> !tree.contains(leaderLog, append.end()))
        .map(append ->
            new PartitionSpan(partition.name(), append.time(), append.time() + APPEND_RESOLUTION))
        .toList();
  }

  /** Visits the batches in the log of the latest leader. */
  void readLog(Consumer<LogEntry> action) {
    tree.forEach(0, leaderLog, action);
  }

  PartitionTimeline timeline(ResolvedTopicConfig topic) {
    return new PartitionTimeline(
        partition.name(),
        topic.isInternal(),
        topic.replicationFactor(),
        topic.minInSync(),
        states,
        committedLost());
  }
}
