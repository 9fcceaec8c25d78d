package dev.faultline.metrics;

import static dev.faultline.fixtures.Faults.crash;
import static dev.faultline.fixtures.Faults.fault;
import static dev.faultline.metrics.Histories.millis;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.check.Verdict;
import dev.faultline.fault.Effect;
import dev.faultline.fixtures.Faults;
import dev.faultline.metrics.ImpactThreshold.TimeToRecover;
import dev.faultline.simulation.Retention;
import java.time.Duration;
import java.util.List;
import java.util.function.LongPredicate;
import org.junit.jupiter.api.Test;

/** How faults divide dips and losses. */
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
        .containsExactly(
            new TimeSinceFault(TimeSinceFault.Kind.CUT_SHORT, millis(3000)), took(1002));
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
        .containsExactly(took(1190), TimeSinceFault.NO_DIP);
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
        .containsExactly(TimeSinceFault.NO_DIP, took(6902));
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
        .containsExactly(took(202), TimeSinceFault.NO_DIP, TimeSinceFault.NO_DIP);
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
        .containsExactly(took(8002), TimeSinceFault.NO_DIP);
  }

  @Test
  void aLateDipOtherwiseBelongsToTheActiveFault() {
    fails = during(8000, 8500);
    failsWithFirstFault = fails;

    assertThat(impacts(fault("active", 500, crash("n1")), fault("ended", 1500, 100, crash("n3"))))
        .extracting(FaultImpact::recover)
        .containsExactly(took(8002), TimeSinceFault.NO_DIP);
  }
}
