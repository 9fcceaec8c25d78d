package dev.faultline.metrics;

import static dev.faultline.check.Verdict.UNDECIDED;
import static dev.faultline.metrics.Behaviour.failing;
import static dev.faultline.metrics.Behaviour.stalling;
import static dev.faultline.metrics.Behaviour.taking;
import static dev.faultline.metrics.Behaviour.timingOut;
import static dev.faultline.metrics.Gates.availability;
import static dev.faultline.metrics.Gates.duringFaults;
import static dev.faultline.metrics.Gates.missingEvidence;
import static dev.faultline.metrics.Gates.requestsLost;
import static dev.faultline.metrics.Gates.verdict;
import static dev.faultline.metrics.Gates.warning;
import static dev.faultline.metrics.Histories.millis;
import static dev.faultline.metrics.ScriptedRun.END;
import static dev.faultline.metrics.ScriptedRun.run;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.check.Ending;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The losses that a gate on each fault does not count, and its verdict on them. */
class UnattributedLossesTest {
  private static long unattributed(ScriptedRun run) {
    return FaultImpactAnalysis.of(run.ending()).orElseThrow().unattributedLosses();
  }

  @Test
  void aDipOfNoFaultIsReportedFromTenLosses() {
    Ending ten = run().crash(500, 1000, failing(7000, 7200).every(20)).ending();

    assertThat(ImpactReport.of(ten).unexplained())
        .singleElement()
        .returns(millis(7000), UnexplainedLoss::from)
        .returns(10L, UnexplainedLoss::lost);
    assertThat(missingEvidence(duringFaults(availability("91%")), ten))
        .contains("7s..8s", "use window");
    assertThat(missingEvidence(duringFaults(availability("90%")), ten)).isEmpty();
    assertThat(
            ImpactReport.of(run().crash(500, 1000, failing(7000, 7180).every(20)).ending())
                .unexplained())
        .isEmpty();
  }

  /** The losses begin over 5 s after the first fault has ended. */
  @Test
  void lossesBetweenImpactPeriodsCountIfTheySignificantlyExceedThoseOfTheBaseline() {
    assertThat(unattributed(withStrayLosses(10, run()))).isEqualTo(10);
    assertThat(unattributed(withStrayLosses(9, run()))).isZero();
    // With 8 losses in the baseline, the difference has a variance of 16 plus itself.
    Behaviour usual = failing(6000, 9000).where(time -> time % 400 == 10);
    assertThat(betweenPeriods(withStrayLosses(18, run(usual)))).isEqualTo(18);
    assertThat(betweenPeriods(withStrayLosses(17, run(usual)))).isZero();
  }

  private static ScriptedRun withStrayLosses(int count, ScriptedRun run) {
    return run.crash(500, 1000, failing(6500, 6500 + 100L * count).every(100))
        .crash(9000, END, failing(9000, 9300));
  }

  @Test
  void requestsLostIgnoresAnExcessOverTheBaselineThatChanceExplains() {
    Ending ending =
        run(failing(8000, 8010))
            .crash(500, 1000, failing(500, 800), failing(9500, 9510), failing(7000, 7010))
            .ending();

    assertThat(warning(requestsLost("<= 30"), ending)).isEmpty();
    assertThat(requestsLost("< 32").describeFigure(ending).orElseThrow()).endsWith("500ms: 30");
  }

  @Test
  void requestsLostIsUndecidedIfTheRunEndsBeforeTheRecovery() {
    Ending ending = run().lasting(2000).crash(1500, 2000, failing(1500, END)).ending();

    assertThat(missingEvidence(requestsLost("<= 50"), ending)).contains("raise duration");
    assertThat(missingEvidence(requestsLost(">= 50"), ending)).isEmpty();
  }

  /** The loop sends 20 operations a second. */
  @Test
  void requestsLostIsUndecidedIfWhatAClosedLoopDidNotSendWouldMissTheLimit() {
    Ending ending =
        run(taking(0, END, 50)).closedLoop(1).crash(2000, 4000, stalling(2000, 4000)).ending();

    assertThat(missingEvidence(requestsLost("< 40"), ending)).contains("about 40", "workload.rate");
    assertThat(missingEvidence(requestsLost("<= 40"), ending)).isEmpty();
  }

  @Test
  void aFaultThatMetNoOperationIsNotJudged() {
    assertThat(
            verdict(requestsLost("< 9"), run().withoutLoad(1000, END).crash(2000, 3000).ending()))
        .isEqualTo(UNDECIDED);
  }

  /** Leaves out the other two estimates: there are no dips, and all losses are charged. */
  private static long betweenPeriods(ScriptedRun run) {
    return withoutDips(run).count(Integer.MAX_VALUE);
  }

  private static UnattributedLosses withoutDips(ScriptedRun run) {
    Ending ending = run.ending();
    return new UnattributedLosses(
        ClientStatistics.of(ending).serviceLevels(),
        FaultImpact.of(ending),
        List.of(),
        ending.duration());
  }

  @Test
  void lossesWithinAnImpactPeriodCountIfNoFaultIsChargedWithThem() {
    UnattributedLosses losses =
        withoutDips(run(failing(100, 110)).crash(500, END, failing(500, 1000)));

    assertThat(losses.count(40)).isEqualTo(10);
    assertThat(losses.count(41)).isZero();
  }

  @Test
  void anOperationThatAFaultInterruptsIsNotLostBetweenImpactPeriods() {
    assertThat(
            betweenPeriods(
                run().crash(500, 1000).crash(8000, 9000, timingOut(7800, 8000, 500).every(20))))
        .isZero();
  }
}
