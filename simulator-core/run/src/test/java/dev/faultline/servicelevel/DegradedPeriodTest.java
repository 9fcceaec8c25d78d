package dev.faultline.servicelevel;

import static dev.faultline.servicelevel.RecordedRun.error;
import static dev.faultline.servicelevel.RecordedRun.ms;
import static dev.faultline.servicelevel.RecordedRun.ok;
import static dev.faultline.servicelevel.RecordedRun.steady;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DegradedPeriodTest {
  @Test
  void itHasAllButOneInAHundredBadOperationsOnEachSide() {
    RecordedRun run =
        steady(10, 10_000)
            .objective(50)
            .every(20, 4000, 6000, error(5))
            .every(40, 4010, 6000, ok(60))
            .at(2000, error(5))
            .at(9000, error(5))
            .at(500, error(5))
            .warmUp(1000);
    DegradedPeriod period = DegradedPeriod.of(run.levels()).orElseThrow();

    assertThat(period.from()).isBetween(ms(3991), ms(4000));
    assertThat(period.to()).isBetween(ms(5980), ms(5990));
    assertThat(period.lost()).isEqualTo(100 / 199.0);
    assertThat(period.slow()).isEqualTo(50 / 199.0);
    assertThat(DegradedPeriod.of(run.fault(1, 2).levels())).as("with a fault").isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "10, 19, false",
    "10, 20, true",
    "80, 90, true",
    "90, 91, false",
    "350, 21, false",
    "250, 21, true"
  })
  void itNeedsTwentyBadOperationsCloseTogetherInAtMostFourFifthsOfTheRun(
      long gap, int count, boolean exists) {
    RecordedRun run = steady(10, 10_000).every(gap, 1000, 1000 + gap * count, error(5));

    assertThat(DegradedPeriod.of(run.levels()).isPresent()).isEqualTo(exists);
  }

  /** Every 20th or every fifth operation is lost from 6 s to 9 s. */
  @ParameterizedTest
  @CsvSource({"200, 6000", "50, 9000"})
  void anErrorRateAfterItsDipsIsNotPartOfIt(long gap, long end) {
    RecordedRun run =
        steady(10, 20_000).every(10, 4000, 6000, error(5)).every(gap, 6000, 9000, error(5));

    assertThat(DegradedPeriod.of(run.levels()).orElseThrow().to())
        .isBetween(ms(end - 150), ms(end + 50));
  }

  /** From 3 s on, 100 operations precede the outage at 5 s. */
  @ParameterizedTest
  @CsvSource({"9, 3000, false", "10, 3000, true", "10, 2980, false"})
  void lossesBesideItsDipsCountFromTenAndATenth(int losses, long from, boolean count) {
    RecordedRun run =
        steady(20, 10_000)
            .every(20, 5000, 6000, error(5))
            .every(60, 3000, 3000 + 60 * losses, error(5));

    assertThat(new DegradedPeriod(ms(from), ms(5500), 0, 0).hasLossesBesideDips(run.levels()))
        .isEqualTo(count);
  }

  @Test
  void itsWordsHaveOnlyTheSharesAboveZero() {
    assertThat(new DegradedPeriod(0, ms(2000), 0.25, 0).describe("lost")).endsWith(": 25 % lost");
  }
}
