package dev.faultline.output.terminal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.explore.search.SearchLimits;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class SearchProgressTest {
  private static final SearchLimits LIMITS =
      new SearchLimits(99, 10_000, 100_000_000, Optional.of(Duration.ofSeconds(10)), 1);

  private static String line(long states, long bytes, int seconds, int width) {
    try (SearchProgress progress =
        new SearchProgress(LIMITS, TerminalStyle.PLAIN, Optional.empty(), () -> false)) {
      return progress.line(
          new SearchProgress.State(states, 7, bytes), Duration.ofSeconds(seconds).toNanos(), width);
    }
  }

  @Test
  void theBarShowsTheNearestLimit() {
    assertThat(line(2_000, 50_000_000, 1, 80))
        .isEqualTo("2 000 states | depth 7 | 50 MB | #####..... 50 % of the memory limit");
    assertThat(line(7_500, 50_000_000, 1, 80)).endsWith("75 % of the state limit");
    assertThat(line(2_000, 50_000_000, 11, 80)).endsWith("########## 100 % of the time limit");
  }

  @Test
  void aNarrowTerminalGetsTheFirstParts() {
    assertThat(line(2_000, 50_000_000, 1, 25)).isEqualTo("2 000 states | depth 7");
  }
}
