package dev.faultline.engine;

import java.util.Arrays;

/**
 * A binary min-heap of (time, rank) pairs, where the rank breaks ties. To remove the minimum, it
 * descends along the smaller children without branching on the comparison, and then sifts the last
 * pair up ("bottom-up heapsort", Wegener 1993).
 */
final class EventMinHeap {
  private long[] pairs = new long[2 * 64];

  private int size;

  int size() {
    return size;
  }

  /** Like {@link #firstRank} and {@link #removeFirst}, requires a non-empty heap. */
  long firstTime() {
    return pairs[0];
  }

  long firstRank() {
    return pairs[1];
  }

  void add(long time, long rank) {
    if (2 * size == pairs.length) {
      pairs = Arrays.copyOf(pairs, pairs.length * 2);
    }
    siftUp(size++, time, rank);
  }

  void removeFirst() {
    long[] h = pairs;
    int last = --size;
    int hole = 0;
    // The last pair is still in its place, and stands in for a right child that is missing.
    for (int child = 1; child < last; child = 2 * hole + 1) {
      long leftTime = h[2 * child];
      long rightTime = h[2 * child + 2];
      long order =
          leftTime == rightTime ? h[2 * child + 3] - h[2 * child + 1] : rightTime - leftTime;
      child += (int) (order >>> 63);
      h[2 * hole] = h[2 * child];
      h[2 * hole + 1] = h[2 * child + 1];
      hole = child;
    }
    siftUp(hole, h[2 * last], h[2 * last + 1]);
  }

  /** Visits every (time, rank) pair, in no particular order. */
  void forEach(EventSortKeys.Visitor visitor) {
    EventSortKeys.visit(pairs, 0, size, visitor);
  }

  private void siftUp(int start, long time, long rank) {
    long[] h = pairs;
    int index = start;
    while (index > 0) {
      int parent = (index - 1) >>> 1;
      if (EventSortKeys.precedes(h[2 * parent], h[2 * parent + 1], time, rank)) {
        break;
      }
      EventSortKeys.set(h, index, h[2 * parent], h[2 * parent + 1]);
      index = parent;
    }
    EventSortKeys.set(h, index, time, rank);
  }
}
