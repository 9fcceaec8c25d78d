package dev.faultline.engine;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * A priority queue of entries by (time, sequence).
 *
 * <p>It orders pairs of longs: the time, and a rank, which is the sequence number packed with the
 * slot of the entry, whose object stays where it is. A long queue offers each pair to a {@link
 * Wheel} that is fitted to the load; the {@link BufferedHeap} takes the rest. The first entry is
 * the earlier of their first ones, so where a pair waits changes the speed and never the order.
 */
final class EventQueue {
  private static final int SLOT_BITS = 24;
  private static final int SLOT_MASK = (1 << SLOT_BITS) - 1;

  /** For shorter queues the heap alone is faster. */
  private static final int WHEEL_FROM = 64;

  /** Shorter queues stay in the cache by themselves. */
  private static final int PREFETCH_FROM = 2048;

  /** From here on it pays to fetch what lies behind a destination, too. */
  private static final int DEEP_PREFETCH_FROM = 8192;

  /** The load is measured over so many entries, or over as many as wait if those are more. */
  private static final int SAMPLE = 4096;

  private final BufferedHeap heap = new BufferedHeap();
  private @Nullable Wheel wheel;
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

  /** When the next entry is due; {@link Long#MAX_VALUE} when there is none. */
  long firstTime() {
    return firstTime;
  }

  /** The next entry; only for a queue that is not empty. */
  Event first() {
    return entry(firstRank);
  }

  /** A blank entry, to be filled and added. */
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

  /** Takes an entry back that is not in the queue. */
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
    takeIfFirst(time, rank);
  }

  /** Removes the first entry; only for a queue that is not empty. */
  Event poll() {
    Event first = first();
    lastPolled = firstTime;
    size--;
    if (wheel == null || (!heap.isEmpty() && heap.firstRank() == firstRank)) {
      heap.removeFirst();
    } else if (wheel.removeFirst() && size >= PREFETCH_FROM) {
      prefetch(wheel);
    }
    findFirst();
    if (++sampled >= SAMPLE && sampled >= size) {
      fitWheel();
    }
    return first;
  }

  /** Shows every pending entry, in no particular order. */
  void forEach(Engine.PendingVisitor visitor) {
    Pairs.Visitor each = (time, rank) -> visitor.visit(entry(rank), time, rank >>> SLOT_BITS);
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
      takeIfFirst(wheel.firstTime(), wheel.rank(0));
    }
  }

  private void takeIfFirst(long time, long rank) {
    if (Pairs.precedes(time, rank, firstTime, firstRank)) {
      firstTime = time;
      firstRank = rank;
    }
  }

  private void fitWheel() {
    long gapNanos = Math.max(0, lastPolled - sampleBegan) / sampled;
    sampleBegan = lastPolled;
    sampled = 0;
    if (wheel != null && (size < WHEEL_FROM / 2 || !wheel.suits(gapNanos, size))) {
      wheel.forEach(heap::add);
      wheel = null;
    }
    if (wheel == null && size >= WHEEL_FROM) {
      wheel = new Wheel(gapNanos, size);
    }
  }

  /**
   * With thousands of nodes nearly every entry misses the cache, and so does its node. Read in
   * tight loops, those of a whole bucket are waited for together.
   */
  private void prefetch(Wheel from) {
    int seen = 0;
    for (int i = 0; i < from.sorted(); i++) {
      seen += entry(from.rank(i)).prefetch();
    }
    prefetched = size < DEEP_PREFETCH_FROM ? seen : seen + prefetchDestinations(from);
  }

  private int prefetchDestinations(Wheel from) {
    int seen = 0;
    for (int i = 0; i < from.sorted(); i++) {
      if (entry(from.rank(i)).destination instanceof Prefetchable destination) {
        seen += destination.prefetch();
      }
    }
    return seen;
  }
}
