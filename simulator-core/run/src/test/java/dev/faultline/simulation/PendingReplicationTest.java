package dev.faultline.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PendingReplicationTest {
  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "idle,                   0, 0, 0, 0, false, false",
    "stuck,                  5, 5, 7, 7, true,  false",
    "lag becomes hints,      1, 2, 2, 1, true,  false",
    "caught up,              0, 0, 7, 0, false, false",
    "catching up,            0, 0, 7, 3, true,  true",
    "hints become lag,       5, 2, 0, 3, true,  true",
    "the last hint arrived,  5, 0, 0, 0, true,  true",
    "more hints than before, 0, 4, 0, 0, true,  false",
    "more lag than before,   0, 0, 1, 4, true,  false"
  })
  void aWaitIsRepeatedOnceForPendingWorkAndThenWhileItDrains(
      String name,
      long writesBefore,
      long writes,
      long lagBefore,
      long lag,
      boolean afterFirst,
      boolean afterLater) {
    PendingReplication before = new PendingReplication(writesBefore, lagBefore);
    PendingReplication now = new PendingReplication(writes, lag);
    assertThat(now.needsAnotherWait(before, true)).as(name).isEqualTo(afterFirst);
    assertThat(now.needsAnotherWait(before, false)).as(name).isEqualTo(afterLater);
  }
}
