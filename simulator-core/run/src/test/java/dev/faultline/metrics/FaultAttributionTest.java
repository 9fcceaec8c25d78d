package dev.faultline.metrics;

import static dev.faultline.metrics.Behaviour.failing;
import static dev.faultline.metrics.Behaviour.repeating;
import static dev.faultline.metrics.Behaviour.serving;
import static dev.faultline.metrics.Behaviour.stalling;
import static dev.faultline.metrics.Behaviour.taking;
import static dev.faultline.metrics.Behaviour.timingOut;
import static dev.faultline.metrics.Gates.took;
import static dev.faultline.metrics.Histories.millis;
import static dev.faultline.metrics.ScriptedRun.END;
import static dev.faultline.metrics.ScriptedRun.run;
import static dev.faultline.metrics.ScriptedRun.span;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.assertj.core.api.Assertions.within;

import dev.faultline.check.Ending;
import dev.faultline.fault.FaultSpan;
import dev.faultline.fault.MarkedFaultSpans;
import dev.faultline.metrics.Availability.Outage;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What each fault is charged with, in runs whose script says what each has caused. */
class FaultAttributionTest {
  private static List<Long> lost(ScriptedRun run) {
    return run.impacts().stream().map(FaultImpact::lost).toList();
  }

  private static List<TimeSinceFault> recoveries(ScriptedRun run) {
    return run.impacts().stream().map(FaultImpact::recover).toList();
  }

  private static Outage outage(long from, long to) {
    return new Outage(millis(from), millis(to));
  }

  /** Each fault rejects all operations for a while from its start, and lasts at least as long. */
  @Test
  void eachOfUpToSixFaultsIsChargedWithTheOperationsThatItIsTheFirstToLose() {
    Random random = new Random(1);
    for (int round = 0; round < 25; round++) {
      ScriptedRun run = run().arrivalsEvery(20);
      List<Long> expected = new ArrayList<>();
      long from = 500;
      long downUntil = 0;
      for (int left = 2 + random.nextInt(5); left > 0; left--) {
        from += 200L * random.nextInt(7);
        long back = from + 600L * random.nextInt(3);
        run.fault(
            random.nextBoolean() ? "crash" : "pause",
            from,
            back + 200L * (1 + random.nextInt(4)),
            failing(from, back));
        expected.add(Math.max(0, back - Math.max(from, downUntil)) / 20);
        downUntil = Math.max(downUntil, back);
      }
      assertThat(lost(run)).as("round %d", round).isEqualTo(expected);
    }
  }

  @Test
  void faultsOverlapOnlyIfOneStartsBeforeAnotherEnds() {
    assertThat(
            run()
                .lasting(1000)
                .crash(100, 200)
                .crash(200, 600)
                .crash(300, 400)
                .crash(500, 700)
                .crash(700, 800)
                .impacts())
        .extracting(FaultImpact::overlaps)
        .containsExactly(false, true, true, true, false);
  }

  @Test
  void scatteredLossesRoundAnImpactPeriodUpToASecondButNotBeyondTheNextChange() {
    assertThat(
            run()
                .crash(1000, 2300)
                .crash(4000, 4100, failing(4000, 4300).every(50))
                .crash(4600, 5000)
                .crash(7000, 7100, failing(7000, 8300).every(50))
                .impacts())
        .extracting(FaultImpact::until)
        .containsExactly(millis(2300), millis(4600), millis(5000), millis(9000));
  }

  @Test
  void aRolloutKeepsItsLossesUntilItsPodsAreDown() {
    FaultSpan rollout = MarkedFaultSpans.settledAt(millis(8500), span("a", "rollout", 1000, 2000));

    assertThat(run(failing(8600, 8610)).fault(rollout, failing(7300, 7310)).impact())
        .returns(millis(8000), FaultImpact::until)
        .returns(1L, FaultImpact::lost);
    assertThat(run().fault(rollout, failing(7300, 8300).every(50)).impact().recover().nanos())
        .isBetween(millis(7250), millis(7300));
  }

  @Test
  void aFaultThatNeverActedIsChargedNothingAndEndsNoImpactPeriod() {
    Ending ending =
        run(repeating(10, 1))
            .crash(2000, 3000, failing(2000, 5000))
            .fault(MarkedFaultSpans.idle(span("b", "clock", 4000, 4500)))
            .fault(MarkedFaultSpans.idle(span("c", "clock", 4500, 6000)))
            .ending();
    List<FaultImpact> impacts = FaultImpact.of(ending);

    assertThat(impacts)
        .extracting(
            FaultImpact::lost,
            FaultImpact::served,
            FaultImpact::recover,
            FaultImpact::executedTwice,
            FaultImpact::writesLost)
        .containsExactly(
            tuple(300L, 1L, took(3002), Optional.of(0L), Optional.of(0L)),
            tuple(0L, 0L, TimeSinceFault.UNTOLD, Optional.of(0L), Optional.of(0L)),
            tuple(0L, 100L, TimeSinceFault.NO_DIP, Optional.of(0L), Optional.of(0L)));
    assertThat(impacts)
        .extracting(impact -> FaultImpactAnalysis.affectedClients(impact.fault(), ending))
        .containsExactly(true, false, false);
  }

  @Test
  void withLongOperationsAnImpactPeriodLastsUntilTheNextFault() {
    assertThat(
            run()
                .withLongOperations()
                .crash(1000, 2000, failing(3000, 3200))
                .crash(6000, 7000)
                .impacts())
        .extracting(FaultImpact::until, FaultImpact::lost, FaultImpact::recover)
        .containsExactly(
            tuple(millis(6000), 20L, TimeSinceFault.UNTOLD),
            tuple(millis(END), 0L, TimeSinceFault.UNTOLD));
  }

  @Test
  void aRunThatStopsEarlyCutsARecoveryShort() {
    assertThat(run().stoppedAt(4000).crash(2000, 4000, failing(2000, END)).impact().recover())
        .isEqualTo(new TimeSinceFault(TimeSinceFault.Kind.CUT_SHORT, millis(2000)));
  }

  @Test
  void slowOperationsAreNetOfThoseThatAreSlowAnyway() {
    Ending ending =
        run(taking(2000, 2010, 150))
            .crash(2000, 3000, taking(2000, 3000, 150).every(50))
            .crash(6000, 7000)
            .ending();

    assertThat(FaultImpact.of(ending))
        .extracting(
            impact -> FaultImpactAnalysis.slow(impact, ending),
            impact -> FaultImpactAnalysis.affectedClients(impact.fault(), ending))
        .containsExactly(tuple(19L, true), tuple(0L, false));
  }

  /** The baseline loses 8 operations during the fault, too few for a dip. */
  @ParameterizedTest
  @CsvSource({"true, 10, 10", "true, 9, 0", "false, 13, 13", "false, 12, 0"})
  void outsideADipOnlyASignificantExcessCountsAndSharedLossesAddNoVariance(
      boolean areShared, int added, long charged) {
    Behaviour.Answers usual = failing(0, END).every(1000);
    Behaviour moved = failing(1000, 9000).where(time -> time % 1000 == 100);
    Behaviour more = failing(1000, 1000 + 600L * added).where(time -> time % 600 == 450);
    ScriptedRun run = run(usual).withLongOperations().lasting(9000);

    assertThat(
            lost(
                areShared
                    ? run.crash(1000, 9000, more)
                    : run.crash(1000, 9000, serving(1000, END), moved, more)))
        .containsExactly(charged);
  }

  /** The baseline loses every tenth of the 200 operations that the fault reduces to 20. */
  @Test
  void theUsualLossesOfAClosedLoopAreScaledToWhatItsBlockedClientsSend() {
    assertThat(
            lost(
                run(taking(0, END, 10), failing(0, END).where(time -> time % 100 == 50).after(10))
                    .closedLoop(1)
                    .crash(2000, 4000, timingOut(2000, 4000, 100))))
        .containsExactly(18L);
  }

  @Test
  void aLaterFaultIsChargedWithTheOperationsThatItInterrupts() {
    assertThat(lost(run().crash(1000, 6000).crash(3000, 4000, timingOut(2950, 3500, 60))))
        .containsExactly(0L, 55L);
    assertThat(lost(run().crash(1000, 2000).crash(3000, 4000, timingOut(2950, 3500, 60))))
        .containsExactly(0L, 55L);
    assertThat(lost(run().crash(1000, 3000).crash(3000, 3000, timingOut(2970, 3000, 60))))
        .containsExactly(0L, 3L);
  }

  @Test
  void anOperationThatBeganInTheDipOfAnEarlierFaultStaysWithIt() {
    ScriptedRun run =
        run()
            .fault(span("a.1", "crash", 1000, 2000), timingOut(1000, 2000, 1500))
            .fault(span("a.2", "crash", 3000, 4000), failing(3000, 3500));

    assertThat(lost(run)).containsExactly(100L, 50L);
  }

  @Test
  void anOperationThatWasAlreadyLateStaysWithAnEarlierFaultThatIsStillActive() {
    ScriptedRun run =
        run()
            .fault(span("a.1", "crash", 1000, 3000), timingOut(2000, 2010, 1500))
            .fault(span("a.2", "crash", 3000, 4000), timingOut(2950, 3000, 1500));

    assertThat(lost(run)).containsExactly(1L, 5L);
  }

  @Test
  void aFaultIsNotChargedWithLossesThatALaterOnePrevents() {
    assertThat(
            lost(
                run().crash(2000, 6000, failing(2000, 6000)).crash(3000, 4000, serving(3500, END))))
        .containsExactly(150L, 0L);
  }

  @Test
  void whatALaterFaultAddsDoesNotMakeUpForWhatItPrevents() {
    assertThat(
            lost(
                run()
                    .crash(2000, 8000, failing(2000, 8000).where(time -> time % 20 == 10))
                    .crash(3000, 4000, failing(3000, 4000), serving(4000, END))))
        .containsExactly(100L, 50L);
  }

  @Test
  void aFaultIsServedWhatLaterOnesPrevent() {
    assertThat(
            run()
                .crash(2000, 6000, failing(2000, 3000))
                .crash(4000, 5000, failing(4000, 5000))
                .impact()
                .share())
        .contains(0.75);
  }

  @Test
  void aFaultThatProlongsAnOutageIsChargedWithTheRest() {
    assertThat(
            run()
                .crash(2000, 6000, failing(2000, 4000))
                .crash(3000, 6000, failing(3000, 5000))
                .impacts())
        .extracting(FaultImpact::outages)
        .containsExactly(List.of(outage(2000, 4002)), List.of(outage(4002, 5002)));
  }

  @Test
  void aFaultThatWidensAnOutageIsChargedWithTheFurtherShareOfTheLoad() {
    Ending ending =
        run()
            .regions("a", "b", "c", "d")
            .crash(2000, 7000, failing(2000, 6000).every(40))
            .crash(3000, 5000, failing(3000, 4000))
            .ending();
    List<AddedOutage> added =
        FaultImpact.of(ending).stream()
            .map(impact -> FaultImpactAnalysis.outage(impact, ending))
            .toList();

    assertThat(added.getFirst().extent().share()).isCloseTo(0.25, within(0.01));
    assertThat(added.getFirst().extent().nanos()).isCloseTo(millis(4000), within(millis(20)));
    assertThat(added.getLast().extent().share()).isCloseTo(0.75, within(0.01));
    assertThat(added.getLast().extent().describe()).containsPattern("^1.* s \\(75.%\\)");
    assertThat(added).noneMatch(AddedOutage::hasSeveralParts);
  }

  @Test
  void theExtentOfSeveralOutagesIsTheirMeanShareByTime() {
    Ending ending =
        run()
            .regions("a", "b")
            .crash(2000, 8000, failing(2000, 3000), failing(4000, 7000).every(20))
            .ending();
    ClientStatistics traffic = ClientStatistics.of(ending);
    AddedOutage added = FaultImpactAnalysis.outage(FaultImpact.of(ending).getFirst(), ending);

    assertThat(added.hasSeveralParts()).isTrue();
    assertThat(added.extent().share()).isCloseTo(0.625, within(0.001));
    assertThat(OutageExtent.of(traffic.availability().outages(), traffic.serviceLevels()))
        .isEqualTo(added.extent());
    assertThat(OutageExtent.of(List.of(), traffic.serviceLevels()))
        .isEqualTo(new OutageExtent(0, 1))
        .isEqualTo(AddedOutage.NONE.extent());
    assertThat(new OutageExtent(millis(80_000), 0.995).describe()).isEqualTo("80 s");
  }

  @ParameterizedTest
  @CsvSource({"7990, true", "8000, false"})
  void aDipWithoutAnOutageBelongsToAFaultThatEndedLessThanFiveSecondsBefore(
      long from, boolean isOwn) {
    Ending ending =
        run()
            .crash(2000, 3000, failing(from, 9000).where(time -> (time - from) % 30 == 0))
            .ending();

    assertThat(FaultImpact.of(ending).getFirst().recover().equals(TimeSinceFault.NO_DIP))
        .isNotEqualTo(isOwn);
    assertThat(ImpactReport.of(ending).unexplained()).hasSize(isOwn ? 0 : 1);
  }

  @Test
  void aChainOfDipsOrALateOutageBelongsToTheLastFault() {
    assertThat(lost(run().crash(500, 1000, failing(4000, 4200), failing(8000, 9000).every(20))))
        .containsExactly(70L);
    assertThat(lost(run().crash(500, 1000, failing(8000, 8500)))).containsExactly(50L);
  }

  @Test
  void aDipWithoutLossesAfterASecondOfNormalServiceIsTimedFromItsOwnStart() {
    assertThat(recoveries(run().crash(2000, 3000, stalling(4000, 4500))))
        .containsExactly(took(500));
    assertThat(recoveries(run().crash(2000, 3000, stalling(3990, 4500))))
        .containsExactly(took(1500));
    assertThat(recoveries(run().crash(2000, 3000, stalling(3500, 3800), stalling(4500, 5000))))
        .containsExactly(took(2000));
    assertThat(recoveries(run().crash(2000, 3000, stalling(3000, 3500))))
        .containsExactly(took(500));
    assertThat(recoveries(run().fault("rollout", 2000, 3000, stalling(4000, 4500))))
        .containsExactly(took(2500));
  }

  @Test
  void dipsAreTimedAsIfHarmlessFaultsHadNotHappened() {
    assertThat(recoveries(run().crash(1000, 2000, failing(4000, 4500)).fault("clock", 1500, 3500)))
        .containsExactly(took(2502), TimeSinceFault.NO_DIP);
    assertThat(
            recoveries(
                run()
                    .crash(1000, 2000, failing(1000, 5000))
                    .fault("clock", 3000, 3500)
                    .fault("clock", 4000, 4100)))
        .startsWith(took(4002));
  }

  /** Its 25 slow operations are over three standard deviations of the 50 losses without it. */
  @Test
  void aFaultThatOnlyAddsSlowOperationsIsNotHarmless() {
    assertThat(
            recoveries(
                run()
                    .crash(1000, 2000, failing(4000, 4500))
                    .fault("slow", 1500, 3500, taking(1500, 3500, 150).every(80))))
        .containsExactly(took(1002), TimeSinceFault.NO_DIP);
  }

  @Test
  void aFaultWithoutADipOfItsOwnCanLoseOperationsInThatOfAnother() {
    assertThat(
            run()
                .crash(2000, 6000, failing(2000, 2500))
                .crash(3000, 4000, failing(3000, 3010))
                .crash(4500, 5000)
                .crash(8000, 9000, failing(8000, 8010))
                .impacts())
        .extracting(FaultImpact::sharesDip)
        .containsExactly(false, true, false, false);
  }

  @Test
  void theWorstTimeNeverCameOrElseIsTheLongest() {
    TimeSinceFault cutShort = new TimeSinceFault(TimeSinceFault.Kind.CUT_SHORT, millis(2));
    TimeSinceFault never = new TimeSinceFault(TimeSinceFault.Kind.NEVER, millis(1));

    assertThat(TimeSinceFault.worst(Stream.of(took(3), never, cutShort))).isEqualTo(never);
    assertThat(TimeSinceFault.worst(Stream.of(cutShort, took(3)))).isEqualTo(took(3));
    assertThat(TimeSinceFault.worst(Stream.of(took(2), cutShort))).isEqualTo(cutShort);
    assertThat(
            Stream.of(
                    TimeSinceFault.worst(Stream.of()),
                    TimeSinceFault.NO_DIP,
                    took(3),
                    cutShort,
                    never)
                .map(time -> time.describe(ThresholdResultBuilder::time)))
        .containsExactly("-", "no dip", "3ms", "> 2ms", "never");
  }

  @Test
  void theOutageOfOneRegionIsNotNetOfThatOfAnother() {
    Ending ending =
        run()
            .regions("a", "b", "c", "d")
            .crash(2000, 7000, failing(2000, 6000).every(40))
            .crash(3000, 5000, failing(3000, 4000).where(time -> time % 40 == 10))
            .ending();

    assertThat(
            FaultImpactAnalysis.outage(FaultImpact.of(ending).getLast(), ending).extent().share())
        .isCloseTo(0.25, within(0.01));
  }

  @Test
  void theLastFaultOfAnOutageIsChargedWithAllOfItEvenIfALaterOneGetsARerun() {
    assertThat(
            run()
                .crash(2000, 6000, failing(2000, 5000))
                .crash(3000, 3500, serving(3500, END), failing(8000, 8500))
                .impact()
                .outages())
        .containsExactly(outage(2000, 3502));
  }
}
