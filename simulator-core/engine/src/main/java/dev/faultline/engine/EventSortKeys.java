package dev.faultline.engine;

/** Helpers for (time, rank) pairs in a long array: times at even indexes, ranks at odd ones. */
final class EventSortKeys {
  private EventSortKeys() {}

  interface Visitor {
    void visit(long time, long rank);
  }

  static boolean precedes(long time, long rank, long otherTime, long otherRank) {
    return time < otherTime || (time == otherTime && rank < otherRank);
  }

  static void set(long[] pairs, int index, long time, long rank) {
    pairs[2 * index] = time;
    pairs[2 * index + 1] = rank;
  }

  /** Visits the pairs from index {@code from} (inclusive) to {@code to} (exclusive). */
  static void visit(long[] pairs, int from, int to, Visitor visitor) {
    for (int index = from; index < to; index++) {
      visitor.visit(pairs[2 * index], pairs[2 * index + 1]);
    }
  }
}
