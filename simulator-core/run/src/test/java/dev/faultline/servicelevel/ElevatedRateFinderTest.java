package dev.faultline.servicelevel;

import static dev.faultline.servicelevel.RecordedRun.error;
import static dev.faultline.servicelevel.RecordedRun.ok;
import static dev.faultline.servicelevel.RecordedRun.period;
import static dev.faultline.servicelevel.RecordedRun.periods;
import static dev.faultline.servicelevel.RecordedRun.steady;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.servicelevel.RecordedRun.Period;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.LongToDoubleFunction;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A run of 40 s with 100 operations a second, and a fault from 2 s to 35 s. */
class ElevatedRateFinderTest {
  /** The run and its baseline lose one operation in 200, at 1 s, 3 s and so on. */
  private static RecordedRun withRareErrors() {
    return steady(10, 40_000)
        .every(2000, 1000, 40_000, error(5))
        .comparedWith(steady(10, 40_000).every(2000, 1000, 40_000, error(5)))
        .fault(2000, 35_000);
  }

  /** Adds errors that are twice as frequent, which is neither significant nor clearly normal. */
  private static RecordedRun withUnluckyErrors() {
    return withRareErrors().every(2000, 14_000, 25_000, error(5));
  }

  @Test
  void aLateDipDoesNotBeginAtAnEarlierNormalError() {
    assertThat(withUnluckyErrors().every(20, 25_500, 28_000, error(5)).dips())
        .containsExactly(period(25_500, 27_980));
  }

  @Test
  void aShortDipStaysApartFromALaterLongOne() {
    assertThat(
            withRareErrors()
                .every(20, 2000, 2200, error(5))
                .every(20, 7500, 10_000, error(5))
                .dips())
        .containsExactly(period(2000, 2180), period(7500, 9980));
  }

  @Test
  void aDipThatWorsensBeginsWithItsMildPart() {
    assertThat(
            withUnluckyErrors()
                .every(100, 22_500, 28_000, error(5))
                .every(10, 28_000, 30_500, time -> time % 50 == 0 ? ok(5) : error(5))
                .dips())
        .containsExactly(period(22_500, 30_490));
  }

  @Test
  void aMildDipBeginsWithItsFaultAlthoughItsFirstErrorIsEarly() {
    assertThat(withRareErrors().at(2000, error(5)).every(200, 3200, 12_000, error(5)).dips())
        .containsExactly(period(2000, 11_800));
  }

  /**
   * Both lose 2.5 %, but only 1 % from 18 s to 26 s. The run loses 5 % in the last 3 s of those.
   */
  @Test
  void errorsThatTheBaselineLacksByChanceAreNormal() {
    Supplier<RecordedRun> usual =
        () ->
            steady(10, 40_000)
                .every(400, 200, 18_000, error(5))
                .every(1000, 18_500, 26_000, error(5))
                .every(400, 26_200, 40_000, error(5));
    RecordedRun run = usual.get().every(240, 23_000, 26_000, error(5));

    assertThat(run.comparedWith(usual.get()).fault(23_000, 35_000).dips()).isEmpty();
  }

  @Test
  void aSlowdownIsNotCutIntoPartsThatAreTooSmallToCount() {
    RecordedRun run =
        steady(10, 40_000).fault(2000, 35_000).at(3000, ok(1000)).every(10, 6000, 6020, ok(1000));

    assertThat(periods(run.levels().dipsAndSlowdowns(Optional.empty(), false)))
        .containsExactly(period(3000, 6010));
  }

  @ParameterizedTest
  @ValueSource(longs = {1200, 8000})
  void aBurstOfTheBaselineDoesNotHideAMildDipAtAnotherTime(long length) {
    RecordedRun baseline = steady(10, 40_000).every(20, 30_000, 30_000 + length, error(5));
    RecordedRun run = steady(10, 40_000).every(20, 30_000, 30_000 + length, error(5));

    assertThat(run.comparedWith(baseline).fault(5000, 5500).every(90, 5000, 5500, error(5)).dips())
        .containsExactly(period(5000, 5450));
  }

  @Test
  void laterErrorsOfTheBaselineDoNotHideAMildDip() {
    RecordedRun baseline = steady(10, 40_000).every(1000, 7000, 40_000, error(5));
    RecordedRun run = steady(10, 40_000).every(1000, 7000, 40_000, error(5));

    assertThat(run.comparedWith(baseline).fault(1000, 2000).every(200, 1000, 2000, error(5)).dips())
        .containsExactly(period(1000, 1800));
  }

  @Test
  void steadyErrorsAreNoDipAfterTheLastErrorOfTheBaseline() {
    Supplier<RecordedRun> usual = () -> steady(10, 40_000).every(100, 50, 39_900, error(5));
    RecordedRun run = usual.get().every(10, 39_950, 39_980, error(5));

    assertThat(run.comparedWith(usual.get()).fault(2000, 35_000).dips()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(longs = {0, 6000})
  void steadyErrorsAreNoDipBeforeTheFirstErrorOfTheBaseline(long startUp) {
    Supplier<RecordedRun> usual =
        () ->
            steady(10, 40_000)
                .every(10, 0, startUp, error(5))
                .every(100, startUp + 150, 40_000, error(5));
    RecordedRun run = usual.get().at(startUp + 20, error(5)).at(startUp + 40, error(5));

    assertThat(run.comparedWith(usual.get()).fault(startUp, 35_000).dips()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(longs = {900, 1010, 1400})
  void anEarlyBurstOfAShortBaselineDoesNotHideADip(long length) {
    Supplier<RecordedRun> usual = () -> steady(10, length).every(20, 20, 220, error(5));
    RecordedRun run = usual.get().every(30, 600, 780, error(5));

    assertThat(run.comparedWith(usual.get()).fault(600, 800).dips())
        .containsExactly(period(600, 750));
  }

  @Test
  void theBoundsOfABurstAreFoundAmongRandomErrors() {
    for (long seed = 1; seed <= 30; seed++) {
      SplittableRandom random = new SplittableRandom(seed);
      double normal = random.nextDouble(0.001, 0.03);
      double elevated = random.nextDouble(0.3, 0.6);
      long from = random.nextLong(5000, 28_000);
      long to = from + random.nextLong(2000, 5000);

      List<Period> dips =
          withErrors(random, time -> from <= time && time < to ? elevated : normal)
              .comparedWith(withErrors(random, time -> normal))
              .fault(2000, 35_000)
              .dips();

      assertThat(dips)
          .as("seed %d", seed)
          .singleElement()
          .satisfies(dip -> {
            assertThat(dip.from()).isBetween(from - 500, from + 500);
            assertThat(dip.to()).isBetween(to - 500, to + 500);
          });
    }
  }

  private static RecordedRun withErrors(SplittableRandom random, LongToDoubleFunction rate) {
    return RecordedRun.empty(40_000)
        .every(
            10,
            0,
            40_000,
            time -> random.nextDouble() < rate.applyAsDouble(time) ? error(5) : ok(5));
  }
}
