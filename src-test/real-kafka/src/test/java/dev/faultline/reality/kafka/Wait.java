package dev.faultline.reality.kafka;

import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeoutException;

/** Polls a condition, with a deadline. */
final class Wait {
  private static final Duration LIMIT = Duration.ofMinutes(2);

  private Wait() {}

  static void until(String description, Callable<Boolean> condition) throws Exception {
    long start = System.nanoTime();
    while (!condition.call()) {
      if (System.nanoTime() - start > LIMIT.toNanos()) {
        throw new TimeoutException("timed out waiting until " + description);
      }
      Thread.sleep(100);
    }
  }
}
