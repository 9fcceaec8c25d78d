package dev.faultline.protocols.replicated;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.values.Drift;
import java.time.Duration;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class LeaseLengthTest {
  @Test
  @DisplayName("a lease is shorter than an election timeout by what clocks may be off")
  void length() {
    assertThat(Lease.length(Duration.ofMillis(150), Drift.NONE)).isEqualTo(Duration.ofMillis(150));
    assertThat(Lease.length(Duration.ofMillis(150), Drift.parse("50%")))
        .isEqualTo(Duration.ofMillis(50));
    // 150 ms · 0.9 / 1.1 is 122 727 272.73 ns; and a double could not hold the longest to the ns.
    assertThat(Lease.length(Duration.ofMillis(150), Drift.parse("10%")))
        .isEqualTo(Duration.ofNanos(122_727_272));
    assertThat(Lease.length(Duration.ofDays(1000).plusNanos(1), Drift.NONE))
        .isEqualTo(Duration.ofDays(1000).plusNanos(1));
  }

  @Test
  void aTimeoutOfSeveralSecondsDoesNotOverflow() {
    for (long millis = 300; millis <= 30_000; millis += 300) {
      Duration timeout = Duration.ofMillis(millis);

      assertThat(Lease.length(timeout, Drift.NONE)).isEqualTo(timeout);
      assertThat(Lease.length(timeout, Drift.parse("50%"))).isEqualTo(timeout.dividedBy(3));
    }
  }
}
