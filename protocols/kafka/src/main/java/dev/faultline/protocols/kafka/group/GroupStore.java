package dev.faultline.protocols.kafka.group;

import dev.faultline.protocols.kafka.log.LogEntry;
import dev.faultline.protocols.kafka.log.LogRecord;
import dev.faultline.protocols.kafka.log.LogRecord.CommittedOffset;
import dev.faultline.protocols.kafka.log.LogRecord.GroupMetadata;
import dev.faultline.protocols.kafka.log.LogRecord.GroupOffset;
import dev.faultline.protocols.kafka.log.LogRecord.Marker;
import dev.faultline.protocols.kafka.log.ProducerEpoch;
import dev.faultline.protocols.kafka.log.RecordBatch;
import dev.faultline.protocols.kafka.metadata.TopicPartition;
import dev.faultline.protocols.kafka.replica.PartitionLeader;
import dev.faultline.protocols.kafka.rpc.ErrorCode;
import dev.faultline.protocols.kafka.rpc.Response;
import dev.faultline.protocols.kafka.rpc.Response.OffsetFetchResponse;
import dev.faultline.protocols.kafka.rpc.Response.StatusResponse;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.ToLongFunction;

/** The state of one group, as its partition of the offsets topic has it. */
final class GroupStore {
  /** An offset with its place in the log; the latest write wins, not the latest commit. */
  private record Versioned(GroupOffset value, long version) {}

  private final PartitionLeader leader;
  private final DeferredResponseQueue responses;
  private final Map<TopicPartition, Versioned> offsets = new HashMap<>();
  private final Map<Long, List<Versioned>> pendingByProducer = new LinkedHashMap<>();
  private GroupMetadata metadata = new GroupMetadata(0, List.of());
  private long replayed;

  GroupStore(PartitionLeader leader, DeferredResponseQueue responses) {
    this.leader = leader;
    this.responses = responses;
    replay();
  }

  /** Applies the new part of the log, which includes the markers of transaction coordinators. */
  private void replay() {
    for (LogEntry entry : leader.log().readFrom(replayed)) {
      entry.batch().records().forEach(record -> apply(entry, record));
      replayed = entry.endOffset();
    }
  }

  private void apply(LogEntry entry, LogRecord record) {
    long producer = entry.batch().producer().id();
    if (record instanceof GroupMetadata stored) {
      metadata = stored;

    } else if (record instanceof GroupOffset offset && entry.batch().transactional()) {
      pendingByProducer
          .computeIfAbsent(producer, first -> new ArrayList<>())
          .add(new Versioned(offset, entry.baseOffset()));
    } else if (record instanceof GroupOffset offset) {
      put(new Versioned(offset, entry.baseOffset()));
    } else if (record instanceof Marker marker) {
      List<Versioned> pending = pendingByProducer.remove(producer);
      if (pending != null && marker.commit()) {
        pending.forEach(this::put);
      }
    }
  }

  private void put(Versioned offset) {
    offsets.merge(
        offset.value().partition(),
        offset,
        (old, next) -> next.version() > old.version() ? next : old);
  }

  boolean isUnloaded() {
    return leader.hasResigned();
  }

  GroupMetadata metadata() {
    return metadata;
  }

  void write(ProducerEpoch producer, List<? extends LogRecord> records) {
    leader.append(RecordBatch.internal(producer, records));
    replay();
  }

  /**
   * KIP-447: a new owner waits for the open transactions of the previous one.
   *
   * @param absent the offset of a partition for which nothing is committed
   */
  Response fetch(List<TopicPartition> partitions, ToLongFunction<TopicPartition> absent) {
    replay();
    if (pendingByProducer.values().stream()
        .flatMap(List::stream)
        .anyMatch(each -> partitions.contains(each.value().partition()))) {
      return new StatusResponse(ErrorCode.UNSTABLE_OFFSET_COMMIT);
    }
    return new OffsetFetchResponse(
        partitions.stream()
            .map(each ->
                offsets.containsKey(each)
                    ? offsets.get(each).value()
                    : new CommittedOffset(each, absent.applyAsLong(each)))
            .toList());
  }

  /** Responds once the whole log is committed. */
  void respondAfterOffsets(Response response, Consumer<Response> respond) {
    responses.add(leader.log().endOffset(), response, respond);
  }

  /** Runs an action when this broker stops being the coordinator. */
  void whenUnloaded(Runnable action) {
    leader.whenCommitted(Long.MAX_VALUE, error -> action.run());
  }
}
