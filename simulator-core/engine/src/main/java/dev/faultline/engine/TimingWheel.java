package dev.faultline.engine;

import java.util.Arrays;
import java.util.BitSet;

/**
 * A timing wheel of (time, rank) pairs: a ring of buckets that cover equal time intervals. A bucket
 * is sorted when it becomes the earliest, and is then called open. The wheel rejects pairs that it
 * cannot insert in constant time: those for the open bucket, for a full bucket, or for a time
 * beyond the ring.
 */
final class TimingWheel {
  /** The entries per bucket; not a power of two, so buckets do not share CPU cache sets. */
  private static final int CAPACITY = 68;

  /** Buckets are sized to hold between this many pairs and twice as many, on average. */
  private static final int FILL = 16;

  private static final int MAX_BUCKETS = 1 << 15;
  private static final int DIGIT_BITS = 6;

  private final int widthBits;
  private final long[] buckets;
  private final byte[] counts;
  private final BitSet occupied = new BitSet();

  /** The sorted entries of the earliest bucket; those from {@link #next} to {@link #end} remain. */
  private final long[] open = new long[2 * CAPACITY];

  private final int[] digitStarts = new int[1 << DIGIT_BITS];
  private int next;
  private int end;

  /** The start time of the earliest bucket, divided by the bucket width. */
  private long tick;

  /** Sizes the wheel for the mean time between consecutive entries and for the queue length. */
  TimingWheel(long gapNanos, int pending) {
    widthBits = widthBits(gapNanos);
    counts = new byte[bucketCount(pending)];
    buckets = new long[2 * CAPACITY * counts.length];
  }

  private static int widthBits(long gapNanos) {
    return Math.max(DIGIT_BITS, Long.SIZE - Long.numberOfLeadingZeros(gapNanos * FILL));
  }

  /** Returns enough buckets to span twice the mean time that an entry waits (Little's law). */
  private static int bucketCount(int pending) {
    return Math.clamp(Integer.highestOneBit(4 * pending / FILL), 64, MAX_BUCKETS);
  }

  /** Returns whether this wheel's dimensions are close enough to the ideal ones for a load. */
  boolean suits(long gapNanos, int pending) {
    return widthBits >= widthBits(gapNanos * 2 / 3)
        && widthBits <= widthBits(gapNanos * 3 / 2)
        && counts.length >= bucketCount(pending);
  }

  boolean isEmpty() {
    return next == end;
  }

  /** Like {@link #rank} and {@link #removeFirst}, requires a non-empty wheel. */
  long firstTime() {
    return open[2 * next];
  }

  /** Returns the number of entries left in the earliest bucket, which is already sorted. */
  int sorted() {
    return end - next;
  }

  /** Returns the rank (tie-breaker) of the remaining entry at this index in the earliest bucket. */
  long rank(int index) {
    return open[2 * (next + index) + 1];
  }

  /** Adds a pair if possible, and returns whether it did. An empty ring starts at {@code now}. */
  boolean offer(long time, long rank, long now) {
    if (isEmpty()) {
      tick = now >> widthBits;
    }
    long ahead = (time >> widthBits) - tick;
    int bucket = bucketOf(time >> widthBits);
    int count = counts[bucket];
    if (ahead <= 0 || ahead >= counts.length || count == CAPACITY) {
      return false;
    }
    EventSortKeys.set(buckets, bucket * CAPACITY + count, time, rank);
    counts[bucket]++;
    if (count == 0) {
      occupied.set(bucket);
      openIfDrained();
    }
    return true;
  }

  /** Removes the earliest entry, and returns whether the wheel advanced to another bucket. */
  boolean removeFirst() {
    next++;
    return openIfDrained();
  }

  /** Visits every (time, rank) pair, in no particular order. */
  void forEach(EventSortKeys.Visitor visitor) {
    EventSortKeys.visit(open, next, end, visitor);
    for (int bucket = 0; bucket < counts.length; bucket++) {
      EventSortKeys.visit(buckets, bucket * CAPACITY, bucket * CAPACITY + counts[bucket], visitor);
    }
  }

  private int bucketOf(long anyTick) {
    return (int) anyTick & (counts.length - 1);
  }

  private boolean openIfDrained() {
    if (next < end || occupied.isEmpty()) {
      return false;
    }
    int later = occupied.nextSetBit(bucketOf(tick));
    open(later >= 0 ? later : occupied.nextSetBit(0));
    return true;
  }

  private void open(int bucket) {
    next = 0;
    end = counts[bucket];
    counts[bucket] = 0;
    occupied.clear(bucket);
    countingSort(bucket * CAPACITY);
    insertionSort();
    tick = firstTime() >> widthBits;
  }

  /** Roughly sorts a bucket, by the leading bits of each entry's time offset within the bucket. */
  private void countingSort(int from) {
    Arrays.fill(digitStarts, 0);
    for (int i = from; i < from + end; i++) {
      digitStarts[digit(buckets[2 * i])]++;
    }
    int start = 0;
    for (int digit = 0; digit < 1 << DIGIT_BITS; digit++) {
      int count = digitStarts[digit];
      digitStarts[digit] = start;
      start += count;
    }
    for (int i = from; i < from + end; i++) {
      EventSortKeys.set(
          open, digitStarts[digit(buckets[2 * i])]++, buckets[2 * i], buckets[2 * i + 1]);
    }
  }

  private int digit(long time) {
    return (int) (time >> (widthBits - DIGIT_BITS)) & ((1 << DIGIT_BITS) - 1);
  }

  private void insertionSort() {
    for (int i = 1; i < end; i++) {
      long time = open[2 * i];
      long rank = open[2 * i + 1];
      int index = i;
      while (index > 0
          && EventSortKeys.precedes(time, rank, open[2 * index - 2], open[2 * index - 1])) {
        EventSortKeys.set(open, index, open[2 * index - 2], open[2 * index - 1]);
        index--;
      }
      EventSortKeys.set(open, index, time, rank);
    }
  }
}
