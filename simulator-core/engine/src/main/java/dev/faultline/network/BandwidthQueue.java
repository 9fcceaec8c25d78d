package dev.faultline.network;

import java.time.Duration;

/** A FIFO queue that transmits messages at a fixed bandwidth. Times are virtual nanoseconds. */
final class BandwidthQueue implements BandwidthLimitedLink {
  /** Bounds the queue, so that the backlog of an overload cannot outlast the recovery phase. */
  private static final long MAX_QUEUE_DELAY = Duration.ofMinutes(1).toNanos();

  private final Bandwidth bandwidth;
  private long freeAt;

  BandwidthQueue(Bandwidth bandwidth) {
    this.bandwidth = bandwidth;
  }

  @Override
  public Bandwidth bandwidth() {
    return bandwidth;
  }

  boolean isFull(long now) {
    return freeAt - now > MAX_QUEUE_DELAY;
  }

  /** Queues a message, and returns the time at which its last byte has been sent. */
  long enqueue(long bytes, long now) {
    freeAt = Math.max(freeAt, now) + bandwidth.nanos(bytes);
    return freeAt;
  }
}
