package dev.faultline.reports.page;

/** Converts virtual nanoseconds to the microseconds that the page uses. */
final class MicrosecondConverter {
  private MicrosecondConverter() {}

  static long of(long nanos) {
    return nanos / 1_000;
  }
}
