package dev.faultline.engine;

/**
 * A {@link Heap} behind a short sorted buffer of its earliest pairs. Most of what is scheduled is a
 * message that is due before the timers that wait: in the heap it would climb to the top and leave
 * from there, here it passes a few neighbours.
 */
final class BufferedHeap {
  private static final int CAPACITY = 32;

  /** The earliest pair is the last. All precede those of the heap, and none means none there. */
  private final long[] buffer = new long[2 * CAPACITY];

  private final Heap heap = new Heap();
  private int buffered;

  boolean isEmpty() {
    return buffered == 0;
  }

  /** Only while it is not empty, like {@link #firstRank} and {@link #removeFirst}. */
  long firstTime() {
    return buffer[2 * buffered - 2];
  }

  long firstRank() {
    return buffer[2 * buffered - 1];
  }

  void add(long time, long rank) {
    if (heap.size() > 0 && Pairs.precedes(heap.firstTime(), heap.firstRank(), time, rank)) {
      heap.add(time, rank);
      return;
    }
    int place = buffered++;
    while (place > 0 && Pairs.precedes(buffer[2 * place - 2], buffer[2 * place - 1], time, rank)) {
      Pairs.set(buffer, place, buffer[2 * place - 2], buffer[2 * place - 1]);
      place--;
    }
    Pairs.set(buffer, place, time, rank);
    if (buffered == CAPACITY) {
      spill();
    }
  }

  void removeFirst() {
    if (--buffered == 0 && heap.size() > 0) {
      refill();
    }
  }

  /** Shows every pair, in no particular order. */
  void forEach(Pairs.Visitor visitor) {
    Pairs.visit(buffer, 0, buffered, visitor);
    heap.forEach(visitor);
  }

  /** Moves the later half to the heap. */
  private void spill() {
    buffered = CAPACITY / 2;
    Pairs.visit(buffer, 0, buffered, heap::add);
    System.arraycopy(buffer, 2 * buffered, buffer, 0, 2 * buffered);
  }

  private void refill() {
    buffered = Math.min(heap.size(), CAPACITY / 4);
    for (int place = buffered - 1; place >= 0; place--) {
      Pairs.set(buffer, place, heap.firstTime(), heap.firstRank());
      heap.removeFirst();
    }
  }
}
