package dev.faultline.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.fixtures.OneQueue;
import dev.faultline.fixtures.Runs;
import dev.faultline.fixtures.Stage;
import dev.faultline.values.Rate;
import dev.faultline.workload.Arrivals;
import dev.faultline.workload.ScheduledOperationCounts;
import dev.faultline.workload.WorkloadSettings;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Without faults, all 200 operations of the window from 1 s to 2 s succeed. */
class FaultFreeBaselineTest {
  private static final WorkloadSettings LOAD =
      OneQueue.load(1).withArrivals(Optional.of(new Rate(200)), new Arrivals.Constant());

  @ParameterizedTest
  @CsvSource({
    "200, 190, true, true",
    "200, 189, false, false",
    "400, 190, false, true",
    "0, 0, false, false"
  })
  void goodputHasRecoveredAt95PercentOfTheLoadOrOfTheBaseline(
      int due, int succeeded, boolean servesNearlyAll, boolean hasRecovered) {
    FaultFreeBaseline baseline = baseline(4, false);

    assertThat(baseline.servesNearlyAll(window(due, succeeded).cohort()))
        .isEqualTo(servesNearlyAll);
    assertThat(baseline.hasRecovered(window(due, succeeded))).isEqualTo(hasRecovered);
  }

  /** A shortfall of d has a binomial variance of (400 - d) × d / 400, so d = 4σ at 15.4. */
  @ParameterizedTest
  @CsvSource({"185, true", "184, false"})
  void aShortfallBelowFourStandardDeviationsMayBeNoise(int succeeded, boolean isNoise) {
    assertThat(baseline(4, false).mayBeNoise(window(200, succeeded))).isEqualTo(isNoise);
  }

  /** Two workers do exactly 200 operations a second. */
  @ParameterizedTest
  @CsvSource({"2, false, true", "2, true, false", "4, false, false"})
  void saturationWithoutFaultsExcusesAShortfallUnlessTheLimitIsStrict(
      int workers, boolean isStrict, boolean isExcused) {
    assertThat(baseline(workers, isStrict).undecidedByLoad(window(200, 100)).isPresent())
        .isEqualTo(isExcused);
  }

  @ParameterizedTest
  @CsvSource({"10000, 1, 250", "10000, 60, 240", "10000, 400, 400", "500, 1, 25", "500, 10, 30"})
  void backlogsAreSampledFourTimesPerFaultPhaseInWholeBurstPeriods(
      long millis, long period, long slots) {
    Simulation simulation = new Stage().play(new Runs().lasting(Duration.ofMillis(millis)));

    assertThat(OverloadCollapseDetector.interval(simulation, period)).isEqualTo(slots);
  }

  private static GoodputSample window(int due, int succeeded) {
    return new GoodputSample(100, 200, new ScheduledOperationCounts.Cohort(due, due, succeeded));
  }

  private static FaultFreeBaseline baseline(int workers, boolean isStrict) {
    RunSettings settings =
        new Runs().nodes(1).lasting(Duration.ofSeconds(1)).workload(LOAD).recovering().settings();
    return new FaultFreeBaseline(
        new Simulation(OneQueue.of(workers), settings, Options.DEFAULT),
        Set.copyOf(settings.clients()),
        25,
        isStrict);
  }
}
