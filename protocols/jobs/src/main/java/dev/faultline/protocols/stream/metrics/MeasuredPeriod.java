package dev.faultline.protocols.stream.metrics;

/** The time from the end of the warm-up to the end of the load, in virtual nanoseconds. */
record MeasuredPeriod(long from, long to) {
  boolean contains(long time) {
    return time >= from && time <= to;
  }

  long overlap(long start, long end) {
    return Math.max(0, Math.min(to, end) - Math.max(from, start));
  }

  /** A violation can end a run before its load. */
  MeasuredPeriod until(long end) {
    return new MeasuredPeriod(from, Math.min(to, end));
  }

  /** Returns the part of this period that lies between two times. */
  MeasuredPeriod within(long start, long end) {
    return new MeasuredPeriod(Math.max(from, start), Math.min(to, end));
  }
}
