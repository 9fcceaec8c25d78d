package dev.faultline.protocols.raft;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.faultline.values.Drift;
import dev.faultline.values.DurationRange;
import java.time.Duration;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RaftConfigTest {
  @ParameterizedTest(name = "{0}, {1} ms, {2}, {3} ms: {4}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          150ms..300ms | 0   | 64 | 200 | heartbeat must be above 0, got 0s
          150ms..300ms | 50  | 0  | 200 | entriesPerAppend must be at least 1, got 0
          150ms..300ms | 50  | 64 | 0   | clientRetry must be above 0, got 0s
          150ms..300ms | 50  | 64 | -1  | clientRetry must be above 0, got -1ms
          """)
  void namesTheRule(String timeout, long heartbeat, int entries, long retry, String rule) {
    assertThatThrownBy(() ->
            new RaftConfig(
                DurationRange.parse(timeout),
                Duration.ofMillis(heartbeat),
                entries,
                Duration.ofMillis(retry)))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessage(rule);
  }

  @Test
  void namesTheRuleOfOtherCounts() {
    RaftConfig config = RaftConfig.DEFAULT;
    refuses(() -> config.withPipeline(0), "pipeline must be at least 1, got 0");
    refuses(() -> config.withSnapshots(-1, 1), "snapshotEvery must be at least 0, got -1");
    refuses(() -> config.withSnapshots(1, 0), "snapshotChunk must be at least 1, got 0");
    refuses(() -> config.withSessions(-1), "sessions must be at least 0, got -1");
  }

  @Test
  void namesTheRuleOfTheClockError() {
    RaftConfig config = RaftConfig.DEFAULT;
    String rule =
        "clockError must be at least 0% and below 100%, or every lease would expire at once, got ";
    refuses(() -> config.withLeases(Drift.parse("-1%")), rule + "-1%");
    refuses(() -> config.withLeases(Drift.parse("100%")), rule + "100%");
  }

  @Test
  void aHeartbeatIsHeardInTime() {
    RaftConfig slow =
        new RaftConfig(
            DurationRange.parse("150ms..300ms"),
            Duration.ofMillis(150),
            64,
            Duration.ofMillis(200));
    refuses(
        slow::check,
        "heartbeat must be below the shortest election timeout, got 150ms and 150ms..300ms");
  }

  @Test
  void aLeaseOutlivesAHeartbeat() {
    RaftConfig config = RaftConfig.DEFAULT;
    assertThatCode(config.withLeases(Drift.parse("49%"))::check).doesNotThrowAnyException();
    refuses(
        config.withLeases(Drift.parse("50%"))::check,
        "heartbeat must be shorter than a lease, which is the shortest election timeout minus the clock"
            + " error, got 50ms and 50ms");
  }

  private static void refuses(ThrowingCallable making, String rule) {
    assertThatThrownBy(making).isInstanceOf(IllegalArgumentException.class).hasMessage(rule);
  }
}
