package dev.faultline.protocols.services.app;

/** Counts the calls of one client that have started and not ended, in constant time and space. */
final class OpenCalls {
  private int count;
  private double deadlineSum;

  void started(long deadlineNanos) {
    count++;
    deadlineSum += (double) deadlineNanos;
  }

  void ended(long deadlineNanos) {
    count--;
    deadlineSum = count == 0 ? 0 : deadlineSum - (double) deadlineNanos;
  }

  int count() {
    return count;
  }

  /** Returns by how much a time is past the mean deadline; there must be an open call. */
  long overdueNanos(long nowNanos) {
    return (long) ((double) nowNanos - deadlineSum / count);
  }
}
