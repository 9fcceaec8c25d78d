package dev.faultline.protocols.raft;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class CatchUpTest {
  @Test
  @DisplayName("a short round suffices, and what came to the log meanwhile does not count")
  void maxRoundNanos() {
    CatchUp catchUp = new CatchUp(100, 50, 1_000);
    assertThat(catchUp.reached(49, 60, 1_050)).isEqualTo(CatchUp.State.BEHIND);
    assertThat(catchUp.reached(50, 60, 1_099)).isEqualTo(CatchUp.State.CAUGHT_UP);
    assertThat(catchUp.reached(50, 900, 9_000)).isEqualTo(CatchUp.State.CAUGHT_UP);
  }

  @Test
  @DisplayName("after a long round comes another, to what the log holds by then")
  void longRound() {
    CatchUp catchUp = new CatchUp(100, 50, 1_000);
    assertThat(catchUp.reached(50, 60, 1_100)).isEqualTo(CatchUp.State.BEHIND);
    assertThat(catchUp.reached(59, 70, 1_150)).isEqualTo(CatchUp.State.BEHIND);
    assertThat(catchUp.reached(60, 70, 1_199)).isEqualTo(CatchUp.State.CAUGHT_UP);
  }

  @Test
  @DisplayName("ten long rounds are too many")
  void tooSlow() {
    CatchUp catchUp = new CatchUp(100, 0, 0);
    for (int round = 1; round < 10; round++) {
      assertThat(catchUp.reached(round, round, round * 100L)).isEqualTo(CatchUp.State.BEHIND);
    }
    assertThat(catchUp.reached(10, 10, 1_000)).isEqualTo(CatchUp.State.TOO_SLOW);
  }
}
