package dev.faultline.engine;

/** Pairs (time, rank) in an array of longs: times at even places, ranks at odd ones. */
final class Pairs {
  private Pairs() {}

  /** Looks at pairs. */
  interface Visitor {
    void visit(long time, long rank);
  }

  static boolean precedes(long time, long rank, long otherTime, long otherRank) {
    return time < otherTime || (time == otherTime && rank < otherRank);
  }

  static void set(long[] pairs, int place, long time, long rank) {
    pairs[2 * place] = time;
    pairs[2 * place + 1] = rank;
  }

  /** Shows the pairs from one place up to, and without, another. */
  static void visit(long[] pairs, int from, int to, Visitor visitor) {
    for (int place = from; place < to; place++) {
      visitor.visit(pairs[2 * place], pairs[2 * place + 1]);
    }
  }
}
