package dev.faultline.servicelevel;

import static dev.faultline.servicelevel.RecordedRun.cutOff;
import static dev.faultline.servicelevel.RecordedRun.ms;
import static dev.faultline.servicelevel.RecordedRun.ok;
import static dev.faultline.servicelevel.RecordedRun.periods;
import static dev.faultline.servicelevel.RecordedRun.steady;
import static dev.faultline.servicelevel.RecordedRun.timeout;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.history.OperationSummary;
import dev.faultline.servicelevel.RecordedRun.Fate;
import java.util.List;
import java.util.Optional;
import java.util.function.LongFunction;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A run of 20 s with 100 operations a second, and a fault from 2 s on. */
class BacklogTest {
  private static RecordedRun run() {
    return steady(10, 20_000);
  }

  /** From 2 s on, each operation waits longer than the one before by a share of their distance. */
  private static RecordedRun overloaded(double slope) {
    return run().every(10, 2000, 20_000, time -> ok(5 + (long) (slope * (time - 2000))));
  }

  /** The waits rise to 4 s at 10 s, and are gone at 15 s. */
  private static RecordedRun workedOff() {
    return run()
        .every(
            10, 2000, 15_000, time -> ok(5 + Math.min((time - 2000) / 2, (15_000 - time) * 4 / 5)));
  }

  private static Backlog backlog(RecordedRun run) {
    ServiceLevels levels = run.levels();
    return new Backlog(levels.table(), levels.objective(), levels.faults(), levels.isClosedLoop());
  }

  @Test
  void itHasTheOpenOperationsThatMissTheObjectiveAndAreNotLost() {
    Backlog backlog =
        backlog(
            run()
                .objective(100)
                .at(1000, ok(500))
                .at(1200, ok(400))
                .at(1250, timeout(900))
                .at(1300, ok(100))
                .at(18_900, cutOff(1100))
                .at(19_000, cutOff(1000)));

    assertThat(
            LongStream.of(1099, 1100, 1300, 1499, 1500, 1600, 19_999)
                .mapToObj(time -> backlog.sizeAt(ms(time))))
        .containsExactly(0, 1, 2, 2, 1, 0, 1);
    assertThat(LongStream.of(1000, 1400, 1550).mapToObj(time -> backlog.oldestAgeAt(ms(time))))
        .containsExactly(0L, ms(300), ms(250));
    assertThat(backlog.drainedFrom(ms(1200), 0)).isEqualTo(ms(1600));
    assertThat(backlog.drainedFrom(ms(1400), 1)).isEqualTo(ms(1500));
    assertThat(backlog.drainedFrom(ms(1400), 2)).isEqualTo(ms(1400));
  }

  @Test
  void itsUsualSizeIsItsFirstDecile() {
    assertThat(backlog(run().objective(100).every(10, 1000, 20_000, ok(300))).usualSize())
        .isEqualTo(20);
    assertThat(backlog(run().objective(100).every(10, 3000, 20_000, ok(300))).usualSize()).isZero();
  }

  @Test
  void aGrowingBacklogIsADipUntilItIsWorkedOff() {
    ServiceLevels levels = workedOff().fault(2000, 10_000).levels();

    // The first wait over 100 ms is at 2.2 s, and the last is that of 101 ms at 14.88 s.
    assertThat(levels.dips()).hasSize(1);
    assertThat(periods(levels.dips()).getFirst().from()).isBetween(2200L, 2250L);
    assertThat(periods(levels.dips()).getFirst().to()).isBetween(14_970L, 14_981L);
    assertThat(levels.growingBacklogs()).isEqualTo(levels.dips());
    assertThat(levels.hasBacklogAt(ms(9000))).isTrue();
    assertThat(levels.hasBacklogAt(ms(16_000))).isFalse();
    assertThat(levels.normalFrom(ms(9000))).isBetween(ms(14_970), ms(14_990));
    assertThat(
            levels.succeededOnlyInRecovery(
                new OperationSummary.Span(0, Long.MAX_VALUE), Optional.empty()))
        .isZero();
  }

  @Test
  void aHigherButSteadyLatencyIsNoDip() {
    assertThat(
            run().fault(2000, 20_000).every(10, 2000, 20_000, ok(2000)).levels().growingBacklogs())
        .isEmpty();
  }

  @Test
  void norIsABacklogThatRisesWithTheLoad() {
    RecordedRun run =
        run()
            .fault(2000, 20_000)
            .every(10, 2000, 20_000, ok(1000))
            .every(2, 14_000, 20_000, ok(1000));

    assertThat(run.levels().growingBacklogs()).isEmpty();
  }

  @Test
  void norIsWhatQueuedDuringAnOutage() {
    ServiceLevels levels =
        run()
            .fault(2000, 6000)
            .every(10, 2000, 10_000, time -> ok(5 + (10_000 - time) / 2))
            .levels();

    assertThat(levels.outages()).hasSize(1);
    assertThat(levels.growingBacklogs()).isEmpty();
  }

  /** Of 1 800 arrivals, a random walk queues up to 3 × √1 800 = 127. */
  @ParameterizedTest
  @CsvSource({"0.05, false, true", "0.05, true, false", "0.11, true, true"})
  void aSmallQueueThatRisesSteadilyIsADipOnlyInAnOpenLoop(
      double slope, boolean isClosed, boolean isDip) {
    RecordedRun run = overloaded(slope).fault(2000, 20_000);

    assertThat((isClosed ? run.closedLoop() : run).levels().growingBacklogs())
        .hasSize(isDip ? 1 : 0)
        .allMatch(dip -> dip.to() == Dip.NO_END);
  }

  @Test
  void anEarlierSlowPeriodDoesNotHideAGrowingQueue() {
    RecordedRun run =
        steady(10, 60_000)
            .closedLoop()
            .fault(2000, 60_000)
            .every(10, 2000, 40_000, ok(200))
            .every(10, 42_000, 60_000, time -> ok(5 + (long) (0.11 * (time - 42_000))));

    assertThat(backlog(run).growths(0, List.of(), List.of())).hasSize(1);
  }

  @Test
  void aSmallQueueWhoseWaitsLevelOffIsNoDip() {
    RecordedRun run =
        run()
            .fault(2000, 20_000)
            .every(10, 2000, 20_000, time -> ok(101 + (long) (6 * Math.sqrt(time - 2000))));

    assertThat(run.levels().growingBacklogs()).isEmpty();
  }

  /** A queue that ends needs 3 × √(2 × 1 000) = 134 of 1 000 arrivals. */
  @ParameterizedTest
  @CsvSource({"0.14, 0", "0.2, 1"})
  void aQueueThatEndsMustExceedARandomWalkByMore(double slope, int found) {
    RecordedRun run =
        run()
            .fault(2000, 12_000)
            .every(
                10,
                2000,
                14_000,
                time -> ok(5 + (long) Math.min(slope * (time - 2000), 14_000 - time)));

    assertThat(run.levels().growingBacklogs()).hasSize(found);
  }

  @Test
  void thePeakOfAPlateauIsItsEndOnlyWhileAFaultIsActive() {
    LongFunction<Fate> plateau = time -> ok(5 + Math.min(3000, (time - 2000) / 2));
    RecordedRun active = run().fault(2000, 20_000).every(10, 2000, 20_000, plateau);
    RecordedRun ended = run().fault(2000, 8000).every(10, 2000, 20_000, plateau);

    assertThat(backlog(active).growths(0, List.of(), List.of()).getFirst().peak())
        .isGreaterThan(ms(19_900));
    assertThat(backlog(ended).growths(0, List.of(), List.of()).getFirst().peak())
        .isBetween(ms(10_000), ms(11_000));
    assertThat(
            backlog(workedOff().fault(2000, 20_000))
                .growths(0, List.of(), List.of())
                .getFirst()
                .peak())
        .isBetween(ms(13_900), ms(14_100));
  }

  @Test
  void noiseOnAPlateauIsNoPeak() {
    RecordedRun run =
        run()
            .fault(2000, 20_000)
            .every(10, 2000, 20_000, time -> ok(5 + Math.min(3000, (time - 2000) / 2)))
            .every(10, 9000, 9100, ok(3200));

    assertThat(backlog(run).growths(0, List.of(), List.of()).getFirst().peak())
        .isGreaterThan(ms(19_900));
  }

  /** The baseline's queue grows with a slope of 0.2, to about 290 operations. */
  @ParameterizedTest
  @CsvSource({"0.3, false", "0.6, true"})
  void aBacklogThatTheBaselineHasTooIsADipOnlyIfItDoubles(double slope, boolean isDip) {
    ServiceLevels levels =
        overloaded(slope)
            .objective(100)
            .fault(2000, 20_000)
            .comparedWith(overloaded(0.2).objective(100))
            .levels();

    assertThat(levels.growingBacklogs()).hasSize(isDip ? 1 : 0);
    assertThat(
            levels.succeededOnlyInRecovery(
                new OperationSummary.Span(0, Long.MAX_VALUE), Optional.empty()))
        .isGreaterThan(400);
  }

  @Test
  void whatIsLeftAtTheEndCountsIfTheBaselineWorksItsBacklogOff() {
    RecordedRun run =
        run()
            .objective(100)
            .fault(2000, 3000)
            .every(10, 2000, 20_000, time -> ok(5 + Math.min(4000, (time - 2000) / 2)));
    RecordedRun baseline = workedOff().objective(100);

    assertThat(run.comparedWith(baseline).levels().growingBacklogs()).hasSize(1);
    baseline.every(10, 15_000, 20_000, timeout(5000));
    assertThat(run.levels().growingBacklogs()).as("a queue that ends as timeouts").isEmpty();
  }

  @Test
  void afterAnEarlierSlowdownABacklogEndsAtTheLevelOfTheRerun() {
    ServiceLevels rerun = run().fault(3000, 20_000).every(10, 3000, 20_000, ok(600)).levels();
    RecordedRun run =
        run()
            .fault(3000, 20_000)
            .fault(5000, 10_000)
            .every(
                10,
                3000,
                20_000,
                time -> ok(600 + Math.max(0, Math.min(time - 5000, (15_000 - time) * 4 / 5))));

    assertThat(periods(run.levels().dips(Optional.of(rerun))))
        .singleElement()
        .satisfies(dip -> assertThat(dip.to()).isBetween(15_000L, 15_700L));
  }

  @Test
  void aQueueThatStillGrowsAtTheEndIsADipEvenIfTheObjectiveAllowsItsWaits() {
    ServiceLevels levels = overloaded(0.2).objective(60_000).fault(2000, 20_000).levels();

    assertThat(levels.dips()).map(Dip::to).containsExactly(Dip.NO_END);
    assertThat(levels.dips().getFirst().from()).isBetween(ms(2480), ms(2550));
    assertThat(levels.endsWithRisingWaits()).isTrue();
  }

  @Test
  void aQueueThatHasNotGrownForTwoAndAHalfWaitsIsOnlyAWarning() {
    ServiceLevels levels = overloaded(1).objective(60_000).fault(2000, 20_000).levels();

    assertThat(levels.dips()).isEmpty();
    assertThat(levels.endsWithRisingWaits()).isTrue();
    assertThat(
            run()
                .objective(60_000)
                .fault(2000, 20_000)
                .every(10, 2000, 20_000, ok(500))
                .levels()
                .endsWithRisingWaits())
        .isFalse();
  }

  /** Waits grow by a third of the time, so their means are 4.2, 4.9 and 5.6 s in the thirds. */
  @Test
  void waitsAreLongerIfTheyGrowByAQuarter() {
    Backlog backlog = backlog(overloaded(0.5).objective(100));

    assertThat(backlog.waitsLonger(ms(14_000), ms(20_000), 0)).isTrue();
    assertThat(backlog.waitsLonger(ms(14_000), ms(20_000), 1)).isFalse();
  }

  @Test
  void waitsAreNotLongerIfNothingWaits() {
    assertThat(backlog(run().objective(100)).waitsLonger(ms(14_000), ms(20_000), 0)).isFalse();
  }

  /** From the first success at 4 s on, 1 600 arrive, of which a random walk queues up to 120. */
  @ParameterizedTest
  @CsvSource({"0.06, 0", "0.1, 1"})
  void aSlowerSystemMustGoOnGrowingAfterItsFirstSuccess(double slope, int found) {
    RecordedRun run =
        run()
            .closedLoop()
            .fault(2000, 20_000)
            .every(10, 2000, 20_000, time -> ok(2000 + (long) (slope * (time - 2000))));

    assertThat(backlog(run).growths(0, List.of(), List.of())).hasSize(found);
  }

  /** Waits jump from 1 s to 4 s, and then rise to 5 s: most of the rise is in the first third. */
  @Test
  void aBacklogMustGrowThroughoutItsRise() {
    RecordedRun run =
        run()
            .closedLoop()
            .fault(2000, 20_000)
            .every(10, 2000, 20_000, time -> ok(time < 2300 ? 1000 : 4000 + (time - 2000) / 20));

    assertThat(backlog(run).growths(0, List.of(), List.of())).isEmpty();
  }

  @Test
  void theWaitsOfASmallQueueMustRiseInEachTwelfth() {
    assertThat(
            overloaded(0.05)
                .fault(2000, 20_000)
                .every(10, 10_000, 12_000, ok(250))
                .levels()
                .growingBacklogs())
        .isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"2500, 20000, 0", "12000, 20000, 1", "2500, 8000, 1"})
  void aBacklogCanGrowBeforeOrAfterAnOutage(long from, long to, int found) {
    Backlog backlog = backlog(overloaded(0.3).fault(2000, 20_000));

    assertThat(backlog.growths(0, List.of(new Dip(ms(from), ms(to), true, 0)), List.of()))
        .hasSize(found);
  }

  @Test
  void threeSlowOperationsAboveTheUsualOnesAreABacklog() {
    RecordedRun usual = run().objective(100).every(10, 1000, 20_000, ok(300));
    ServiceLevels levels =
        run()
            .objective(100)
            .comparedWith(usual)
            .fault(2000, 3000)
            .every(10, 1000, 20_000, ok(300))
            .every(10, 5000, 5020, ok(2000))
            .at(5020, ok(1000))
            .levels();

    assertThat(levels.hasBacklogAt(ms(5500))).isTrue();
    assertThat(levels.hasBacklogAt(ms(6500))).isFalse();
  }
}
