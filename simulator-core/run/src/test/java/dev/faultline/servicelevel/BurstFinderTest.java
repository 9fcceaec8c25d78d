package dev.faultline.servicelevel;

import static dev.faultline.servicelevel.RecordedRun.error;
import static dev.faultline.servicelevel.RecordedRun.ms;
import static dev.faultline.servicelevel.RecordedRun.never;
import static dev.faultline.servicelevel.RecordedRun.ok;
import static dev.faultline.servicelevel.RecordedRun.period;
import static dev.faultline.servicelevel.RecordedRun.periods;
import static dev.faultline.servicelevel.RecordedRun.steady;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.servicelevel.RecordedRun.Period;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A run of 20 s without faults, with 100 operations a second. */
class BurstFinderTest {
  private final RecordedRun run = steady(10, 20_000);

  @ParameterizedTest
  @CsvSource({"10, 19, false", "10, 20, true", "50, 100, true", "60, 130, true", "110, 80, false"})
  void aBurstHasTwentyBadOperationsAndATenthOfTheLoad(long gap, int count, boolean isBurst) {
    long last = 5000 + gap * (count - 1);

    assertThat(bursts(run.every(gap, 5000, last + 1, error(5))))
        .isEqualTo(isBurst ? List.of(period(5000, last)) : List.of());
  }

  @Test
  void lossesThatAreTheSameInEverySecondAreAnErrorRate() {
    assertThat(bursts(run.every(30, 10, 20_000, error(5)))).isEmpty();
  }

  @Test
  void aBurstMustExceedTheUsualErrorRate() {
    run.every(50, 10, 20_000, error(5));

    assertThat(bursts(run.every(200, 5000, 10_000, error(5)))).isEmpty();
    assertThat(bursts(run.every(10, 12_000, 14_000, error(5))))
        .singleElement()
        .satisfies(burst -> {
          assertThat(burst.from()).isBetween(11_900L, 12_000L);
          assertThat(burst.to()).isBetween(13_990L, 14_100L);
        });
  }

  @ParameterizedTest
  @CsvSource({"7900, 1", "8000, 2"})
  void aSecondOfNormalServiceEndsABurst(long resumes, int count) {
    assertThat(bursts(run.every(10, 5000, 7000, error(5)).every(10, resumes, 10_000, error(5))))
        .hasSize(count);
  }

  @Test
  void aRecoveryWithinAMildBurstEndsItToo() {
    assertThat(bursts(run.every(50, 5000, 9000, error(5)).every(50, 10_100, 14_000, error(5))))
        .containsExactly(period(5000, 8950), period(10_100, 13_950));
  }

  @Test
  void underALoadThatIsNeverSustainedAQueueCanHaveRoomByChance() {
    RecordedRun spike = steady(50, 20_000).every(10, 5000, 14_000, ok(5));

    assertThat(bursts(spike.every(50, 5000, 9000, error(5)).every(50, 10_100, 14_000, error(5))))
        .containsExactly(period(5000, 13_950));
  }

  /** After a spike, waves lose 12 % or 19 % of the earlier load, or 12 % of twice that load. */
  @ParameterizedTest
  @CsvSource({"100, 5, false", "100, 3, true", "50, 5, true"})
  void wavesUnderASustainedLoadProlongASpikeOnlyWellAboveATenth(
      long gap, int operationsPerLoss, boolean isProlonged) {
    RecordedRun slow =
        steady(100, 64_000).every(10, 20_000, 24_000, error(5)).every(gap, 24_000, 64_000, ok(5));
    for (long from = 24_000; from < 64_000; from += 8000) {
      slow.every(20 * gap, from, from + 4000, error(5));
      slow.every(operationsPerLoss * gap, from + 4000, from + 8000, error(5));
    }

    assertThat(slow.levels().dipsOfBaseline())
        .singleElement()
        .satisfies(dip -> assertThat(dip.to() > ms(25_000)).isEqualTo(isProlonged));
  }

  @Test
  void aPauseOfTheLoadEndsABurst() {
    assertThat(bursts(run.every(20, 5010, 12_000, error(5)).idle(7990, 10_000))).hasSize(2);
  }

  @Test
  void onlyTheLastBurstCanLackAnEnd() {
    assertThat(bursts(run.every(20, 5000, 7000, error(5)).every(20, 15_000, 20_000, error(5))))
        .containsExactly(period(5000, 6980), never(15_000));
  }

  @Test
  void theWarmUpIsNotPartOfABurstButShowsTheBestShare() {
    assertThat(
            periods(run.warmUp(6000).every(20, 2000, 20_000, error(5)).levels().dipsOfBaseline()))
        .containsExactly(never(6000));
  }

  @Test
  void lossesOfSeparateTimesDoNotAddUpToABurst() {
    assertThat(bursts(run.every(10, 5000, 5190, error(5)).every(10, 12_000, 12_190, error(5))))
        .isEmpty();
  }

  /** At a share of about a quarter, 28 good operations stand for seven missing losses. */
  @ParameterizedTest
  @CsvSource({"36200, 1", "37000, 2"})
  void atALowRateARecoveryNeedsMoreThanASecond(long resumes, int count) {
    OperationTable table =
        steady(50, 120_000)
            .every(200, 24_000, 35_200, error(5))
            .every(200, resumes, 48_000, error(5))
            .table();

    assertThat(
            BurstFinder.find(
                table, IntStream.range(0, table.size()).toArray(), table::isLost, ms(120_000)))
        .hasSize(count);
  }

  @Test
  void aGoodStartOfLessThanASecondIsNoTimeToCompareWith() {
    assertThat(bursts(run.every(10, 900, 20_000, time -> time % 50 == 0 ? ok(5) : error(5))))
        .isEmpty();
  }

  private static List<Period> bursts(RecordedRun run) {
    OperationTable table = run.table();
    return periods(
        BurstFinder.find(
            table, IntStream.range(0, table.size()).toArray(), table::isLost, ms(20_000)));
  }

  /** A quarter is lost. The start is too short for a change point, and 112 stand for 28 losses. */
  @ParameterizedTest
  @CsvSource({"8000, true", "5600, true", "5400, false"})
  void anImprobablyLongGoodStartIsATimeToCompareWith(long from, boolean isBurst) {
    RecordedRun slow = steady(50, 60_000).every(200, from, from + 24_000, error(5));

    assertThat(periods(slow.levels().dipsOfBaseline()))
        .isEqualTo(isBurst ? List.of(period(from, from + 23_800)) : List.of());
  }
}
