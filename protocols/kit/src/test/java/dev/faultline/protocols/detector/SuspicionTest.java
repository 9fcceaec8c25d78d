package dev.faultline.protocols.detector;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class SuspicionTest {
  private static final long MS = 1_000_000;
  private static final Duration LONGEST = Duration.ofSeconds(2);
  private final Suspicion phi =
      new PhiAccrual(PhiSettings.DEFAULT, Duration.ofSeconds(1), LONGEST, 0);
  private long now;

  /** The silence that is borne after a window of these two intervals in turn, milliseconds. */
  private long timeoutAfter(long one, long other) {
    for (int i = 0; i < PhiSettings.DEFAULT.window(); i++) {
      now += (i % 2 == 0 ? one : other) * MS;
      phi.heard(now);
    }
    return (phi.deadline() - now) / MS;
  }

  @Test
  void phiReachesEightAt5point61Deviations() {
    assertThat(timeoutAfter(900, 1100)).isEqualTo(1561);
  }

  @Test
  void jitterIsForgottenDownToTheLeastDeviation() {
    timeoutAfter(500, 1500);
    assertThat(timeoutAfter(1000, 1000)).isEqualTo(1112);
  }

  @Test
  void outagesDoNotBlindIt() {
    assertThat(timeoutAfter(0, 60_000))
        .isLessThan(PhiSettings.DEFAULT.longestSilence(LONGEST).toMillis());
  }

  @Test
  void aFixedLimitCountsFromTheLastHeartbeat() {
    Suspicion fixed = new FixedTimeoutDetector(Duration.ofNanos(10), 0);
    fixed.heard(7);
    assertThat(fixed.suspects(16)).isFalse();
    assertThat(fixed.suspects(17)).isTrue();
  }
}
