package dev.faultline.protocols.kafka.producer;

import dev.faultline.protocols.kafka.config.ProducerConfig;
import dev.faultline.protocols.kafka.log.LogRecord;
import dev.faultline.protocols.kafka.log.ProducerEpoch;
import dev.faultline.protocols.kafka.log.RecordBatch;
import dev.faultline.protocols.kafka.metadata.TopicPartition;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A producer's incomplete batches for one partition, and their sequence numbers (KIP-98). */
final class PartitionQueue {
  final TopicPartition partition;

  private final ProducerConfig config;
  final int batchRecords;
  private final int window;
  private final long deliveryTimeoutNanos;
  private final Deque<ProducerBatch> unsent = new ArrayDeque<>();
  private final Deque<ProducerBatch> sent = new ArrayDeque<>();
  private ProducerEpoch producer = ProducerEpoch.NONE;
  private @Nullable ProducerBatch latest;
  private long batches;
  private int nextSequence;
  private boolean hasSequenceGap;
  private @Nullable String lastError;

  PartitionQueue(TopicPartition partition, ProducerConfig config, int batchRecords) {
    // Without idempotence only the connection has a limit, unless a limit of 1 guarantees order.
    int limit = config.maxInFlightRequestsPerConnection();
    this.window = config.isIdempotent() || limit == 1 ? limit : Integer.MAX_VALUE;
    this.partition = partition;
    this.config = config;
    this.batchRecords = batchRecords;
    this.deliveryTimeoutNanos = config.deliveryTimeout().toNanos();
  }

  boolean isEmpty() {
    return unsent.isEmpty() && sent.isEmpty();
  }

  boolean isFull(ProducerBatch batch) {
    return batch.records.size() >= batchRecords || batch.isOverdue;
  }

  /**
   * After a pause, sends can run before the expiry timer. Kafka's sender thread wakes with them.
   */
  void sealOverdueBatch(long now) {
    ProducerBatch open = unsent.peekLast();
    if (open != null && now - open.createdAt >= deliveryTimeoutNanos) {
      open.isOverdue = true;
    }
  }

  boolean needsNewBatch() {
    return unsent.isEmpty() || isFull(unsent.getLast());
  }

  ProducerBatch append(LogRecord record, SendCallback callback, long now) {
    if (needsNewBatch()) {
      latest = new ProducerBatch(this, batches++, now);
      unsent.addLast(latest);
    }
    ProducerBatch batch = unsent.getLast();
    batch.records.add(record);
    batch.callbacks.add(callback);
    if (lastError != null) {
      callback.error(lastError);
    }
    return batch;
  }

  /**
   * Reports an error to all sends, because those behind a failed batch wait for the same reason.
   */
  void reportError(String name) {
    if (!isEmpty() && !name.equals(lastError)) {
      lastError = name;
      sent.forEach(batch -> batch.reportError(name));
      unsent.forEach(batch -> batch.reportError(name));
    }
  }

  /** Returns the latest error since a batch was last acknowledged or the queue was empty. */
  Optional<String> lastError() {
    return Optional.ofNullable(lastError);
  }

  void clearError() {
    lastError = null;
  }

  /** Returns the batch to send next, or null if the queue must wait for a response. */
  @Nullable ProducerBatch next() {
    if (hasSequenceGap && sent.stream().anyMatch(batch -> batch.inFlight)) {
      return null;
    }
    // Without idempotence Kafka requeues each failed batch at the front, so the last goes first.
    for (ProducerBatch batch : producer.isNone() ? sent.reversed() : sent) {
      if (!batch.inFlight) {
        // An idempotent producer retries one batch at a time, in order.
        return producer.isNone() || batch.equals(sent.getFirst()) ? batch : null;
      }
    }
    ProducerBatch fresh = unsent.peekFirst();
    // A broker remembers only five batches, so the window also spans changes of the leader.
    return fresh == null || sent.isEmpty() || fresh.number - sent.getFirst().number < window
        ? fresh
        : null;
  }

  /** Marks the {@link #next} batch as in flight, and returns it as it is sent. */
  RecordBatch dispatch(ProducerBatch batch, ProducerEpoch current) {
    if (current.id() != producer.id() || current.epoch() > producer.epoch()) {
      startEpoch(current);
    } else if (hasSequenceGap) {
      startEpoch(producer.bumped());
    }
    if (batch.closed == null) {
      sent.addLast(unsent.removeFirst());
      close(batch);
    }
    batch.attempts++;
    batch.inFlight = true;
    batch.wasOldest = batch.equals(sent.getFirst());
    return Objects.requireNonNull(batch.closed);
  }

  private boolean allowsReordering() {
    return window == Integer.MAX_VALUE;
  }

  /** Returns whether the latest batch is full, but would still take records if it were not. */
  boolean wouldJoinFullBatch(long now) {
    return latest != null
        && latest.records.size() == batchRecords
        && (latest.closed == null || now - latest.createdAt < config.linger().toNanos());
  }

  /** {@code RecordAccumulator.reenqueue}: batches that fail twice are back in their first order. */
  void requeue(ProducerBatch batch) {
    if (allowsReordering()) {
      sent.remove(batch);
      sent.addLast(batch);
    }
  }

  /** KIP-360: after a batch was abandoned or lost, the rest is renumbered in a new epoch. */
  void noteSequenceGap() {
    hasSequenceGap = true;
  }

  private void startEpoch(ProducerEpoch next) {
    producer = next;
    nextSequence = 0;
    hasSequenceGap = false;
    sent.forEach(this::close);
  }

  private void close(ProducerBatch batch) {
    batch.closed =
        new RecordBatch(
            producer,
            producer.isNone() ? RecordBatch.NO_SEQUENCE : nextSequence,
            config.transactionalId().isPresent(),
            batch.records);
    nextSequence += batch.records.size();
  }

  void remove(ProducerBatch batch) {
    (batch.closed == null ? unsent : sent).remove(batch);
    if (isEmpty()) {
      clearError();
    }
  }
}
