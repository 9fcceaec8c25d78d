package dev.faultline.metrics;

import static dev.faultline.fixtures.Faults.crash;
import static dev.faultline.fixtures.Faults.fault;
import static dev.faultline.metrics.Histories.millis;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.check.Ending;
import dev.faultline.check.LostWrites;
import dev.faultline.check.Validation;
import dev.faultline.check.Verdict;
import dev.faultline.check.Violation;
import dev.faultline.fault.Effect;
import dev.faultline.fault.FaultAction;
import dev.faultline.fixtures.Faults;
import dev.faultline.fixtures.Runs;
import dev.faultline.fixtures.Stage;
import dev.faultline.history.FaultTimes;
import dev.faultline.history.Outcome;
import dev.faultline.history.Symptoms;
import dev.faultline.history.Tally;
import dev.faultline.metrics.ImpactThreshold.ExecutedTwice;
import dev.faultline.metrics.ImpactThreshold.RequestsLost;
import dev.faultline.metrics.ImpactThreshold.TimeToDetect;
import dev.faultline.metrics.ImpactThreshold.TimeToRecover;
import dev.faultline.metrics.ImpactThreshold.WritesLost;
import dev.faultline.service.ServiceRegistry;
import dev.faultline.servicelevel.PhaseFigures;
import dev.faultline.simulation.Options;
import dev.faultline.simulation.Retention;
import dev.faultline.simulation.RunResult;
import dev.faultline.simulation.Simulation;
import dev.faultline.trace.Candidacy;
import dev.faultline.trace.Detection;
import dev.faultline.trace.Effectuation;
import dev.faultline.trace.Fact;
import dev.faultline.values.Capacity;
import dev.faultline.values.NodeId;
import dev.faultline.values.Rate;
import dev.faultline.values.Share;
import dev.faultline.work.Period;
import dev.faultline.workload.PlannedOperation;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PrimitiveIterator;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.LongPredicate;
import java.util.function.LongUnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Ten seconds with an operation due every 10 ms, whose fate goes by that moment; times in
 * milliseconds.
 */
class FaultImpactTest {
  private static final NodeId N1 = NodeId.of("n1");

  record Suspected(NodeId suspect) implements Detection {}

  record Stood() implements Candidacy {}

  record Executed(long requestKey) implements Effectuation {}

  private final Runs runs =
      new Runs().workload(Runs.kv(1, Optional.of(new Rate(100))).withOpen(Capacity.UNLIMITED));
  private final SortedMap<Integer, Fact> factsOfN3 = new TreeMap<>();
  private LongPredicate fails = time -> false;
  private LongPredicate failsWithoutFaults = time -> false;
  private LongPredicate failsWithFirstFault = time -> false;
  private LongUnaryOperator takes = time -> 2;
  private LongUnaryOperator takesWithoutFaults = time -> 2;
  private Duration warmUp = Duration.ZERO;

  FaultImpactTest() {
    runs.operations(
        IntStream.range(0, 1000)
            .mapToObj(i ->
                new PlannedOperation(
                    Duration.ofMillis(10L * i),
                    NodeId.of("c1"),
                    ServiceRegistry.named("kv").draw(i % 2 == 0 ? "get" : "put", "k1", "v", "")))
            .toList());
  }

  private RunResult run(Retention retention, Validation... checks) {
    PrimitiveIterator.OfLong times = LongStream.iterate(0, time -> time + 10).iterator();
    Stage stage =
        new Stage()
            .serving((context, operation, done) -> {
              // The run is followed by that without faults, and that with only the first.
              long count = times.nextLong();
              long time = count % 10_000;
              boolean isBaseline = count >= 10_000;
              Outcome<Object> outcome =
                  (count >= 20_000 ? failsWithFirstFault : isBaseline ? failsWithoutFaults : fails)
                          .test(time)
                      ? new Outcome.Failed<>("no")
                      : new Outcome.Ok<>("yes");
              context
                  .timer("answer", () -> done.accept(outcome))
                  .restart(millis((isBaseline ? takesWithoutFaults : takes).applyAsLong(time)));
            });
    stage.opening((node, context) -> {
      if (node.name().equals("n3")) {
        factsOfN3.forEach((time, fact) ->
            context.timer("report", () -> context.report(fact)).restart(millis(time)));
      }
    });
    return new Simulation(
            stage,
            runs.settings().with(retention).withWarmUp(warmUp),
            Options.DEFAULT.checking(Optional.empty(), List.of(checks)))
        .run();
  }

  private List<FaultImpact> impacts(FaultAction... faults) {
    runs.faults(List.of(faults));
    List<FaultImpact> kept = run(Retention.FULL).impacts();
    assertThat(run(Retention.SUMMARY).impacts()).as("counted").isEqualTo(kept);
    return kept;
  }

  private FaultImpact crashFrom2To6() {
    return impacts(fault("a", 2000, 4000, crash("n1"))).getFirst();
  }

  private Verdict verdict(Function<Threshold, Validation> check, String limit) {
    return run(Retention.SUMMARY, check.apply(Threshold.parse(limit))).verdict();
  }

  private static LongPredicate during(long from, long to) {
    return time -> from <= time && time < to;
  }

  private static TimeTo took(long time) {
    return TimeTo.took(millis(time));
  }

  private static TimeTo afterLossAt(long time) {
    return TimeTo.took(millis(time) + 1);
  }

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
  void whatServesNothingNeverRecovers() {
    fails = time -> time >= 500;
    assertThat(crashFrom2To6().recover().kind()).isEqualTo(TimeTo.Kind.NEVER);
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
    assertThat(impacts().getFirst().recover().kind()).isEqualTo(TimeTo.Kind.NEVER);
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
        .isEqualTo(TimeTo.NO_DIP);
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
        .isEqualTo(Map.of("get", new Tally.Served(450, 450), "put", new Tally.Served(450, 450)));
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
        .returns(TimeTo.NO_DIP, FaultImpact::recover);
    fails = fails.or(during(2000, 3000).and(time -> time % 30 == 0));
    assertThat(impacts().getFirst().recover()).isEqualTo(afterLossAt(970));
  }

  @Test
  void aLimitBelowTheOutageThresholdHasAWarning() {
    takes = time -> during(2000, 2060).test(time) ? 2060 - time : 2;
    assertThat(crashFrom2To6())
        .returns(List.of(), FaultImpact::outages)
        .returns(TimeTo.NO_DIP, FaultImpact::recover);
    Ending ending = run(Retention.SUMMARY).ending();
    assertThat(new TimeToRecover(Threshold.parse("< 50ms")).warning(ending))
        .get()
        .asString()
        .contains("lower slo.latency");
    assertThat(new TimeToRecover(Threshold.parse("< 100ms")).warning(ending)).isEmpty();
  }

  @Test
  void whatWasOpenWhenTheFaultStruckIsLostToIt() {
    takes = time -> 35;
    fails = during(1970, 2000).or(time -> time == 500);
    assertThat(crashFrom2To6())
        .returns(3L, FaultImpact::lost)
        .returns(TimeTo.NO_DIP, FaultImpact::recover);
  }

  @Test
  void whatIsStuckAtTheEndIsLostAndProvesNoRecovery() {
    takes = time -> time >= 2000 && time % 20 == 10 ? 60_000 : 2;
    assertThat(crashFrom2To6())
        .returns(395L, FaultImpact::lost)
        .returns(new TimeTo(TimeTo.Kind.NEVER, millis(8000)), FaultImpact::recover);
    assertThat(verdict(TimeToRecover::new, "< 5s")).isEqualTo(Verdict.VIOLATION);
    assertThat(verdict(TimeToRecover::new, "< 9s")).isEqualTo(Verdict.UNDECIDED);
  }

  @Test
  void theNextFaultCutsAnAftermathShort() {
    fails = during(2000, 6000);
    failsWithFirstFault = during(2000, 5000);
    List<FaultImpact> both =
        impacts(fault("a", 2000, 1000, crash("n1")), fault("b", 5000, 500, crash("n2")));
    assertThat(both).extracting(FaultImpact::lost).containsExactly(300L, 100L);
    assertThat(both)
        .extracting(FaultImpact::recover)
        .containsExactly(new TimeTo(TimeTo.Kind.CUT_SHORT, millis(3000)), took(1002));
    assertThat(both).noneMatch(FaultImpact::overlaps);
  }

  @Test
  void aFaultThatIsCutShortKeepsTheLossesThatTheNextIsNetOf() {
    LongPredicate half = time -> time % 40 < 20;
    fails = during(2000, 8000).and(half);
    failsWithFirstFault = during(2000, 6400).and(half);

    List<FaultImpact> both =
        impacts(fault("a", 2000, 1000, crash("n1")), fault("b", 5000, 500, crash("n2")));

    assertThat(both).extracting(FaultImpact::lost).containsExactly(220L, 80L);
    assertThat(both.getFirst().share().orElseThrow()).isBetween(0.49, 0.51);
  }

  @Test
  void lossesThatAFaultOnlyPostponesHaveAWarning() {
    failsWithFirstFault = during(4000, 4500);
    fails = during(6000, 6500);

    assertThat(impacts(fault("a", 2000, 2000, crash("n1")), fault("b", 3000, 3000, crash("n2"))))
        .extracting(FaultImpact::lost)
        .containsExactly(0L, 0L);
    Ending ending = run(Retention.SUMMARY).ending();
    assertThat(new RequestsLost(Threshold.parse("< 50")).warning(ending))
        .get()
        .asString()
        .startsWith("50 lost operations are attributed to no fault");
    assertThat(new RequestsLost(Threshold.parse("<= 50")).warning(ending)).isEmpty();
  }

  @Test
  void faultsWithoutARecoveryBetweenThemWarnIfTheirTotalMissesTheLimit() {
    fails = during(2000, 6000);
    failsWithFirstFault = during(2000, 5000);
    runs.faults(List.of(fault("a", 2000, 1000, crash("n1")), fault("b", 5000, 500, crash("n2"))));
    Ending ending = run(Retention.SUMMARY).ending();

    assertThat(new RequestsLost(Threshold.parse("< 400")).warning(ending))
        .get()
        .asString()
        .contains("2s..5s", "together lost 400 operations");
    assertThat(new RequestsLost(Threshold.parse("<= 400")).warning(ending)).isEmpty();
  }

  @Test
  void aLateDipOfALongFaultJoinsNoFaultsFromWhichServiceRecovered() {
    failsWithFirstFault = during(8000, 8300);
    fails = failsWithFirstFault.or(during(4000, 4300));
    runs.faults(List.of(fault("a", 2000, 6000, crash("n1")), fault("b", 4000, 500, crash("n2"))));
    Ending ending = run(Retention.SUMMARY).ending();

    assertThat(FaultImpact.of(ending)).extracting(FaultImpact::lost).containsExactly(30L, 30L);
    assertThat(new RequestsLost(Threshold.parse("< 40")).warning(ending)).isEmpty();
  }

  @Test
  void aDipOfNoFaultWithinAnImpactPeriodHasAWarning() {
    fails = during(7500, 9000).and(time -> time % 30 == 0);
    failsWithFirstFault = fails;

    assertThat(
            impacts(
                fault("ended", 1000, 100, new Effect.Crash(Faults.named("n3"), true)),
                fault("active", 1500, crash("n1"))))
        .extracting(FaultImpact::lost)
        .containsExactly(0L, 0L);
    assertThat(new RequestsLost(Threshold.parse("< 10")).warning(run(Retention.SUMMARY).ending()))
        .get()
        .asString()
        .startsWith("50 lost operations are attributed to no fault");
  }

  @Test
  void overlappingFaultsHaveTheirOwnLossesAndRecovery() {
    failsWithFirstFault = during(2000, 2500);
    fails = failsWithFirstFault.or(during(5000, 6000));
    List<FaultImpact> both =
        impacts(fault("a", 2000, crash("n1")), fault("b", 5000, 2000, crash("n2")));
    assertThat(both)
        .allMatch(FaultImpact::overlaps)
        .extracting(FaultImpact::lost)
        .containsExactly(50L, 100L);
    assertThat(both).extracting(FaultImpact::recover).containsExactly(took(502), took(1002));
  }

  @Test
  void aLateDipBelongsToAnEndedFaultIfTheRunWithoutItHasNone() {
    fails = during(8000, 8500);

    assertThat(impacts(fault("active", 500, crash("n1")), fault("ended", 1500, 100, crash("n3"))))
        .extracting(FaultImpact::recover)
        .containsExactly(TimeTo.NO_DIP, took(6902));
  }

  @Test
  void aLateOutageThatNoActiveFaultExplainsIsReportedWithoutOne() {
    failsWithFirstFault = during(500, 700);
    fails = failsWithFirstFault.or(during(8000, 8500));

    assertThat(
            impacts(
                fault("active", 500, crash("n1")),
                fault("ended", 1500, 100, crash("n3")),
                fault("repeated", 2500, 100, crash("n3"))))
        .extracting(FaultImpact::recover)
        .containsExactly(took(202), TimeTo.NO_DIP, TimeTo.NO_DIP);
    assertThat(ImpactReport.of(run(Retention.SUMMARY).ending()).unexplained())
        .extracting(UnexplainedLoss::lost)
        .containsExactly(50L);
    assertThat(verdict(TimeToRecover::new, "< 400ms")).isEqualTo(Verdict.VIOLATION);
  }

  @Test
  void aLateDipStaysWithAnActiveFaultWhoseDipsRecurInTheRerun() {
    fails = during(500, 700).or(during(8000, 8500));
    failsWithFirstFault = during(500, 700).or(during(9000, 9500));

    assertThat(impacts(fault("active", 500, crash("n1")), fault("ended", 1500, 100, crash("n3"))))
        .extracting(FaultImpact::recover)
        .containsExactly(took(8002), TimeTo.NO_DIP);
  }

  @Test
  void aLateDipOtherwiseBelongsToTheActiveFault() {
    fails = during(8000, 8500);
    failsWithFirstFault = fails;

    assertThat(impacts(fault("active", 500, crash("n1")), fault("ended", 1500, 100, crash("n3"))))
        .extracting(FaultImpact::recover)
        .containsExactly(took(8002), TimeTo.NO_DIP);
  }

  @Test
  void onlyASuspicionOfWhomTheFaultHitDetectsIt() {
    assertThat(crashFrom2To6().detect()).isEqualTo(TimeTo.UNTOLD);
    assertThat(verdict(TimeToDetect::new, "< 1s")).isEqualTo(Verdict.UNDECIDED);

    factsOfN3.putAll(
        Map.of(
            1000,
            new Suspected(N1),
            2100,
            new Suspected(NodeId.of("n2")),
            9000,
            new Suspected(N1)));
    assertThat(impacts().getFirst().detect().kind()).isEqualTo(TimeTo.Kind.UNNOTICED);
    assertThat(verdict(TimeToDetect::new, "< 1s")).as("harmless").isEqualTo(Verdict.PASS);
    fails = during(2000, 3000);
    assertThat(verdict(TimeToDetect::new, "< 1s")).isEqualTo(Verdict.VIOLATION);

    factsOfN3.putAll(Map.of(2345, new Suspected(N1), 2500, new Suspected(N1)));
    assertThat(impacts().getFirst().detect()).isEqualTo(took(345));
  }

  @Test
  void aCrashOfSeveralNodesIsDetectedWithTheLastOfThem() {
    factsOfN3.putAll(
        Map.of(
            2100, new Suspected(N1),
            3500, new Suspected(NodeId.of("n2")),
            4000, new Suspected(N1)));

    assertThat(impacts(fault("a", 2000, 4000, crash("n1", "n2"))).getFirst().detect())
        .isEqualTo(took(1500));
    assertThat(verdict(TimeToDetect::new, "< 1s")).isEqualTo(Verdict.VIOLATION);
    Effect wipe = new Effect.Crash(Faults.named("n1", "n2"), true);
    assertThat(impacts(fault("a", 2000, 4000, wipe)).getFirst().detect()).isEqualTo(took(1500));
  }

  @Test
  void aFaultThatPassesWithinTheLimitNeedNotBeNoticed() {
    fails = during(2000, 2050).or(during(6000, 6500));
    factsOfN3.put(6300, new Suspected(N1));
    impacts(
        fault("brief", 1003, 2, crash("n2")),
        fault("a", 2000, 3000, crash("n2")),
        fault("b", 6000, 1000, crash("n1")));
    assertThat(verdict(TimeToDetect::new, "< 400ms")).isEqualTo(Verdict.PASS);
    assertThat(verdict(TimeToDetect::new, "< 300ms")).isEqualTo(Verdict.VIOLATION);
  }

  @Test
  void aHarmlessFaultIsNotDetectedByWhatALaterOneBringsAbout() {
    factsOfN3.put(6300, new Suspected(N1));
    impacts(
        fault("a", 1000, new Effect.ClockJump(Faults.named("n1"), Duration.ofMillis(1))),
        fault("b", 6000, 1000, crash("n1")));
    assertThat(verdict(TimeToDetect::new, "< 400ms")).isEqualTo(Verdict.PASS);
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
    assertThat(collector.measure(1000).details(Symptoms.class).orElseThrow().suspicions())
        .contains(List.of(new Symptoms.Suspicion(30, NodeId.of("n2"), N1)));
    assertThat(
            collector
                .measure(1000)
                .details(Symptoms.class)
                .orElseThrow()
                .writesLost()
                .map(Symptoms.Counts::total))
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
        .isEqualTo(Map.of("get", new Tally.Served(500, 500), "put", new Tally.Served(500, 250)));
    assertThat(result.violations())
        .extracting(Violation::check)
        .containsExactly("availability.put");
  }
}
