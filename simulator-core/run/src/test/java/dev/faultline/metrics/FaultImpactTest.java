package dev.faultline.metrics;

import static dev.faultline.fixtures.Faults.crash;
import static dev.faultline.fixtures.Faults.fault;
import static dev.faultline.metrics.Gates.missingEvidence;
import static dev.faultline.metrics.Gates.timeToRecover;
import static dev.faultline.metrics.Histories.millis;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.check.Ending;
import dev.faultline.check.LostWrites;
import dev.faultline.check.Verdict;
import dev.faultline.check.Violation;
import dev.faultline.fixtures.Stage;
import dev.faultline.history.FaultObservations;
import dev.faultline.history.FaultTimes;
import dev.faultline.history.OperationSummary;
import dev.faultline.metrics.ImpactThreshold.ExecutedTwice;
import dev.faultline.metrics.ImpactThreshold.RequestsLost;
import dev.faultline.metrics.ImpactThreshold.TimeToRecover;
import dev.faultline.metrics.ImpactThreshold.WritesLost;
import dev.faultline.servicelevel.PhaseFigures;
import dev.faultline.simulation.Retention;
import dev.faultline.simulation.RunResult;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import dev.faultline.values.Share;
import dev.faultline.work.Period;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The figures of a single fault. */
class FaultImpactTest extends ScriptedFatesFixture {
  @Test
  void aFailoverEndsTheDipBeforeTheFault() {
    fails = during(2000, 3000);
    FaultImpact impact = crashFrom2To6();
    assertThat(impact.share()).contains(0.75);
    assertThat(impact.lost()).isEqualTo(100);
    assertThat(impact.outageNanos()).isEqualTo(millis(1002));
    assertThat(impact.recover()).isEqualTo(took(1002));
    assertThat(verdict(TimeToRecover::new, "< 1100ms")).isEqualTo(Verdict.PASS);
    assertThat(verdict(TimeToRecover::new, "< 1s")).isEqualTo(Verdict.VIOLATION);
    assertThat(verdict(RequestsLost::new, "<= 100")).isEqualTo(Verdict.PASS);
    assertThat(verdict(RequestsLost::new, "< 100")).isEqualTo(Verdict.VIOLATION);
  }

  @Test
  void aDipAtFailingBackCountsAsLossButNotAsTime() {
    fails = during(2000, 3000).or(during(6000, 6200));
    assertThat(crashFrom2To6())
        .returns(120L, FaultImpact::lost)
        .returns(took(1002), FaultImpact::recover);
  }

  @Test
  void aDipAfterTheFaultIsTimedFromItsEnd() {
    fails = during(2000, 6000).or(during(7000, 7400));
    assertThat(crashFrom2To6())
        .returns(440L, FaultImpact::lost)
        .returns(took(4002), FaultImpact::recover);
    fails = during(2000, 2500).or(during(7000, 9000));
    assertThat(impacts().getFirst().recover()).isEqualTo(took(3002));
  }

  @Test
  void aMomentOfServiceIsARecoveryOnlyIfTheFaultEndsInIt() {
    fails = during(2000, 6000).or(during(6080, 7000));
    assertThat(crashFrom2To6().recover()).isEqualTo(took(5002));
    fails = during(2000, 5950).or(during(6030, 7000));
    assertThat(impacts().getFirst().recover()).isEqualTo(took(3952));
  }

  @Test
  void whatServesNothingNeverRecovers() {
    fails = time -> time >= 500;
    assertThat(crashFrom2To6().recover().kind()).isEqualTo(TimeSinceFault.Kind.NEVER);
  }

  @Test
  void withoutAFailoverAPartialDipLastsAsLongAsTheFault() {
    fails = during(2000, 6000).and(time -> time % 100 == 0);
    assertThat(crashFrom2To6())
        .returns(Optional.of(0.9), FaultImpact::share)
        .returns(List.of(), FaultImpact::outages)
        .returns(afterLossAt(3900), FaultImpact::recover);
  }

  @Test
  void rareFailuresAreADipUntilTheLast() {
    fails = during(2000, 6000).and(time -> time % 1000 == 0);
    assertThat(crashFrom2To6().recover()).isEqualTo(afterLossAt(3000));
  }

  @Test
  void aFewSuccessesAfterTheFaultAreARecoveryIfNothingFails() {
    fails = during(2000, 9950);
    assertThat(impacts(fault("a", 2000, 7950, crash("n1"))).getFirst().recover())
        .isEqualTo(took(7952));
    fails = fails.or(time -> time == 9980);
    assertThat(impacts().getFirst().recover().kind()).isEqualTo(TimeSinceFault.Kind.NEVER);
  }

  @Test
  void thePhaseBeforeAFaultLeavesOutTheWarmUp() {
    fails = during(200, 700);
    warmUp = Duration.ofSeconds(1);
    FaultImpact impact = crashFrom2To6();

    FaultPhases phases = new FaultPhases(impact, run(Retention.SUMMARY).ending());

    assertThat(phases.of(FaultPhases.Phase.BEFORE).orElseThrow())
        .returns(100L, PhaseFigures::succeeded)
        .returns(0L, PhaseFigures::lost);
  }

  @Test
  void afterAFaultThatLoweredTheLatencyARiseCountsOnlyIfTheBaselineIsSteady() {
    runs.faults(List.of(fault("a", 1000, 1000, crash("n1")), fault("b", 5000, 3000, crash("n2"))));
    takes = time -> during(5000, 8000).test(time) ? 60 : 2;

    takesWithoutFaults = time -> 60;
    assertThat(riseDuringTheLastFault()).isPresent();

    takesWithoutFaults = time -> during(5000, 8000).test(time) ? 60 : 10;
    assertThat(riseDuringTheLastFault()).isEmpty();
  }

  private Optional<FaultPhases.LatencyRise> riseDuringTheLastFault() {
    RunResult result = run(Retention.SUMMARY);
    return new FaultPhases(result.impacts().getLast(), result.ending()).riseDuring();
  }

  @Test
  void theAftermathBelongsToTheFaultAndAStrayFailureDoesNot() {
    fails = during(2000, 4000).or(time -> time == 9500);
    assertThat(impacts(fault("a", 2000, 1000, crash("n1"))).getFirst())
        .returns(200L, FaultImpact::lost)
        .returns(took(2002), FaultImpact::recover);
  }

  @Test
  void aDipLongAfterAFaultIsTimedFromItsOwnStart() {
    fails = during(7500, 9000).and(time -> time % 30 == 0);
    assertThat(impacts(fault("a", 1000, 500, crash("n1"))).getFirst().recover())
        .isEqualTo(TimeSinceFault.NO_DIP);
    assertThat(verdict(TimeToRecover::new, "< 1400ms")).isEqualTo(Verdict.VIOLATION);
    assertThat(verdict(TimeToRecover::new, "< 1600ms")).isEqualTo(Verdict.PASS);
  }

  @Test
  void anOutageWithoutAFaultThatLastsToTheEndIsNoRecovery() {
    fails = time -> time >= 8000;
    assertThat(verdict(TimeToRecover::new, "< 1s")).isEqualTo(Verdict.VIOLATION);
    assertThat(verdict(TimeToRecover::new, "< 5s")).isEqualTo(Verdict.UNDECIDED);
  }

  @Test
  void theUsualResponseTimeIsNoStartUp() {
    takes = time -> time < 5000 ? 300 : 2;
    fails = during(0, 100);
    RunResult result = run(Retention.SUMMARY, new AvailabilityThreshold(Share.ALL));
    assertThat(result.traffic().serviceLevels().startUp()).isEmpty();
    assertThat(result.verdict()).isEqualTo(Verdict.VIOLATION);
  }

  @ParameterizedTest
  @EnumSource
  void theShareOfAKindLeavesOutTheStartUp(Retention retention) {
    fails = during(0, 990);
    assertThat(run(retention).traffic().byKind())
        .isEqualTo(
            Map.of(
                "get",
                new OperationSummary.Served(450, 450),
                "put",
                new OperationSummary.Served(450, 450)));
  }

  @Test
  void whatIsServedAfterAnOutageDoesNotDiluteItsShare() {
    fails = during(2000, 3200);
    assertThat(impacts(fault("a", 2000, 1000, crash("n1"))).getFirst())
        .returns(millis(3202), FaultImpact::until)
        .returns(1L, FaultImpact::served)
        .returns(120L, FaultImpact::lost);
  }

  @Test
  void aBackgroundOfErrorsIsNoDipAndHidesNone() {
    failsWithoutFaults = time -> time % 100 == 50;
    fails = failsWithoutFaults;
    assertThat(crashFrom2To6())
        .returns(0L, FaultImpact::lost)
        .returns(TimeSinceFault.NO_DIP, FaultImpact::recover);
    fails = fails.or(during(2000, 3000).and(time -> time % 30 == 0));
    assertThat(impacts().getFirst().recover()).isEqualTo(afterLossAt(970));
  }

  @Test
  void aStallBelowTheOutageThresholdLeavesAShorterLimitUndecided() {
    takes = time -> during(2000, 2060).test(time) ? 2060 - time : 2;
    assertThat(crashFrom2To6())
        .returns(List.of(), FaultImpact::outages)
        .returns(TimeSinceFault.NO_DIP, FaultImpact::recover);
    Ending ending = run(Retention.SUMMARY).ending();
    assertThat(missingEvidence(timeToRecover("< 50ms"), ending)).contains("set slo.latency");
    assertThat(missingEvidence(timeToRecover("< 70ms"), ending)).isEmpty();
  }

  @Test
  void whatWasOpenWhenTheFaultStruckIsLostToIt() {
    takes = time -> 35;
    fails = during(1970, 2000).or(time -> time == 500);
    assertThat(crashFrom2To6())
        .returns(3L, FaultImpact::lost)
        .returns(TimeSinceFault.NO_DIP, FaultImpact::recover);
  }

  @Test
  void whatIsStuckAtTheEndIsLostAndProvesNoRecovery() {
    takes = time -> time >= 2000 && time % 20 == 10 ? 60_000 : 2;
    assertThat(crashFrom2To6())
        .returns(395L, FaultImpact::lost)
        .returns(new TimeSinceFault(TimeSinceFault.Kind.NEVER, millis(8000)), FaultImpact::recover);
    assertThat(verdict(TimeToRecover::new, "< 5s")).isEqualTo(Verdict.VIOLATION);
    assertThat(verdict(TimeToRecover::new, "< 9s")).isEqualTo(Verdict.UNDECIDED);
  }

  @Test
  void aRequestIsCountedOnceHoweverOftenItIsRepeated() {
    assertThat(crashFrom2To6().executedTwice()).isEmpty();
    Map.of(100, 1, 200, 1, 1900, 2, 3000, 3, 7000, 2, 7100, 2)
        .forEach((time, key) -> factsOfN3.put(time, new Executed(key)));
    assertThat(impacts().getFirst().executedTwice())
        .as("the baseline repeats them too")
        .contains(0L);
    assertThat(verdict(ExecutedTwice::new, "<= 2")).isEqualTo(Verdict.PASS);
    assertThat(verdict(ExecutedTwice::new, "< 2")).isEqualTo(Verdict.VIOLATION);
    assertThat(verdict(WritesLost::new, "< 2")).isEqualTo(Verdict.UNDECIDED);
  }

  @Test
  void aCandidateSuspectsTheLastLeaderAndLostWritesAddUp() {
    LostWrites threeAtEachElection =
        new LostWrites() {
          @Override
          public List<Class<? extends Fact>> observes() {
            return List.of(Stood.class);
          }

          @Override
          public long on(Fact fact, NodeId node) {
            return 3;
          }
        };
    SymptomCollector collector =
        new SymptomCollector(
            new Period(0, 1000, 100),
            true,
            false,
            Optional.of(threeAtEachElection),
            new FaultTimes());
    collector.on(new Stood(), N1, 10);
    collector.on(new Stage.Led(1), N1, 20);
    collector.on(new Stood(), NodeId.of("n2"), 30);
    assertThat(collector.measure(1000).details(FaultObservations.class).orElseThrow().suspicions())
        .contains(List.of(new FaultObservations.Suspicion(30, NodeId.of("n2"), N1)));
    assertThat(
            collector
                .measure(1000)
                .details(FaultObservations.class)
                .orElseThrow()
                .writesLost()
                .map(FaultObservations.Counts::total))
        .contains(6L);
  }

  @Test
  void theLatestKeysAreRememberedAndOldOnesForgotten() {
    DuplicateKeyDetector keys = new DuplicateKeyDetector(1024);
    assertThat(LongStream.range(0, 5000).filter(key -> keys.isSecond(key, true))).isEmpty();
    assertThat(LongStream.range(5000 - 1024, 5000).filter(key -> keys.isSecond(key, false)))
        .hasSize(1024);
    assertThat(keys.isSecond(0, false)).isFalse();
  }

  @ParameterizedTest
  @EnumSource
  void eachKindHasItsOwnShare(Retention retention) {
    fails = time -> time % 40 == 10;
    RunResult result =
        run(
            retention,
            new AvailabilityThreshold(Share.ALL, Optional.of("get")),
            new AvailabilityThreshold(new Share(0.6), Optional.of("put")));
    assertThat(result.traffic().byKind())
        .isEqualTo(
            Map.of(
                "get",
                new OperationSummary.Served(500, 500),
                "put",
                new OperationSummary.Served(500, 250)));
    assertThat(result.violations())
        .extracting(Violation::check)
        .containsExactly("availability.put");
  }
}
