package dev.faultline.testkit.scripted;

import java.util.Locale;

/** A period in virtual nanoseconds. */
record Interval(long from, long to) {
  long length() {
    return to - from;
  }

  /** Excludes the end. */
  boolean contains(long time) {
    return from <= time && time < to;
  }

  /** Includes the end, as a tolerance does. */
  boolean allows(long time) {
    return from <= time && time <= to;
  }

  boolean overlaps(Interval other) {
    return from <= other.to && other.from <= to;
  }

  Interval widenedBy(long margin) {
    return new Interval(from - margin, to + margin);
  }

  @Override
  public String toString() {
    return String.format(Locale.ROOT, "%.4f..%.4f s", from / 1e9, to / 1e9);
  }
}
