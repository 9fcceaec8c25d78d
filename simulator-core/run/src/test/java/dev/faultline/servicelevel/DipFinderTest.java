package dev.faultline.servicelevel;

import static dev.faultline.servicelevel.RecordedRun.cutOff;
import static dev.faultline.servicelevel.RecordedRun.error;
import static dev.faultline.servicelevel.RecordedRun.inProgress;
import static dev.faultline.servicelevel.RecordedRun.ms;
import static dev.faultline.servicelevel.RecordedRun.never;
import static dev.faultline.servicelevel.RecordedRun.ok;
import static dev.faultline.servicelevel.RecordedRun.outages;
import static dev.faultline.servicelevel.RecordedRun.period;
import static dev.faultline.servicelevel.RecordedRun.periods;
import static dev.faultline.servicelevel.RecordedRun.steady;
import static dev.faultline.servicelevel.RecordedRun.timeout;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.history.OperationSummary;
import dev.faultline.servicelevel.RecordedRun.Fate;
import java.util.List;
import java.util.Optional;
import java.util.function.LongFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A run of 10 s with 100 operations a second. */
class DipFinderTest {
  private static RecordedRun run() {
    return steady(10, 10_000);
  }

  @Test
  void aDipLastsFromTheFirstToTheLastLossAfterTheFault() {
    ServiceLevels levels =
        run().at(500, error(5)).fault(2000, 4000).every(50, 2000, 4000, error(5)).levels();

    assertThat(levels.dips()).containsExactly(new Dip(ms(2000), ms(3950) + 1, false, 40));
  }

  @Test
  void oneLossIsADipOnlyRightAfterTheFaultAndOnAReliableNetwork() {
    assertThat(run().fault(2000, 4000).at(2000, error(5)).dips())
        .containsExactly(period(2000, 2000));
    assertThat(run().fault(2000, 9000).at(8000, error(5)).dips()).isEmpty();
    assertThat(run().fault(2000, 4000).at(2010, error(5)).lossyNetwork().dips()).isEmpty();
  }

  /** The baseline loses a tenth. */
  @ParameterizedTest
  @CsvSource({"400, 0", "100, 1"})
  void lossesMustExceedThoseOfTheBaselineByHalf(long gap, int found) {
    RecordedRun run =
        run().comparedWith(run().every(100, 50, 10_000, error(5))).every(100, 50, 10_000, error(5));

    assertThat(run.fault(2000, 8000).every(gap, 2000, 8000, error(5)).dips())
        .hasSize(found)
        .allSatisfy(dip -> {
          assertThat(dip.from()).isEqualTo(2000);
          assertThat(dip.to()).isBetween(7900L, 8050L);
        });
  }

  @Test
  void lossesThatTheBaselineHasAtTheSameTimeAreItsDip() {
    ServiceLevels levels =
        run()
            .comparedWith(run().every(20, 3000, 5000, error(5)))
            .fault(1000, 1100)
            .every(20, 3000, 4500, error(5))
            .levels();

    assertThat(levels.dips()).isEmpty();
    assertThat(periods(levels.dipsOfBaseline())).containsExactly(period(3000, 4480));
  }

  @Test
  void slowOperationsCountOnlyUnderAStatedObjective() {
    RecordedRun run = run().fault(2000, 4000).every(20, 2000, 4000, ok(150));

    assertThat(run.dips()).isEmpty();
    assertThat(periods(run.levels().dipsAndSlowdowns(Optional.empty(), false)))
        .containsExactly(period(2000, 3980));
    assertThat(run.objective(100).levels().dips())
        .containsExactly(new Dip(ms(2000), ms(3980) + 1, false, 0));
    assertThat(run.withoutOutages().dips()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"999, 3, false, 0", "1000, 3, false, 1", "150, 3, true, 1", "1000, 2, true, 0"})
  void threeSlowOperationsAreASlowdownIfTheyHangOrTheLoopIsClosed(
      long latency, int count, boolean isClosed, int found) {
    RecordedRun run = run().fault(2000, 4000).every(200, 2000, 2000 + 200L * count, ok(latency));

    assertThat(
            (isClosed ? run.closedLoop() : run).levels().dipsAndSlowdowns(Optional.empty(), false))
        .hasSize(found);
  }

  @Test
  void theWaitForABusyClientCountsOnlyIfAskedFor() {
    ServiceLevels levels =
        run().fault(2000, 4000).every(20, 2000, 4000, ok(5).afterWaiting(200)).levels();

    assertThat(levels.dipsAndSlowdowns(Optional.empty(), false)).isEmpty();
    assertThat(levels.dipsAndSlowdowns(Optional.empty(), true)).hasSize(1);
  }

  /** After losses at a rate of a fifth, 32 successes have a probability below e^-7. */
  @ParameterizedTest
  @CsvSource({"9650, 10000, true", "9750, 10000, false", "9750, 9900, true"})
  void aDipEndsIfEnoughSuccessesFollowItOrAnyFollowsAllFaults(
      long last, long healed, boolean ends) {
    assertThat(run().fault(2000, healed).every(50, 2000, last + 1, error(5)).dips())
        .containsExactly(ends ? period(2000, last) : never(2000));
  }

  @Test
  void quickSuccessesAmongOperationsInProgressAreNoRecovery() {
    for (LongFunction<Fate> open :
        List.<LongFunction<Fate>>of(
            time -> inProgress(10_000 - time), time -> cutOff(10_000 - time))) {
      RecordedRun run =
          run()
              .objective(1000)
              .fault(2000, 10_000)
              .every(20, 2000, 9100, timeout(900))
              .every(20, 9100, 10_000, open);

      assertThat(run.dips()).containsExactly(never(2000));
    }
  }

  @Test
  void anOperationThatIsCutOffSoonerThanOthersSucceedIsNoLoss() {
    RecordedRun run =
        run()
            .fault(2000, 10_000)
            .every(
                10,
                9700,
                10_000,
                time -> time % 20 == 0 && time < 9880 ? cutOff(10_000 - time) : ok(5));

    assertThat(run.dips()).hasSize(1);
    assertThat(run.at(9500, ok(300)).dips()).isEmpty();
  }

  @Test
  void aDipOfTimeoutsLastsUntilThoseThatWaitedHalfAsLongHaveSucceeded() {
    RecordedRun run = run().fault(2000, 4000).every(50, 2000, 3500, timeout(600));

    assertThat(run.at(3700, ok(300)).at(3900, ok(299)).at(4460, ok(900)).dips())
        .containsExactly(period(2000, 4000));
  }

  /** At a rate of a fifth, 35 successes stand for seven missing losses. */
  @ParameterizedTest
  @CsvSource({"3300, 1", "3400, 2"})
  void lossesContinueAnOutageUnlessServiceRecoveredInBetween(long from, int found) {
    assertThat(
            run()
                .fault(2000, 6000)
                .every(10, 2000, 3000, error(5))
                .every(50, from, 6000, error(5))
                .dips())
        .hasSize(found);
  }

  @Test
  void eachFaultHasItsOwnDipUnlessTheLossesGoOnThroughItsStart() {
    RecordedRun run =
        run()
            .fault(2000, 3000)
            .every(50, 2000, 3000, error(5))
            .fault(4000, 5000)
            .every(50, 4000, 5000, error(5));

    assertThat(run.dips()).containsExactly(period(2000, 2950), period(4000, 4950));
    assertThat(run.every(50, 3000, 4000, error(5)).dips()).containsExactly(period(2000, 4950));
  }

  @Test
  void aStrayLossBeforeAFaultIsNotPartOfItsDip() {
    RecordedRun run =
        run()
            .lossyNetwork()
            .fault(1000, 1100)
            .at(3900, error(5))
            .fault(4000, 5000)
            .every(50, 4000, 5000, error(5));

    assertThat(run.dips()).containsExactly(period(4000, 4950));
  }

  @Test
  void operationsThatAFaultInterruptsDoNotBeginADipBeforeIt() {
    RecordedRun run = run().fault(1000, 1100).fault(4000, 5000).every(20, 3920, 5000, timeout(80));

    assertThat(run.dips()).containsExactly(period(4000, 4980));
  }

  /** The baseline has an outage from 3 s to 4 s. */
  @ParameterizedTest
  @CsvSource({"4200, false", "4300, true"})
  void anOutageIsADipUnlessTheBaselineHasFourFifthsOfIt(long end, boolean isDip) {
    ServiceLevels levels =
        run()
            .comparedWith(run().every(10, 3000, 4000, error(5)))
            .fault(1000, 1100)
            .every(10, 3000, end, error(5))
            .levels();
    Dip outage = new Dip(ms(3000), ms(end + 5), true, (end - 3000) / 10);

    assertThat(levels.dips()).isEqualTo(isDip ? List.of(outage) : List.of());
    assertThat(levels.dipsOfBaseline()).isNotEmpty();
  }

  @ParameterizedTest
  @CsvSource({"7490, 0", "7500, 1"})
  void aLaterFaultHasADipIfItProlongsAnOutageByHalfASecond(long end, int found) {
    ServiceLevels rerun = run().fault(1000, 7000).every(10, 1000, 7000, error(5)).levels();
    RecordedRun run = run().fault(1000, 7000).fault(2000, end).every(10, 1000, end, error(5));

    assertThat(run.levels().dips(Optional.of(rerun))).hasSize(found);
  }

  @Test
  void anOutageIsNoDipIfTheBaselineServesNoBetter() {
    RecordedRun baseline = steady(500, 10_000).objective(100).at(2000, ok(900)).at(2500, ok(400));
    RecordedRun run =
        steady(500, 10_000)
            .objective(100)
            .comparedWith(baseline)
            .fault(1900, 2900)
            .at(2000, ok(900))
            .at(2500, ok(400));

    assertThat(outages(run)).hasSize(1);
    assertThat(run.dips()).isEmpty();
    baseline.at(2000, ok(450));
    assertThat(run.dips()).as("a wait that is longer by just half of the outage").isEmpty();
    baseline.at(2000, ok(449));
    assertThat(run.dips()).hasSize(1);
    baseline.at(2000, ok(900)).at(2500, ok(100));
    assertThat(run.dips()).as("more slow operations").hasSize(1);
    baseline.at(2500, ok(400)).at(1200, ok(5));
    assertThat(run.dips()).as("fewer successes").hasSize(1);
  }

  @Test
  void anOutageThatIsNotOverHasNoEndAndItsWaitsSucceedOnlyInRecovery() {
    ServiceLevels levels =
        run().fault(9000, 10_000).every(10, 9000, 10_000, time -> ok(10_000 - time)).levels();

    assertThat(periods(levels.dips())).containsExactly(never(9000));
    assertThat(
            levels.succeededOnlyInRecovery(
                new OperationSummary.Span(0, Long.MAX_VALUE), Optional.empty()))
        .isEqualTo(100);
    assertThat(levels.normalFrom(ms(9500))).isEqualTo(Dip.NO_END);
  }

  /** The fault loses a fifth, so 35 good operations stand for seven missing losses. */
  @ParameterizedTest
  @CsvSource({"3000, 3300, 1", "3000, 3310, 2", "9000, 3310, 1"})
  void aLossAfterTheEndOfAFaultIsApartFromItsDipIfServiceRecovered(
      long healed, long stray, int found) {
    assertThat(run().fault(2000, healed).every(50, 2000, 3000, error(5)).at(stray, error(5)).dips())
        .hasSize(found);
  }

  @Test
  void onlyThePartOfAnOutageAfterTheLaterFaultIsCompared() {
    ServiceLevels rerun = run().fault(1000, 7000).every(10, 1000, 7000, error(5)).levels();
    RecordedRun run = run().fault(1000, 7000).fault(6900, 7200).every(10, 1000, 7200, error(5));

    assertThat(periods(run.levels().dips(Optional.of(rerun)))).containsExactly(period(1000, 7205));
  }

  @Test
  void theStartUpOfTheBaselineIsNoDip() {
    RecordedRun baseline = run().every(10, 0, 1000, error(5)).startUp(1005);
    ServiceLevels levels =
        run().comparedWith(baseline).fault(0, 1100).every(10, 0, 1100, error(5)).levels();

    assertThat(levels.dips()).isEmpty();
    assertThat(periods(levels.dipsOfBaseline())).containsExactly(period(1005, 1105));
    assertThat(periods(run().every(10, 0, 1000, error(5)).levels().dipsOfBaseline()))
        .as("no start-up")
        .containsExactly(period(0, 1005));
    assertThat(run().every(10, 500, 1000, error(5)).warmUp(1005).levels().dipsOfBaseline())
        .isEmpty();
  }

  /** Half of the outage is 700 ms, of which the baseline needs four fifths. */
  @ParameterizedTest
  @CsvSource({"559, 1", "560, 0"})
  void anOutageIsADipIfMoreOperationsWaitForHalfOfItThanInTheBaseline(long wait, int found) {
    RecordedRun baseline =
        steady(500, 10_000).objective(100).at(2000, ok(1400)).at(2500, ok(wait)).at(3000, ok(400));
    RecordedRun run =
        steady(500, 10_000).objective(100).at(2000, ok(1400)).at(2500, ok(900)).at(3000, ok(400));

    assertThat(run.comparedWith(baseline).fault(1900, 3400).dips()).hasSize(found);
  }

  @Test
  void theOutageOfAFaultIsNoBurstOfTheLoad() {
    RecordedRun run =
        run().comparedWith(run().every(30, 3000, 8000, error(5))).every(20, 3000, 5000, error(5));

    assertThat(
            periods(
                run.fault(7000, 7500).every(10, 7000, 7500, error(5)).levels().dipsOfBaseline()))
        .containsExactly(period(3000, 4980));
  }

  @Test
  void lossesOfAnEarlierFaultAreNoBackgroundErrorsOfALaterOne() {
    ServiceLevels rerun = run().fault(1000, 2000).every(20, 1000, 2000, error(5)).levels();
    RecordedRun run =
        run()
            .fault(1000, 2000)
            .every(20, 1000, 2000, error(5))
            .fault(8000, 9000)
            .at(8000, error(5));

    assertThat(periods(run.levels().dips(Optional.of(rerun)))).containsExactly(period(8000, 8000));
  }
}
