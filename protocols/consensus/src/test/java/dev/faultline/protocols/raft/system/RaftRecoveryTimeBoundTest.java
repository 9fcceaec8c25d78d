package dev.faultline.protocols.raft.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.faultline.protocols.raft.RaftConfig;
import dev.faultline.protocols.replicated.RecoveryTimeBounds;
import dev.faultline.simulation.Recovery;
import dev.faultline.values.DurationRange;
import java.time.Duration;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class RaftRecoveryTimeBoundTest {
  @Test
  @DisplayName("with 150..300 ms and a window of 21 ms each way: P = 1 - (1 - 42/150)^4")
  void splitVote() {
    RaftConfig config = RaftConfig.DEFAULT;
    assertThat(new RecoveryTimeBounds(config.elections(), config.clientRetry(), 0).collision(4))
        .isCloseTo(0.731261, within(1e-6));
  }

  @Test
  @DisplayName("67 attempts of up to 344 ms miss a 1e-9; two more, and clients")
  void boundOfTheDefault() {
    assertThat(Math.pow(0.731261, 67)).isLessThan(1e-9);
    assertThat(Math.pow(0.731261, 66)).isGreaterThan(1e-9);
    // 69 * 344 ms + 8 * 250 ms
    assertThat(new RaftRecoveryTimeBound(RaftConfig.DEFAULT, 5).recovery().bound())
        .isEqualTo(Duration.ofMillis(25_736));
  }

  @Test
  @DisplayName("catching up takes 22 ms a batch")
  void catchUp() {
    assertThat(recovery("150ms..300ms", 64).catchUp()).isEqualTo(Duration.ofNanos(343_750));
    assertThat(recovery("150ms..300ms", 1).catchUp()).isEqualTo(Duration.ofMillis(22));
  }

  @Test
  @DisplayName("a narrow range makes elections longer")
  void growsWithTheConfiguration() {
    Duration usual = recovery("150ms..300ms", 64).bound();
    assertThat(recovery("150ms..200ms", 64).bound()).isGreaterThan(usual);
    assertThat(recovery("150ms", 64).bound())
        .isBetween(Duration.ofMinutes(5), Duration.ofMinutes(15));
  }

  private static Recovery recovery(String timeout, int entriesPerAppend) {
    RaftConfig config =
        new RaftConfig(
            DurationRange.parse(timeout),
            Duration.ofMillis(50),
            entriesPerAppend,
            Duration.ofMillis(200));
    return new RaftRecoveryTimeBound(config, 5).recovery();
  }
}
