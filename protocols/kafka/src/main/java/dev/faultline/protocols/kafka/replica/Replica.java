package dev.faultline.protocols.kafka.replica;

import dev.faultline.disk.Cell;
import dev.faultline.node.Context;
import dev.faultline.protocols.kafka.KafkaClusterSetup;
import dev.faultline.protocols.kafka.KafkaFact.SegmentsDeleted;
import dev.faultline.protocols.kafka.KafkaFact.Truncated;
import dev.faultline.protocols.kafka.config.ResolvedTopicConfig;
import dev.faultline.protocols.kafka.log.LogEntry;
import dev.faultline.protocols.kafka.log.PartitionLog;
import dev.faultline.protocols.kafka.log.RetentionPolicy;
import dev.faultline.protocols.kafka.metadata.TopicPartition;
import java.util.ArrayDeque;
import java.util.Deque;

/** One broker's copy of a partition, whether it leads or follows. */
public final class Replica {
  private record Checkpoint(long highWatermark, long logStartOffset) {}

  final Context<?> context;
  final KafkaClusterSetup setup;
  final TopicPartition partition;
  final ResolvedTopicConfig topic;
  final PartitionLog log;

  long highWatermark;
  long logStartOffset;

  private final LogDirectory directory;
  private final Cell<Checkpoint> checkpoints;

  /** The base offset of each append that waits for its flush, or for a slow disk. */
  private final Deque<Long> flushing = new ArrayDeque<>();

  private Runnable onFlushed = () -> {};
  private long unflushedRecords;

  Replica(
      Context<?> context,
      KafkaClusterSetup setup,
      LogDirectory directory,
      TopicPartition partition) {
    this.directory = directory;
    this.context = context;
    this.setup = setup;
    this.partition = partition;
    this.topic = setup.layout().topic(partition);
    this.log = new PartitionLog(context.disk().journal(partition.name()));
    this.checkpoints = context.disk().cell(partition.name() + " checkpoint");
    this.highWatermark = Math.min(lastCheckpoint().highWatermark(), log.endOffset());
    this.logStartOffset = Math.min(lastCheckpoint().logStartOffset(), highWatermark);
  }

  /** Appends a batch, and starts a flush if {@code flush.messages} records are unflushed. */
  void append(LogEntry entry) {
    unflushedRecords += entry.batch().size();
    boolean flushes = unflushedRecords >= topic.flushMessages();
    if (flushes) {
      directory.requireSync();
    } else {
      directory.requireRoom();
    }
    log.append(entry);
    if (flushes) {
      unflushedRecords = 0;
      directory.flush(beginWait(entry));
    } else if (directory.isSlow()) {
      directory.afterSlowAppend(beginWait(entry));
    }
  }

  /** Notes that an append waits for the disk, and returns the action that ends the wait. */
  private Runnable beginWait(LogEntry entry) {
    flushing.addLast(entry.baseOffset());
    return () -> {
      flushing.removeFirstOccurrence(entry.baseOffset());
      onFlushed.run();
    };
  }

  /** Sets the listener for completed flushes, which is the replica's current role. */
  void onFlushed(Runnable listener) {
    onFlushed = listener;
  }

  boolean isFlushing() {
    return !flushing.isEmpty();
  }

  /** Returns the offset up to which appends have returned; in Kafka a flush blocks its append. */
  long writtenOffset() {
    return isFlushing() ? flushing.getFirst() : log.endOffset();
  }

  void truncateTo(long offset) {
    if (offset < log.endOffset()) {
      log.truncateTo(offset);
      highWatermark = Math.min(highWatermark, log.endOffset());
      logStartOffset = Math.min(logStartOffset, highWatermark);
      context.report(new Truncated(partition, log.end()));
    }
  }

  void deleteExpiredSegments() {
    long start =
        new RetentionPolicy(topic, setup.config().recordBytes())
            .startOffset(log, logStartOffset, highWatermark, context.clock().millis());
    if (start > logStartOffset) {
      logStartOffset = start;
      checkpoint();
      context.report(new SegmentsDeleted(partition, start));
    }
  }

  void checkpoint() {
    Checkpoint current = new Checkpoint(highWatermark, logStartOffset);
    if (!current.equals(lastCheckpoint())) {
      directory.requireRoom();
      checkpoints.write(current);
    }
  }

  private Checkpoint lastCheckpoint() {
    return checkpoints.read().whole().orElse(new Checkpoint(0, 0));
  }
}
