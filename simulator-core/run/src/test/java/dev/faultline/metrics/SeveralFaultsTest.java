package dev.faultline.metrics;

import static dev.faultline.fixtures.Faults.crash;
import static dev.faultline.fixtures.Faults.fault;
import static dev.faultline.metrics.Histories.millis;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.check.Ending;
import dev.faultline.check.Verdict;
import dev.faultline.fault.Effect;
import dev.faultline.fault.FaultAction;
import dev.faultline.fixtures.Faults;
import dev.faultline.metrics.ImpactThreshold.RequestsLost;
import dev.faultline.metrics.ImpactThreshold.TimeToRecover;
import dev.faultline.simulation.Retention;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongPredicate;
import org.junit.jupiter.api.Test;

/** How faults divide dips and losses, and when a gate warns of their total. */
class SeveralFaultsTest extends ScriptedFatesFixture {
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

  /** The last slow operation is scheduled at 2 790 ms, and takes 395 ms. */
  @Test
  void aBacklogThatTheNextFaultEndsLastsOnlyUntilServiceIsNormal() {
    timeOutAfter(Duration.ofSeconds(5));
    takesWithFirstFault = time -> Math.max(2, (time - 2000) / 2);
    takes = time -> time < 2800 ? takesWithFirstFault.applyAsLong(time) : 2;

    assertThat(impacts(fault("a", 2000, 300, crash("n1")), fault("b", 2700, 300, crash("n2"))))
        .extracting(FaultImpact::recover)
        .containsExactly(took(1190), TimeTo.NO_DIP);
  }

  @Test
  void aFaultThatRecoveredLongAgoGetsNoPartOfALaterDip() {
    failsWithFirstFault = during(500, 700).or(during(7000, 7500));
    fails = during(500, 700).or(during(7000, 8500));

    assertThat(
            impacts(
                fault("a", 500, 100, crash("n1")),
                fault("b", 7000, 1000, new Effect.Crash(Faults.named("n2"), true))))
        .extracting(FaultImpact::recover)
        .containsExactly(took(202), took(1502));
  }

  /** The last two faults are beyond the limit of reruns, so they show the same losses. */
  @Test
  void lossesThatFaultsShareDoNotHideThoseOfNoFault() {
    failsWithFirstFault = during(4000, 4500);
    fails = during(6000, 6800);
    List<FaultAction> faults = new ArrayList<>(List.of(fault("a", 2000, 2000, crash("n1"))));
    for (int i = 0; i < 4; i++) {
      faults.add(
          fault("jump" + i, 3000, new Effect.ClockJump(Faults.named("n3"), Duration.ofMillis(1))));
    }
    faults.add(fault("b", 3000, 3000, crash("n2")));
    faults.add(fault("c", 3000, 3000, crash("n3")));
    runs.faults(faults);
    Ending ending = run(Retention.SUMMARY).ending();

    assertThat(FaultImpact.of(ending))
        .extracting(FaultImpact::lost)
        .containsExactly(0L, 0L, 0L, 0L, 0L, 30L, 30L);
    assertThat(new RequestsLost(Threshold.parse("< 80")).warning(ending))
        .get()
        .asString()
        .startsWith("50 lost operations are attributed to no fault");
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
  void aHarmlessFaultDoesNotKeepASimultaneousOneOutOfAnIncident() {
    failsWithFirstFault = during(8000, 8500);
    fails = during(7000, 8500);
    runs.faults(
        List.of(
            fault("a", 2000, 6000, crash("n1")),
            fault("harmless", 7000, new Effect.ClockJump(Faults.named("n3"), Duration.ofMillis(1))),
            fault("b", 7000, 1200, crash("n2"))));
    Ending ending = run(Retention.SUMMARY).ending();

    assertThat(FaultImpact.of(ending)).extracting(FaultImpact::lost).containsExactly(50L, 0L, 100L);
    assertThat(new RequestsLost(Threshold.parse("< 120")).warning(ending))
        .get()
        .asString()
        .contains("together lost 150 operations");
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
}
