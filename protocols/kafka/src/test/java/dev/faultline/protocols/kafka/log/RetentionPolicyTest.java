package dev.faultline.protocols.kafka.log;

import static dev.faultline.protocols.kafka.fixtures.Fixtures.P0;
import static dev.faultline.protocols.kafka.fixtures.Fixtures.logOf;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.protocols.kafka.fixtures.SetupBuilder;
import dev.faultline.testkit.FakeDisk;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The log has six records, one second apart, and a segment holds two. */
class RetentionPolicyTest {
  private static final int RECORD_BYTES = 1 << 20;
  private final SetupBuilder settings =
      new SetupBuilder()
          .broker("log.segment.bytes", 2 * RECORD_BYTES)
          .broker("log.retention.ms", Duration.ofSeconds(10));

  @ParameterizedTest
  @CsvSource({"11000, 0", "11001, 2", "13000, 2", "13001, 4", "15001, 6"})
  void segmentExpiresWithItsNewestRecord(long nowMillis, long start) {
    assertThat(startOffset(6, nowMillis)).isEqualTo(start);
  }

  @ParameterizedTest
  @CsvSource({"5, 0", "4, 2", "3, 2", "2, 4"})
  void deletionLeavesAtLeastTheRetainedSize(long records, long start) {
    settings.broker("log.retention.bytes", records * RECORD_BYTES);
    assertThat(startOffset(6, 5000)).isEqualTo(start);
  }

  @Test
  void segmentWithUncommittedRecordsIsKept() {
    assertThat(startOffset(3, 99_000)).isEqualTo(2);
  }

  @Test
  void segmentAlsoRollsByTime() {
    settings.broker("log.roll.ms", Duration.ofMillis(500));
    assertThat(startOffset(6, 10_001)).isEqualTo(1);
  }

  private long startOffset(long highWatermark, long nowMillis) {
    PartitionLog log = logOf(new FakeDisk().journal("log"), 0, 0, 0, 0, 0, 0);
    return new RetentionPolicy(settings.build().layout().topic(P0), RECORD_BYTES)
        .startOffset(log, 0, highWatermark, nowMillis);
  }
}
