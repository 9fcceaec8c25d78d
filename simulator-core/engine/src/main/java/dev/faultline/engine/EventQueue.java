package dev.faultline.engine;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * A priority queue of entries ordered by (time, sequence).
 *
 * <p>It sorts pairs of longs instead of objects: the time, and a rank that packs the sequence
 * number with the entry's slot. A long queue offers each pair to a {@link TimingWheel} sized for
 * the load, and the {@link BufferedEventHeap} takes the rest. The first entry is the earlier of
 * their two heads, so where a pair is stored affects only speed, never order.
 */
final class EventQueue {
  private static final int SLOT_BITS = 24;
  private static final int SLOT_MASK = (1 << SLOT_BITS) - 1;

  /** The queue length from which the timing wheel is used; below it, the heap alone is faster. */
  private static final int WHEEL_THRESHOLD = 64;

  /** The queue length from which events are prefetched; shorter queues fit in the CPU cache. */
  private static final int PREFETCH_THRESHOLD = 2048;

  /** The queue length from which it pays to also prefetch what an event's destination refers to. */
  private static final int DEEP_PREFETCH_THRESHOLD = 8192;

  /** The minimum number of events over which the load is measured to size the timing wheel. */
  private static final int SAMPLE = 4096;

  private final BufferedEventHeap heap = new BufferedEventHeap();
  private @Nullable TimingWheel wheel;
  private int size;
  private long firstTime = Long.MAX_VALUE;
  private long firstRank = Long.MAX_VALUE;
  private long lastPolled;
  private long sampleBegan;
  private int sampled;

  @SuppressWarnings("UnusedVariable") // only written: see Prefetchable
  private int prefetched;

  private Event[] slab = new Event[64];
  private int[] free = new int[64];
  private int freeCount;
  private int slots;

  int size() {
    return size;
  }

  boolean isEmpty() {
    return size == 0;
  }

  /** Returns the time of the next entry, or {@link Long#MAX_VALUE} if there is none. */
  long firstTime() {
    return firstTime;
  }

  /** Returns the next entry; the queue must not be empty. */
  Event first() {
    return entry(firstRank);
  }

  /** Returns a blank entry from the pool, for the caller to fill in and add. */
  Event acquire() {
    return freeCount > 0 ? slab[free[--freeCount]] : allocate();
  }

  private Event allocate() {
    if (slots == slab.length) {
      if (slots > SLOT_MASK / 2) {
        throw new QueueFull(slots);
      }
      slab = Arrays.copyOf(slab, slots * 2);
      free = Arrays.copyOf(free, slots * 2);
    }
    Event event = new Event(slots);
    slab[slots++] = event;
    return event;
  }

  /** Returns an entry that is not in the queue to the pool. */
  void release(Event event) {
    event.clear();
    free[freeCount++] = event.slot;
  }

  void add(Event event, long time, long sequence) {
    long rank = (sequence << SLOT_BITS) | event.slot;
    size++;
    if (wheel == null || !wheel.offer(time, rank, lastPolled)) {
      heap.add(time, rank);
    }
    updateFirst(time, rank);
  }

  /** Removes and returns the first entry; the queue must not be empty. */
  Event poll() {
    Event first = first();
    lastPolled = firstTime;
    size--;
    if (wheel == null || (!heap.isEmpty() && heap.firstRank() == firstRank)) {
      heap.removeFirst();
    } else if (wheel.removeFirst() && size >= PREFETCH_THRESHOLD) {
      prefetch(wheel);
    }
    findFirst();
    if (++sampled >= SAMPLE && sampled >= size) {
      resizeWheel();
    }
    return first;
  }

  /** Visits every pending entry, in no particular order. */
  void forEach(Engine.PendingVisitor visitor) {
    EventSortKeys.Visitor each =
        (time, rank) -> visitor.visit(entry(rank), time, rank >>> SLOT_BITS);
    heap.forEach(each);
    if (wheel != null) {
      wheel.forEach(each);
    }
  }

  private Event entry(long rank) {
    return slab[(int) rank & SLOT_MASK];
  }

  private void findFirst() {
    firstTime = heap.isEmpty() ? Long.MAX_VALUE : heap.firstTime();
    firstRank = heap.isEmpty() ? Long.MAX_VALUE : heap.firstRank();
    if (wheel != null && !wheel.isEmpty()) {
      updateFirst(wheel.firstTime(), wheel.rank(0));
    }
  }

  private void updateFirst(long time, long rank) {
    if (EventSortKeys.precedes(time, rank, firstTime, firstRank)) {
      firstTime = time;
      firstRank = rank;
    }
  }

  private void resizeWheel() {
    long gapNanos = Math.max(0, lastPolled - sampleBegan) / sampled;
    sampleBegan = lastPolled;
    sampled = 0;
    if (wheel != null && (size < WHEEL_THRESHOLD / 2 || !wheel.suits(gapNanos, size))) {
      wheel.forEach(heap::add);
      wheel = null;
    }
    if (wheel == null && size >= WHEEL_THRESHOLD) {
      wheel = new TimingWheel(gapNanos, size);
    }
  }

  /**
   * Loads the events of the timing wheel's current bucket into the CPU cache. With thousands of
   * nodes, nearly every event and its node miss the cache; reading them in a tight loop lets the
   * misses overlap.
   */
  private void prefetch(TimingWheel from) {
    int seen = 0;
    for (int i = 0; i < from.sorted(); i++) {
      seen += entry(from.rank(i)).prefetch();
    }
    prefetched = size < DEEP_PREFETCH_THRESHOLD ? seen : seen + prefetchDestinations(from);
  }

  private int prefetchDestinations(TimingWheel from) {
    int seen = 0;
    for (int i = 0; i < from.sorted(); i++) {
      if (entry(from.rank(i)).destination instanceof Prefetchable destination) {
        seen += destination.prefetch();
      }
    }
    return seen;
  }
}
