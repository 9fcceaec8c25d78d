package dev.faultline.protocols.kit;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class SharedSettingsTest {
  @Test
  void theRetryTimeoutIsRaisedOnlyIfThreeRoundTripsExceedIt() {
    assertThat(SharedSettings.fitting(Duration.ofMillis(33))).isEqualTo(SharedSettings.DEFAULT);
    assertThat(SharedSettings.fitting(Duration.ofMillis(40)).clientRetry())
        .isEqualTo(Duration.ofMillis(121));
  }
}
