package dev.faultline.engine;

import java.util.Arrays;
import java.util.BitSet;

/**
 * A timing wheel of pairs (time, rank): a ring of buckets of equal width, each sorted when it comes
 * first. It refuses what it could not handle in constant time: a pair for the open bucket, for a
 * full one, or beyond the ring.
 */
final class Wheel {
  /** No power of two, or all buckets would compete for the same lines of the cache. */
  private static final int CAPACITY = 68;

  /** Buckets are made for about so many pairs, and up to twice as many. */
  private static final int FILL = 16;

  private static final int MAX_BUCKETS = 1 << 15;
  private static final int DIGIT_BITS = 6;

  private final int widthBits;
  private final long[] buckets;
  private final byte[] counts;
  private final BitSet occupied = new BitSet();

  /** The open bucket, sorted; what is left of it lies from {@link #next} to {@link #end}. */
  private final long[] open = new long[2 * CAPACITY];

  private final int[] digitStarts = new int[1 << DIGIT_BITS];
  private int next;
  private int end;

  /** Which bucket is open, counted from the beginning of time. */
  private long tick;

  /**
   * @param gapNanos the mean time from one pair to the next
   * @param pending how many pairs wait at a time
   */
  Wheel(long gapNanos, int pending) {
    widthBits = widthBits(gapNanos);
    counts = new byte[bucketCount(pending)];
    buckets = new long[2 * CAPACITY * counts.length];
  }

  private static int widthBits(long gapNanos) {
    return Math.max(DIGIT_BITS, Long.SIZE - Long.numberOfLeadingZeros(gapNanos * FILL));
  }

  /** By Little's law the ring then spans at least twice the mean time that a pair waits. */
  private static int bucketCount(int pending) {
    return Math.clamp(Integer.highestOneBit(4 * pending / FILL), 64, MAX_BUCKETS);
  }

  /** Is it close enough to one that was made for this load? */
  boolean suits(long gapNanos, int pending) {
    return widthBits >= widthBits(gapNanos * 2 / 3)
        && widthBits <= widthBits(gapNanos * 3 / 2)
        && counts.length >= bucketCount(pending);
  }

  boolean isEmpty() {
    return next == end;
  }

  /** Only for a wheel that is not empty, like {@link #rank} and {@link #removeFirst}. */
  long firstTime() {
    return open[2 * next];
  }

  /** How many of the first pairs are in order already. */
  int sorted() {
    return end - next;
  }

  /** The rank of one of these; 0 is the first. */
  long rank(int place) {
    return open[2 * (next + place) + 1];
  }

  /**
   * Adds a pair, or says that it does not.
   *
   * @param now where an empty ring begins
   */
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
    Pairs.set(buckets, bucket * CAPACITY + count, time, rank);
    counts[bucket]++;
    if (count == 0) {
      occupied.set(bucket);
      openIfDrained();
    }
    return true;
  }

  /** Removes the first pair, and says whether that opened another bucket. */
  boolean removeFirst() {
    next++;
    return openIfDrained();
  }

  /** Shows every pair, in no particular order. */
  void forEach(Pairs.Visitor visitor) {
    Pairs.visit(open, next, end, visitor);
    for (int bucket = 0; bucket < counts.length; bucket++) {
      Pairs.visit(buckets, bucket * CAPACITY, bucket * CAPACITY + counts[bucket], visitor);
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

  /** By the leading digit of the time within the bucket: nearly sorted, without a comparison. */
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
      Pairs.set(open, digitStarts[digit(buckets[2 * i])]++, buckets[2 * i], buckets[2 * i + 1]);
    }
  }

  private int digit(long time) {
    return (int) (time >> (widthBits - DIGIT_BITS)) & ((1 << DIGIT_BITS) - 1);
  }

  private void insertionSort() {
    for (int i = 1; i < end; i++) {
      long time = open[2 * i];
      long rank = open[2 * i + 1];
      int place = i;
      while (place > 0 && Pairs.precedes(time, rank, open[2 * place - 2], open[2 * place - 1])) {
        Pairs.set(open, place, open[2 * place - 2], open[2 * place - 1]);
        place--;
      }
      Pairs.set(open, place, time, rank);
    }
  }
}
