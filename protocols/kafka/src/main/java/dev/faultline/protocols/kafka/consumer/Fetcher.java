package dev.faultline.protocols.kafka.consumer;

import dev.faultline.node.Context;
import dev.faultline.node.Timer;
import dev.faultline.protocols.kafka.KafkaFact.PositionReset;
import dev.faultline.protocols.kafka.KafkaFact.Resumed;
import dev.faultline.protocols.kafka.client.CoordinatorClient;
import dev.faultline.protocols.kafka.client.MetadataCache;
import dev.faultline.protocols.kafka.config.ConsumerConfig;
import dev.faultline.protocols.kafka.config.OffsetReset;
import dev.faultline.protocols.kafka.log.LogEntry;
import dev.faultline.protocols.kafka.log.LogPosition;
import dev.faultline.protocols.kafka.log.LogRecord.GroupOffset;
import dev.faultline.protocols.kafka.log.LogRecord.OffsetAndEpoch;
import dev.faultline.protocols.kafka.metadata.TopicPartition;
import dev.faultline.protocols.kafka.rpc.Backoff;
import dev.faultline.protocols.kafka.rpc.ClientConnection;
import dev.faultline.protocols.kafka.rpc.ErrorCode;
import dev.faultline.protocols.kafka.rpc.NetworkClient;
import dev.faultline.protocols.kafka.rpc.Request.Fetch;
import dev.faultline.protocols.kafka.rpc.Request.FetchIsolation;
import dev.faultline.protocols.kafka.rpc.Request.FetchParams;
import dev.faultline.protocols.kafka.rpc.Request.FetchPosition;
import dev.faultline.protocols.kafka.rpc.Request.OffsetFetch;
import dev.faultline.protocols.kafka.rpc.Response;
import dev.faultline.protocols.kafka.rpc.Response.Diverged;
import dev.faultline.protocols.kafka.rpc.Response.FetchFailed;
import dev.faultline.protocols.kafka.rpc.Response.FetchResponse;
import dev.faultline.protocols.kafka.rpc.Response.FetchResult;
import dev.faultline.protocols.kafka.rpc.Response.Fetched;
import dev.faultline.protocols.kafka.rpc.Response.OffsetFetchResponse;
import dev.faultline.protocols.kafka.rpc.Response.OutOfRange;
import dev.faultline.values.NodeId;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The assigned partitions of a consumer: their positions, and the records fetched ahead. */
public final class Fetcher {
  private static final class Cursor {
    final TopicPartition partition;
    final Deque<LogEntry> buffered = new ArrayDeque<>();

    /** Where the next fetch begins; null until the committed offset is known. */
    @Nullable LogPosition fetchFrom;

    /** The offset of the next record that a poll returns. */
    long position;

    /** The leader epoch of the record before the position, or -1. */
    int epoch = -1;

    /** The latest request; a response to any other is stale. */
    @Nullable FetchPosition requested;

    /** Whether a leader has answered a fetch without an error. */
    boolean isAnswered;

    /** Whether the position comes from a reset, for lack of a committed offset. */
    boolean isInitial;

    Cursor(TopicPartition partition) {
      this.partition = partition;
    }

    void seek(long offset) {
      seek(new LogPosition(-1, offset));
    }

    void seek(LogPosition to) {
      position = to.offset();
      epoch = to.epoch();
      fetchFrom = to;
    }
  }

  private final Context<?> context;
  private final String group;
  private final ConsumerConfig config;
  private final NetworkClient network;
  private final MetadataCache metadata;
  private final @Nullable CoordinatorClient coordinator;
  private final Runnable onRecords;
  private final FetchParams params;
  private final SortedMap<TopicPartition, Cursor> cursors = new TreeMap<>();
  private final Map<NodeId, Source> sources = new LinkedHashMap<>();
  private final Deque<Cursor> withRecords = new ArrayDeque<>();

  /** Without a coordinator, partitions can only be assigned by {@link #seek}. */
  public Fetcher(
      Context<?> context,
      String group,
      ConsumerConfig config,
      NetworkClient network,
      MetadataCache metadata,
      @Nullable CoordinatorClient coordinator,
      Runnable onRecords) {
    this.context = context;
    this.group = group;
    this.network = network;
    this.metadata = metadata;
    this.coordinator = coordinator;
    this.onRecords = onRecords;
    this.config = config;
    this.params =
        new FetchParams(
            config.readsCommitted() ? FetchIsolation.TXN_COMMITTED : FetchIsolation.HIGH_WATERMARK,
            -1,
            config.fetchMaxWait(),
            config.fetchMinBytes(),
            config.maxPartitionFetchBytes());
  }

  List<TopicPartition> assigned() {
    return List.copyOf(cursors.keySet());
  }

  /** Changes the assignment; new partitions start at the group's committed offsets. */
  void assign(List<TopicPartition> partitions) {
    cursors.keySet().retainAll(Set.copyOf(partitions));
    withRecords.removeIf(cursor -> !isAssigned(cursor));
    List<TopicPartition> added =
        partitions.stream().filter(each -> !cursors.containsKey(each)).toList();
    List<Cursor> fresh =
        added.stream().map(each -> cursors.computeIfAbsent(each, Cursor::new)).toList();
    if (!added.isEmpty()) {
      Objects.requireNonNull(coordinator)
          .call(
              new OffsetFetch(added),
              () -> fresh.stream().anyMatch(this::isAssigned),
              response -> resume(fresh, response));
    }
    reroute();
  }

  /** Adds a partition at an offset of the application's choice, before the first fetch. */
  public void seek(TopicPartition partition, long offset) {
    cursors.computeIfAbsent(partition, Cursor::new).seek(offset);
  }

  /** Returns whether records of an assigned partition wait for a poll. */
  public boolean hasRecords(TopicPartition partition) {
    return !Objects.requireNonNull(cursors.get(partition)).buffered.isEmpty();
  }

  /** Returns whether no leader has answered for a partition, although it could be asked. */
  public boolean awaitsLeader(TopicPartition partition) {
    Cursor cursor = Objects.requireNonNull(cursors.get(partition));
    return !cursor.isAnswered && sourceOf(cursor).filter(Source::hasBufferedRecords).isEmpty();
  }

  /** Returns to the committed offsets. */
  void rewind() {
    List<TopicPartition> partitions = assigned();
    cursors.clear();
    assign(partitions);
  }

  private boolean isAssigned(Cursor cursor) {
    return cursor.equals(cursors.get(cursor.partition));
  }

  private void resume(List<Cursor> fresh, Response response) {
    if (response instanceof OffsetFetchResponse(List<GroupOffset> offsets)) {
      for (int i = 0; i < fresh.size(); i++) {
        Cursor cursor = fresh.get(i);
        if (isAssigned(cursor)) {
          // The leader refuses an absent offset as out of range, which stands for ListOffsets.
          cursor.seek(new LogPosition(offsets.get(i).leaderEpoch(), offsets.get(i).offset()));
          context.report(new Resumed(group, cursor.partition, cursor.position));
        }
      }
      reroute();
    }
  }

  /** Returns the offsets after the records that have been polled. */
  List<GroupOffset> positions() {
    return cursors.values().stream()
        .filter(each -> each.fetchFrom != null && each.position != GroupOffset.NONE)
        .map(this::position)
        .toList();
  }

  /** Returns the positions that were reset for lack of a committed offset, each once. */
  List<GroupOffset> takeInitialPositions() {
    List<GroupOffset> initial = new ArrayList<>();
    for (Cursor cursor : cursors.values()) {
      if (cursor.isInitial) {
        cursor.isInitial = false;
        initial.add(position(cursor));
      }
    }
    return initial;
  }

  private GroupOffset position(Cursor cursor) {
    return new OffsetAndEpoch(cursor.partition, cursor.position, cursor.epoch);
  }

  /** Returns up to {@code max.poll.records} records, and fetches ahead where none are left. */
  public List<PolledRecords> poll() {
    List<PolledRecords> polled = new ArrayList<>();
    long left = config.maxPollRecords();
    while (left > 0 && !withRecords.isEmpty()) {
      Cursor cursor = withRecords.getFirst();
      LogEntry entry = cursor.buffered.getFirst();
      long from = Math.max(cursor.position, entry.baseOffset());
      cursor.position = Math.min(entry.endOffset(), from + left);
      cursor.epoch = entry.leaderEpoch();
      left -= cursor.position - from;
      polled.add(
          new PolledRecords(
              cursor.partition,
              entry,
              from,
              new LogPosition(entry.leaderEpoch(), cursor.position)));
      if (cursor.position == entry.endOffset()) {
        cursor.buffered.removeFirst();
      }
      if (cursor.buffered.isEmpty()) {
        withRecords.removeFirst();
        cursor.seek(Objects.requireNonNull(cursor.fetchFrom));
        sourceOf(cursor).ifPresent(Source::fetch);
      }
    }
    return polled;
  }

  /** Groups the partitions by their current leaders. */
  public void reroute() {
    sources.values().forEach(source -> source.led.clear());
    for (Cursor cursor : cursors.values()) {
      if (cursor.fetchFrom != null) {
        sourceOf(cursor).ifPresent(source -> source.led.add(cursor));
      }
    }
    sources.values().forEach(Source::fetch);
  }

  private Optional<Source> sourceOf(Cursor cursor) {
    return metadata
        .leader(cursor.partition)
        .map(leader -> sources.computeIfAbsent(leader, Source::new));
  }

  /** A broker, with the assigned partitions that it leads, and at most one fetch in flight. */
  private final class Source {
    private final List<Cursor> led = new ArrayList<>();
    private final Timer backoff = context.timer("fetch backoff", this::fetch);
    private final ClientConnection connection;
    private boolean inFlight;

    Source(NodeId broker) {
      this.connection = network.to(broker);
    }

    void fetch() {
      if (inFlight || led.isEmpty() || hasBufferedRecords()) {
        return;
      }
      List<FetchPosition> positions = new ArrayList<>(led.size());
      for (Cursor cursor : led) {
        cursor.requested =
            new FetchPosition(
                cursor.partition,
                metadata.state(cursor.partition).leaderEpoch(),
                Objects.requireNonNull(cursor.fetchFrom));
        positions.add(cursor.requested);
      }
      inFlight = true;
      connection.send(new Fetch(params, positions), config.requestTimeout(), this::received);
    }

    private boolean hasBufferedRecords() {
      for (Cursor cursor : led) {
        if (!cursor.buffered.isEmpty()) {
          return true;
        }
      }
      return false;
    }

    private void received(Response response) {
      inFlight = false;
      boolean failed = response.error() != ErrorCode.NONE;
      if (response instanceof FetchResponse fetched) {
        for (FetchResult result : fetched.results()) {
          if (isFromDeposedLeader(result)) {
            failed = true;
          } else {
            failed |= result instanceof FetchFailed;
            apply(result);
          }
        }
      }
      if (failed) {
        metadata.requestUpdate();
        backoff.restart(Backoff.atLeastMinimum(config.retryBackoff()));
      } else {
        fetch();
      }
      onRecords.run();
    }
  }

  /** KIP-320: a leader that is older than the position's epoch says nothing about a truncation. */
  private boolean isFromDeposedLeader(FetchResult result) {
    return result instanceof Diverged
        && result.request().currentLeaderEpoch() < result.request().from().epoch();
  }

  private void apply(FetchResult result) {
    Cursor cursor = cursors.get(result.request().partition());
    if (cursor == null || !result.request().equals(cursor.requested)) {
      return;
    }
    cursor.requested = null;
    cursor.isAnswered |= !(result instanceof FetchFailed);
    switch (result) {
      case Fetched fetched -> buffer(cursor, fetched);
      case Diverged diverged ->
          reset(cursor, Math.min(cursor.position, diverged.epochEnd().offset()));
      case OutOfRange range ->
          reset(
              cursor,
              config.autoOffsetReset() == OffsetReset.EARLIEST ? range.earliest() : range.latest());
      case FetchFailed failed -> metadata.update(cursor.partition, failed.current());
    }
  }

  private void buffer(Cursor cursor, Fetched fetched) {
    cursor.fetchFrom = fetched.next();
    if (cursor.buffered.addAll(fetched.entries())) {
      withRecords.addLast(cursor);
    } else {
      cursor.seek(fetched.next());
    }
  }

  private void reset(Cursor cursor, long offset) {
    context.report(new PositionReset(group, cursor.partition, cursor.position, offset));
    cursor.isInitial = cursor.position == GroupOffset.NONE;
    cursor.seek(offset);
  }
}
