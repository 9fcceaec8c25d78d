package dev.faultline.servicelevel;

import static dev.faultline.servicelevel.RecordedRun.error;
import static dev.faultline.servicelevel.RecordedRun.ms;
import static dev.faultline.servicelevel.RecordedRun.steady;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** One operation each millisecond. */
class BaselineRateTest {
  @Test
  void lossesOfTheStartUpDoNotCount() {
    BaselineRate rate =
        rate(steady(1, 1000).every(1, 0, 100, error(1)).every(10, 105, 305, error(1)));

    assertThat(rate.overall()).isEqualTo(0.02);
    assertThat(rate.count(ms(115), ms(145))).isEqualTo(4);
  }

  @Test
  void theLowestRateLeavesOutABurstAndIsTheLowerOneOfARerun() {
    BaselineRate faultFree =
        rate(steady(1, 4001).every(50, 25, 4000, error(1)).every(2, 3000, 3100, error(1)));
    RecordedRun better = steady(1, 4000).every(50, 25, 2000, error(1));
    RecordedRun worse = steady(1, 4000).every(25, 10, 4000, error(1));

    assertThat(faultFree.lowest()).isEqualTo(0.02);
    assertThat(rate(better).ofRerun(faultFree, better.levels().faults()).lowest()).isZero();
    assertThat(rate(worse).ofRerun(faultFree, worse.levels().faults()).lowest()).isEqualTo(0.02);
  }

  @Test
  void theStartUpIsNoPeriodWithoutErrors() {
    RecordedRun run = steady(1, 4005).every(1, 0, 1000, error(1)).every(25, 1010, 4000, error(1));

    assertThat(rate(run).lowest()).isEqualTo(0.04);
  }

  /** At a rate of 2 %, 500 successes in a row can occur somewhere by chance, but not 1 000. */
  @Test
  void aLuckyPeriodOfALongRunIsNoLowerRate() {
    assertThat(rate(steady(1, 20_000).every(50, 525, 20_000, error(1))).lowest())
        .isGreaterThan(0.019);
    assertThat(rate(steady(1, 20_000).every(50, 1025, 20_000, error(1))).lowest()).isZero();
  }

  @ParameterizedTest
  @CsvSource({"1, 1000, 1045", "1, 30000, 30045", "45, 4000, 4000"})
  void aShortCleanStartOrEndIsALowerRateIfHalfIsLostOtherwise(long from, long to, long length) {
    assertThat(rate(steady(1, length).every(2, from, to, error(1))).lowest()).isZero();
  }

  /** After a start-up of 1 s, 499, 500, 499 and 498 successes have an error between them. */
  @ParameterizedTest
  @CsvSource({
    "1000, 1010, false",
    "1500, 1999, true",
    "1499, 1999, false",
    "1500, 2000, false",
    "2100, 2110, false",
    "2990, 2998, false"
  })
  void onlyFiveHundredSuccessesInARowAreErrorFree(long from, long to, boolean isErrorFree) {
    RecordedRun run =
        steady(1, 2999)
            .every(1, 0, 1000, error(1))
            .at(1499, error(1))
            .every(500, 2000, 2999, error(1));

    assertThat(rate(run).isErrorFreeAround(ms(from), ms(to))).isEqualTo(isErrorFree);
  }

  /** A tenth is lost from 1 s to 2 s. The rate is the lower one with 500 more on either side. */
  @ParameterizedTest
  @CsvSource({
    "1000, 1009, 1, 510",
    "1500, 1509, 50, 510",
    "1990, 1999, 1, 510",
    "1000, 1048, 5, 549",
    "1000, 1049, 5, 50"
  })
  void theRateAroundAPeriodIsThatOfItsBetterSideOrOfFiftyOwnOperations(
      long from, long to, double bad, int all) {
    assertThat(rate(steady(1, 3000).every(10, 1000, 2000, error(1))).around(ms(from), ms(to)))
        .isEqualTo(bad / all);
  }

  /** The fault of a rerun loses a tenth from 1.02 s to its end at 2 s. */
  @ParameterizedTest
  @CsvSource({
    "1200, 1209, 19, 210",
    "1900, 1909, 10, 100",
    "1000, 1009, 1, 11",
    "2500, 2509, 0, 1"
  })
  void duringAFaultOfARerunOnlyItsOperationsCountAndOneErrorIsAssumed(
      long from, long to, double bad, int all) {
    RecordedRun rerun = steady(1, 3000).fault(1000, 2000).every(10, 1020, 2000, error(1));
    BaselineRate rate = rate(rerun).ofRerun(rate(steady(10, 3000)), rerun.levels().faults());

    assertThat(rate.around(ms(from), ms(to))).isEqualTo(bad / all);
    assertThat(rate.overall()).isZero();
  }

  @Test
  void aFaultThatAddsNothingToTheBackgroundErrorsIsIgnored() {
    RecordedRun rerun = steady(1, 3000).fault(1000, 2000).every(100, 50, 3000, error(1));
    BaselineRate rate = rate(rerun).ofRerun(rate(rerun), rerun.levels().faults());

    assertThat(rate.around(ms(1000), ms(1009))).isEqualTo(5 / 510.0);
  }

  private static BaselineRate rate(RecordedRun run) {
    OperationTable table = run.table();
    return BaselineRate.of(table, table::isLost);
  }
}
