package dev.faultline.histories.syntax;

/** The limits on input, which bound the time and memory that a file can take. */
public final class HistoryInputLimits {
  /** The characters of an entry, with the blanks and comments before it. */
  static final int ENTRY_LENGTH = 16_000_000;

  static final int NESTING = 100;

  /** The characters of a number, keyword or symbol. */
  static final int TOKEN_LENGTH = 1000;

  /** The factor by which gzip may expand, once it has produced {@link #GZIP_FREE_LENGTH}. */
  static final int GZIP_RATIO = 250;

  static final int GZIP_FREE_LENGTH = 64_000_000;

  static final String TOO_DEEP = "expected at most " + NESTING + " levels of nesting";

  /** The share of the heap that may be live while reading; the checkers need the rest. */
  private static final double LIVE_HEAP = 0.5;

  /** The share of the heap in use, with garbage, at which the live part is measured. */
  private static final double USED_HEAP = 0.75;

  private HistoryInputLimits() {}

  /** Returns the message for a history that does not fit in memory. */
  public static String heapTooSmall() {
    return "the history is too large for a heap of "
        + (Runtime.getRuntime().maxMemory() >> 20)
        + " MiB; raise it with -Xmx in FAULTLINE_JAVA_OPTS, or check a prefix of the history";
  }

  static boolean isHeapShort() {
    if (usedHeap() < USED_HEAP) {
      return false;
    }
    System.gc();
    return usedHeap() > LIVE_HEAP;
  }

  private static double usedHeap() {
    Runtime runtime = Runtime.getRuntime();
    return (double) (runtime.totalMemory() - runtime.freeMemory()) / runtime.maxMemory();
  }
}
