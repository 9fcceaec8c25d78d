package dev.faultline.protocols.kafka.producer;

import dev.faultline.node.Context;
import dev.faultline.protocols.kafka.client.MetadataCache;
import dev.faultline.protocols.kafka.config.ProducerConfig;
import dev.faultline.protocols.kafka.log.LogRecord;
import dev.faultline.protocols.kafka.producer.BufferPool.BlockedSend;
import java.util.function.Consumer;

/**
 * Decides whether a record may join a batch, as {@code KafkaProducer.doSend} does: it must fit a
 * request, and waits up to {@code max.block.ms} for the first metadata and for buffer memory.
 */
final class SendAdmission {
  /** Adds an admitted record to a batch. */
  interface Accumulator {
    void append(PartitionQueue queue, LogRecord record, SendCallback callback);
  }

  private static final String TOO_LARGE = "RecordTooLargeException";
  private static final String BUFFER_FULL = "BufferExhaustedException";
  private static final String NO_METADATA = "TimeoutException (no metadata)";

  private final Context<?> context;
  private final MetadataCache metadata;
  private final Accumulator accumulator;
  private final Consumer<SendCallback> onRejected;
  private final BufferPool buffer;
  private final boolean areRecordsTooLarge;

  /** {@code onRejected} must complete a send that has been blocked in vain. */
  SendAdmission(
      Context<?> context,
      ProducerConfig config,
      int recordBytes,
      MetadataCache metadata,
      Accumulator accumulator,
      Consumer<SendCallback> onRejected) {
    this.context = context;
    this.metadata = metadata;
    this.accumulator = accumulator;
    this.onRejected = onRejected;
    this.buffer = new BufferPool(context, config, recordBytes, this::blockedTooLong);
    this.areRecordsTooLarge = !config.acceptsRecordOf(recordBytes);
  }

  /** Fails the send if its record exceeds a limit, and returns whether it did. */
  boolean rejectIfTooLarge(SendCallback callback) {
    if (areRecordsTooLarge) {
      callback.error(TOO_LARGE);
      context.defer(() -> callback.completed(SendOutcome.FAILED));
    }
    return areRecordsTooLarge;
  }

  /** Appends the record and returns true, or blocks its send. */
  boolean admit(PartitionQueue queue, LogRecord record, SendCallback callback) {
    if (lacksMetadata() || buffer.hasBlockedSends() || !buffer.hasRoomIn(queue)) {
      buffer.block(queue, record, callback);
      return false;
    }
    accumulator.append(queue, record, callback);
    return true;
  }

  boolean hasBlockedSends() {
    return buffer.hasBlockedSends();
  }

  boolean isBufferFull() {
    return buffer.isFull();
  }

  void batchCreated() {
    buffer.allocate();
  }

  void batchCompleted() {
    buffer.release();
  }

  /** Appends the records of the blocked sends that need not wait any longer. */
  void unblockSends() {
    if (!lacksMetadata()) {
      for (BlockedSend send = buffer.unblock(); send != null; send = buffer.unblock()) {
        accumulator.append(send.queue(), send.record(), send.callback());
      }
    }
  }

  void rejectBlockedSends() {
    buffer.removeAll().forEach(send -> onRejected.accept(send.callback()));
  }

  /** {@code KafkaProducer.waitOnMetadata}. */
  private boolean lacksMetadata() {
    return !metadata.isBootstrapped();
  }

  private void blockedTooLong(BlockedSend send) {
    send.callback().error(lacksMetadata() ? NO_METADATA : BUFFER_FULL);
    onRejected.accept(send.callback());
    unblockSends();
  }
}
