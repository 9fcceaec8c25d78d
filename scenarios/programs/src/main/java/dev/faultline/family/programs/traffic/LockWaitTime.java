package dev.faultline.family.programs.traffic;

import dev.faultline.values.NumberFormats;

/** The time that a request has waited for locks, as the server reports it. */
final class LockWaitTime {
  private static final long NOT_WAITING = -1;

  /** A server answers a batch as a whole, so any of its statements may be the one that waits. */
  private boolean isInBatch;

  private long since = NOT_WAITING;
  private long total;

  void begin(long time, boolean inBatch) {
    if (since == NOT_WAITING) {
      since = time;
    }
    isInBatch |= inBatch;
  }

  void end(long time) {
    total += since == NOT_WAITING ? 0 : time - since;
    since = NOT_WAITING;
  }

  /** Returns whether the request itself has waited for all of a delay, within a margin. */
  boolean explains(long delay, long margin) {
    return !isInBatch && total > 0 && delay - total < margin;
  }

  /**
   * Returns a clause for the end of a request's outcome, or nothing if it has not waited.
   *
   * @param isAnswered if not, the server may have gone on waiting without its client
   */
  String clause(boolean isAnswered) {
    if (since == NOT_WAITING && total == 0) {
      return "";
    }
    String length = (isAnswered ? "" : "at least ") + NumberFormats.duration(total);
    if (isInBatch) {
      return since == NOT_WAITING
          ? " (its batch waited " + length + " for locks)"
          : " (its batch has waited for a lock since " + NumberFormats.moment(since) + ")";
    }
    return ", with a lock wait "
        + (since == NOT_WAITING ? "of " + length : "since " + NumberFormats.moment(since));
  }

  long total() {
    return total;
  }
}
