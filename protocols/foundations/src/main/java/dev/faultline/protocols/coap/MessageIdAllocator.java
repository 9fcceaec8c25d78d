package dev.faultline.protocols.coap;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.random.RandomGenerator;

/** Allocates the message IDs for one server in sequence, from a random start (§4.4). */
final class MessageIdAllocator {
  private final int count;
  private final long lifetimeNanos;

  /** When each ID that is in use becomes free, oldest first. */
  private final Deque<Long> expiries = new ArrayDeque<>();

  private int last;

  MessageIdAllocator(int bits, long lifetimeNanos, RandomGenerator random) {
    this.count = 1 << bits;
    this.lifetimeNanos = lifetimeNanos;
    this.last = random.nextInt(count);
  }

  /** Returns the time until {@link #allocate} may be called; 0 if the next ID is free. */
  long nanosUntilFree(long now) {
    while (!expiries.isEmpty() && expiries.getFirst() - now <= 0) {
      expiries.removeFirst();
    }
    return expiries.size() < count ? 0 : expiries.getFirst() - now;
  }

  int allocate(long now) {
    expiries.addLast(now + lifetimeNanos);
    last = (last + 1) % count;
    return last;
  }
}
