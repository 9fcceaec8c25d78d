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

  /** Every 20th or every fifth operation is lost from 2 s to 10 s, and all from 5 s on a while. */
  @ParameterizedTest
  @CsvSource({"200, 2000, 5000, 7000", "50, 2000, 2000, 10000", "200, 300, 2000, 9800"})
  void anErrorRateAroundItsDipsIsLeftOutUnlessThatHasMostLosses(
      long gap, long dip, long from, long to) {
    RecordedRun run =
        steady(10, 20_000).every(gap, 2000, 10_000, error(5)).every(10, 5000, 5000 + dip, error(5));
    DegradedPeriod period = DegradedPeriod.of(run.levels()).orElseThrow();

    assertThat(period.from()).isBetween(ms(from - 250), ms(from + 250));
    assertThat(period.to()).isBetween(ms(to - 250), ms(to + 250));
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
