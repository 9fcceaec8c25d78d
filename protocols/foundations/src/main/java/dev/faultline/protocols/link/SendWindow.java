package dev.faultline.protocols.link;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * The outstanding frames of one session: whether another may join them, which are acknowledged, and
 * which to retransmit. Stop-and-wait is go-back-N with a window of one.
 *
 * @param <T> the message in a frame
 */
final class SendWindow<T> {
  /**
   * The result of {@link #nanosUntilTimeout} and {@link #nanosUntilOpen} if waiting does not help.
   */
  static final long NEVER = Long.MAX_VALUE;

  private final LinkConfig config;
  private final int capacity;
  private final int usableNumbers;
  private final long reuseDelayNanos;

  /** A ring buffer of the frames from {@link #base} to {@link #next}, exclusive. */
  private final List<Slot<T>> slots = new ArrayList<>();

  /** The transmitted frames, in the order of their timeouts. */
  private final Deque<Slot<T>> inFlight = new ArrayDeque<>();

  private final Deque<Slot<T>> toRetransmit = new ArrayDeque<>();

  /** When each of the reserved numbers just below the window becomes free. */
  private final Deque<Long> reservedUntil = new ArrayDeque<>();

  private long base;
  private long next;

  static final class Slot<T> {
    final long position;
    final T message;
    boolean isAcknowledged;
    private long timeoutAt;

    private Slot(long position, T message) {
      this.position = position;
      this.message = message;
    }
  }

  SendWindow(LinkConfig config, SlidingWindowRules rules) {
    this.config = config;
    this.capacity = rules.sendWindow(config);
    this.usableNumbers = rules.usableNumbers(config);
    this.reuseDelayNanos = rules.reuseDelay(config).toNanos();
  }

  int size() {
    return (int) (next - base);
  }

  /** Returns 0 if a frame may be added now. */
  long nanosUntilOpen(long now) {
    while (!reservedUntil.isEmpty() && reservedUntil.getFirst() - now <= 0) {
      reservedUntil.removeFirst();
    }
    if (size() == capacity) {
      return NEVER;
    }
    return reservedUntil.isEmpty() || size() + reservedUntil.size() < usableNumbers
        ? 0
        : reservedUntil.getFirst() - now;
  }

  Slot<T> add(T message) {
    Slot<T> slot = new Slot<>(next++, message);
    if (slots.size() < capacity) {
      slots.add(slot);
    } else {
      slots.set((int) (slot.position % capacity), slot);
    }
    return slot;
  }

  void transmitted(Slot<T> slot, long now) {
    slot.timeoutAt = now + config.timeout().toNanos();
    inFlight.addLast(slot);
  }

  /** Ignores a number outside the window, which acknowledges an earlier frame again. */
  void acknowledge(int sequence) {
    long last = base + Math.floorMod(sequence - base, config.sequenceSpace());
    if (last < next) {
      for (long position = config.isSelective() ? last : base; position <= last; position++) {
        at(position).isAcknowledged = true;
      }
    }
  }

  /** Removes and returns the oldest frame if it is acknowledged. */
  @Nullable Slot<T> slide(long now) {
    if (base == next || !at(base).isAcknowledged) {
      return null;
    }
    reservedUntil.addLast(now + reuseDelayNanos);
    return at(base++);
  }

  /** Returns 0 if a frame has timed out. */
  long nanosUntilTimeout(long now) {
    dropAcknowledged(inFlight);
    return inFlight.isEmpty() ? NEVER : Math.max(0, inFlight.getFirst().timeoutAt - now);
  }

  /** Queues the frame that timed out, in go-back-N with all after it, and returns its position. */
  long timeOut() {
    Slot<T> expired = inFlight.removeFirst();
    while (!config.isSelective() && !inFlight.isEmpty()) {
      toRetransmit.addFirst(inFlight.removeLast());
    }
    toRetransmit.addFirst(expired);
    return expired.position;
  }

  @Nullable Slot<T> nextRetransmission() {
    dropAcknowledged(toRetransmit);
    return toRetransmit.pollFirst();
  }

  List<T> messages() {
    return LongStream.range(base, next).mapToObj(position -> at(position).message).toList();
  }

  private Slot<T> at(long position) {
    return slots.get((int) (position % capacity));
  }

  private void dropAcknowledged(Deque<Slot<T>> queue) {
    while (!queue.isEmpty() && queue.getFirst().isAcknowledged) {
      queue.removeFirst();
    }
  }
}
