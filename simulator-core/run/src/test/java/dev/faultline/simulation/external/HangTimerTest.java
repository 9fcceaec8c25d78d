package dev.faultline.simulation.external;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class HangTimerTest {
  private static final long MILLI = 1_000_000;

  private final HangTimer timer = new HangTimer();

  @Test
  void countsWorkAndSleepButNotTheWaitForAProcessor() {
    assertThat(timer.poll(5000 * MILLI, () -> true)).isZero();
    assertThat(timer.poll(5030 * MILLI, () -> false)).isEqualTo(Duration.ofMillis(30));
    assertThat(timer.poll(5030 * MILLI, () -> false)).isEqualTo(Duration.ofMillis(30));
    assertThat(timer.poll(5030 * MILLI, () -> true)).isEqualTo(Duration.ofMillis(230));
    assertThat(timer.poll(9000 * MILLI, () -> false)).isEqualTo(Duration.ofMillis(430));
  }
}
