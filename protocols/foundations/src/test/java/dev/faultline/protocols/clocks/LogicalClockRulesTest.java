package dev.faultline.protocols.clocks;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LogicalClockRulesTest {
  private final LogicalClockRules rules = new LogicalClockRules();
  private final Timestamps own = new Timestamps(4, List.of(3, 0, 1), new HybridTime(10, 2), 9);

  @Test
  void aLocalEventAdvancesEveryClock() {
    assertThat(rules.tick(own, 0, 10))
        .isEqualTo(new Timestamps(5, List.of(4, 0, 1), new HybridTime(10, 3), 10));
    assertThat(rules.tick(own, 0, 11).hybrid()).isEqualTo(new HybridTime(11, 0));
  }

  @Test
  void aReceiptFollowsBothItsSendAndThePreviousEvent() {
    Timestamps sent = new Timestamps(7, List.of(1, 2, 5), new HybridTime(12, 0), 12);

    assertThat(rules.receive(own, 0, sent, 1, 9))
        .isEqualTo(new Timestamps(8, List.of(4, 2, 5), new HybridTime(12, 1), 9));
    assertThat(rules.lamportReceive(7, 4)).isEqualTo(8);
  }

  @ParameterizedTest
  @CsvSource({
    "10, 5, 10, 10, 6",
    "10, 1, 3, 10, 3",
    "9, 7, 3, 10, 3",
    "11, 0, 11, 11, 1",
    "11, 7, 12, 12, 0"
  })
  void theHybridClockFollowsEachCaseOfThePaper(
      long sentTime, long sentCounter, long wall, long time, long counter) {
    assertThat(rules.hybridReceive(own.hybrid(), new HybridTime(sentTime, sentCounter), wall))
        .isEqualTo(new HybridTime(time, counter));
  }

  @ParameterizedTest
  @CsvSource({"6, false", "7, true", "100, true"})
  void maxOffsetLimitsOnlyHowFarAMessageIsAhead(long wall, boolean accepted) {
    assertThat(rules.accepts(own.hybrid(), wall, 3)).isEqualTo(accepted);
  }
}
