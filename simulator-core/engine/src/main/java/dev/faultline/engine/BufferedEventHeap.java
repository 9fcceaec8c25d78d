package dev.faultline.engine;

/**
 * A priority queue of (time, rank) pairs: an {@link EventMinHeap} behind a short sorted buffer for
 * the earliest pairs. Most new entries are messages that are due before all pending timers. In a
 * heap they would sift up to the root; in the buffer they only pass a few neighbours.
 */
final class BufferedEventHeap {
  private static final int CAPACITY = 32;

  /**
   * The earliest (time, rank) pairs, sorted with the very first at the end. They all precede the
   * pairs in the heap, and the buffer is empty only if the heap is.
   */
  private final long[] buffer = new long[2 * CAPACITY];

  private final EventMinHeap heap = new EventMinHeap();
  private int buffered;

  boolean isEmpty() {
    return buffered == 0;
  }

  /** Like {@link #firstRank} and {@link #removeFirst}, requires a non-empty queue. */
  long firstTime() {
    return buffer[2 * buffered - 2];
  }

  long firstRank() {
    return buffer[2 * buffered - 1];
  }

  void add(long time, long rank) {
    if (heap.size() > 0 && EventSortKeys.precedes(heap.firstTime(), heap.firstRank(), time, rank)) {
      heap.add(time, rank);
      return;
    }
    int index = buffered++;
    while (index > 0
        && EventSortKeys.precedes(buffer[2 * index - 2], buffer[2 * index - 1], time, rank)) {
      EventSortKeys.set(buffer, index, buffer[2 * index - 2], buffer[2 * index - 1]);
      index--;
    }
    EventSortKeys.set(buffer, index, time, rank);
    if (buffered == CAPACITY) {
      spill();
    }
  }

  void removeFirst() {
    if (--buffered == 0 && heap.size() > 0) {
      refill();
    }
  }

  /** Visits every (time, rank) pair, in no particular order. */
  void forEach(EventSortKeys.Visitor visitor) {
    EventSortKeys.visit(buffer, 0, buffered, visitor);
    heap.forEach(visitor);
  }

  private void spill() {
    buffered = CAPACITY / 2;
    EventSortKeys.visit(buffer, 0, buffered, heap::add);
    System.arraycopy(buffer, 2 * buffered, buffer, 0, 2 * buffered);
  }

  private void refill() {
    buffered = Math.min(heap.size(), CAPACITY / 4);
    for (int index = buffered - 1; index >= 0; index--) {
      EventSortKeys.set(buffer, index, heap.firstTime(), heap.firstRank());
      heap.removeFirst();
    }
  }
}
