package dev.faultline.figures;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SuggestedThresholdTest {
  @ParameterizedTest
  @CsvSource({
    "1, COUNT, < 1",
    "199, COUNT, < 50",
    "1544, COUNT, < 500",
    "2e10, NANOSECONDS, < 10s",
    "8.8e11, NANOSECONDS, < 200s"
  })
  void isRoundAndViolatedByTheAmount(double amount, String unit, String limit) {
    assertThat(SuggestedThreshold.below(amount, MetricUnitNames.parse(unit))).isEqualTo(limit);
  }
}
