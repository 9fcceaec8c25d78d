package dev.faultline.protocols.kafka.consumer;

import dev.faultline.node.Context;
import dev.faultline.random.Distribution;
import dev.faultline.random.Sampler;
import dev.faultline.values.Capacity;
import dev.faultline.work.Jobs;
import dev.faultline.work.QueuePolicy;
import dev.faultline.work.WorkerSettings;
import dev.faultline.work.Workers;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/** The thread that processes polled records in order, each for the group's processing time. */
final class RecordProcessor implements Jobs<RecordProcessor.Chunk> {
  /** Records are completed together until they add up to this time, which saves events. */
  private static final long CHUNK_NANOS = 5_000_000;

  private static final long NO_TIMEOUT = Long.MAX_VALUE / 4;

  record Chunk(List<PolledRecords> records, long nanos) {}

  private final Context<?> context;
  private final Sampler time;
  private final Workers<Chunk> thread;
  private final Consumer<PolledRecords> onProcessed;
  private final Runnable onIdle;
  private final Deque<PolledRecords> queue = new ArrayDeque<>();
  private boolean busy;

  RecordProcessor(
      Context<?> context, Distribution time, Consumer<PolledRecords> onProcessed, Runnable onIdle) {
    this.context = context;
    this.time = time.sampler();
    this.onProcessed = onProcessed;
    this.onIdle = onIdle;
    this.thread =
        context.workers(new WorkerSettings(1, Capacity.UNLIMITED, QueuePolicy.REJECT), this);
  }

  void submit(List<PolledRecords> records) {
    queue.addAll(records);
    if (!busy) {
      startChunk();
    }
  }

  private void startChunk() {
    RandomGenerator random = context.random();
    List<PolledRecords> records = new ArrayList<>();
    long nanos = 0;
    while (nanos < CHUNK_NANOS && !queue.isEmpty()) {
      PolledRecords next = queue.removeFirst();
      long offset = next.from();
      for (; nanos < CHUNK_NANOS && offset < next.end().offset(); offset++) {
        nanos += time.sample(random.nextLong());
      }
      records.add(next.before(offset));
      if (offset < next.end().offset()) {
        queue.addFirst(new PolledRecords(next.partition(), next.entry(), offset, next.end()));
      }
    }
    busy = true;
    thread.submit(new Chunk(records, nanos), NO_TIMEOUT);
  }

  @Override
  public long begin(Chunk chunk) {
    return chunk.nanos();
  }

  @Override
  public void shed(Chunk chunk, Shed why) {
    throw new IllegalStateException(
        "a consumer's processing thread rejected records because of overload, although it is given only one batch at a time");
  }

  @Override
  public void done(Chunk chunk) {
    busy = false;
    chunk.records().forEach(onProcessed);
    if (queue.isEmpty()) {
      onIdle.run();
    } else {
      startChunk();
    }
  }
}
