package dev.faultline.protocols.raft;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class LearnerCatchUpTrackerTest {
  @Test
  @DisplayName("a short round suffices, and what came to the log meanwhile does not count")
  void maxRoundNanos() {
    LearnerCatchUpTracker catchUp = new LearnerCatchUpTracker(100, 50, 1_000);
    assertThat(catchUp.reached(49, 60, 1_050)).isEqualTo(LearnerCatchUpTracker.State.BEHIND);
    assertThat(catchUp.reached(50, 60, 1_099)).isEqualTo(LearnerCatchUpTracker.State.CAUGHT_UP);
    assertThat(catchUp.reached(50, 900, 9_000)).isEqualTo(LearnerCatchUpTracker.State.CAUGHT_UP);
  }

  @Test
  @DisplayName("after a long round comes another, to what the log holds by then")
  void longRound() {
    LearnerCatchUpTracker catchUp = new LearnerCatchUpTracker(100, 50, 1_000);
    assertThat(catchUp.reached(50, 60, 1_100)).isEqualTo(LearnerCatchUpTracker.State.BEHIND);
    assertThat(catchUp.reached(59, 70, 1_150)).isEqualTo(LearnerCatchUpTracker.State.BEHIND);
    assertThat(catchUp.reached(60, 70, 1_199)).isEqualTo(LearnerCatchUpTracker.State.CAUGHT_UP);
  }

  @Test
  @DisplayName("ten long rounds are too many")
  void tooSlow() {
    LearnerCatchUpTracker catchUp = new LearnerCatchUpTracker(100, 0, 0);
    for (int round = 1; round < 10; round++) {
      assertThat(catchUp.reached(round, round, round * 100L))
          .isEqualTo(LearnerCatchUpTracker.State.BEHIND);
    }
    assertThat(catchUp.reached(10, 10, 1_000)).isEqualTo(LearnerCatchUpTracker.State.TOO_SLOW);
  }
}
