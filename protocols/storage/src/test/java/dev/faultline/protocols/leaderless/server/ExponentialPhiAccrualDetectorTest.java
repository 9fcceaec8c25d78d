package dev.faultline.protocols.leaderless.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ExponentialPhiAccrualDetectorTest {
  private static final long SECOND = 1_000_000_000;

  @Test
  void theDefaultThresholdConvictsAfterEighteenIntervalsEvenAfterAnOutage() {
    ExponentialPhiAccrualDetector phi =
        new ExponentialPhiAccrualDetector(8, Duration.ofSeconds(1), 0);
    IntStream.rangeClosed(1, 100).forEach(beat -> phi.heard(beat * SECOND));
    phi.heard(1000 * SECOND);
    assertThat(phi.suspects(1018 * SECOND)).isFalse();
    assertThat(phi.suspects(1019 * SECOND)).isTrue();
  }
}
