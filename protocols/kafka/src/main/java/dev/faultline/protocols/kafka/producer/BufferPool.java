package dev.faultline.protocols.kafka.producer;

import dev.faultline.node.Context;
import dev.faultline.node.Timer;
import dev.faultline.protocols.kafka.KafkaFact.SendBlocked;
import dev.faultline.protocols.kafka.config.ProducerConfig;
import dev.faultline.protocols.kafka.log.LogRecord;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The memory of a producer's incomplete batches, and the sends that wait for it. They wait in
 * order, like those of one application thread, so a full buffer blocks all partitions.
 */
final class BufferPool {
  /** A call of {@code send} that has not returned. */
  record BlockedSend(
      PartitionQueue queue, LogRecord record, SendCallback callback, long deadline) {}

  private final Context<?> context;
  private final long maxBlockNanos;
  private final Consumer<BlockedSend> onExpired;
  private final Timer expiry;
  private final Deque<BlockedSend> blocked = new ArrayDeque<>();
  private long freeBatches;

  BufferPool(
      Context<?> context, ProducerConfig config, int recordBytes, Consumer<BlockedSend> onExpired) {
    this.context = context;
    this.maxBlockNanos = config.maxBlock().toNanos();
    this.onExpired = onExpired;
    this.expiry = context.timer("max block", this::expire);
    this.freeBatches = config.batchesInBuffer(recordBytes);
  }

  boolean hasRoomIn(PartitionQueue queue) {
    return freeBatches > 0 || !queue.needsNewBatch();
  }

  boolean isFull() {
    return freeBatches <= 0;
  }

  void allocate() {
    freeBatches--;
  }

  void release() {
    if (hasBlockedSends()) {
      reportWait();
    }
    freeBatches++;
  }

  boolean hasBlockedSends() {
    return !blocked.isEmpty();
  }

  void block(PartitionQueue queue, LogRecord record, SendCallback callback) {
    blocked.addLast(new BlockedSend(queue, record, callback, context.nanoTime() + maxBlockNanos));
    if (!expiry.isRunning()) {
      expiry.restart(maxBlockNanos);
    }
  }

  /** Removes the oldest blocked send if it fits now; otherwise returns null. */
  @Nullable BlockedSend unblock() {
    return hasBlockedSends() && hasRoomIn(blocked.getFirst().queue())
        ? blocked.removeFirst()
        : null;
  }

  List<BlockedSend> removeAll() {
    List<BlockedSend> all = List.copyOf(blocked);
    blocked.clear();
    return all;
  }

  private void expire() {
    while (hasBlockedSends()) {
      long left = blocked.getFirst().deadline() - context.nanoTime();
      if (left > 0) {
        expiry.restart(left);
        return;
      }
      reportWait();
      onExpired.accept(blocked.removeFirst());
    }
  }

  /** With room in the buffer, sends wait only for the first metadata. */
  private void reportWait() {
    if (isFull()) {
      context.report(
          new SendBlocked(context.nanoTime() + maxBlockNanos - blocked.getFirst().deadline()));
    }
  }
}
