package dev.faultline.protocols.kafka.metrics;

import dev.faultline.protocols.kafka.results.KafkaRunMetrics.StartUp;

/**
 * Detects when a group that has formed has caught up with the records that waited for it. Under a
 * high load the lag is never 0, so it also suffices that the lag is small and no longer falls.
 */
final class GroupStartUpDetector {
  /** A lag that reaches no new minimum for this long has stopped falling. */
  private static final long SETTLING_NANOS = 5_000_000_000L;

  private final long normalWaitNanos;
  private long end = StartUp.NEVER;
  private long minLag = Long.MAX_VALUE;
  private long minLagAt;
  private long processedSinceMin;

  /** Takes the longest time that a record waits for a group that keeps up. */
  GroupStartUpDetector(long normalWaitNanos) {
    this.normalWaitNanos = normalWaitNanos;
  }

  /** Notes the lag after some records were processed, and returns whether the start-up is over. */
  boolean observe(long lag, int processed, long time) {
    processedSinceMin += processed;
    if (lag < minLag) {
      minLag = lag;
      minLagAt = time;
      processedSinceMin = 0;
    }
    if (lag == 0 || hasSettled(lag, time - minLagAt)) {
      end = minLagAt;
    }
    return isOver();
  }

  /** By Little's law, a record waits for the lag divided by the throughput. */
  private boolean hasSettled(long lag, long elapsed) {
    return elapsed >= SETTLING_NANOS
        && (double) lag * (double) elapsed <= (double) normalWaitNanos * (double) processedSinceMin;
  }

  /** Continues a start-up that only seemed to be over. */
  void resume() {
    end = StartUp.NEVER;
    minLag = Long.MAX_VALUE;
  }

  /** Returns whether the lag has just reached a minimum, so that the start-up lasted until now. */
  boolean reachedMinimumAt(long time) {
    return minLagAt == time;
  }

  boolean isOver() {
    return end != StartUp.NEVER;
  }

  long end() {
    return end;
  }
}
