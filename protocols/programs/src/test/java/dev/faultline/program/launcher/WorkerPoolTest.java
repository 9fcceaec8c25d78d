package dev.faultline.program.launcher;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class WorkerPoolTest {
  private final WorkerPool pool = new WorkerPool();

  @Test
  void unwatchedRunsGetTheLongestTimeoutOfAnyWatchedRun() {
    pool.takeOver(1, Duration.ofMinutes(2));
    pool.takeOver(1, Duration.ofSeconds(10));

    assertThat(pool.fallbackTimeout()).isEqualTo(Duration.ofMinutes(2));
  }

  @Test
  void aRunWithoutATimeoutLeavesLaterRunsWithOne() {
    Duration before = pool.fallbackTimeout();

    pool.takeOver(1, Duration.ofNanos(Long.MAX_VALUE));

    assertThat(pool.fallbackTimeout()).isEqualTo(before);
  }
}
