package dev.faultline.metrics;

import static dev.faultline.check.Verdict.PASS;
import static dev.faultline.check.Verdict.UNDECIDED;
import static dev.faultline.check.Verdict.VIOLATION;
import static dev.faultline.metrics.Behaviour.failing;
import static dev.faultline.metrics.Behaviour.serving;
import static dev.faultline.metrics.Behaviour.stalling;
import static dev.faultline.metrics.Behaviour.taking;
import static dev.faultline.metrics.Behaviour.timingOut;
import static dev.faultline.metrics.Gates.availability;
import static dev.faultline.metrics.Gates.duringFaults;
import static dev.faultline.metrics.Gates.latency;
import static dev.faultline.metrics.Gates.missingEvidence;
import static dev.faultline.metrics.Gates.perWindow;
import static dev.faultline.metrics.Gates.requestsLost;
import static dev.faultline.metrics.Gates.verdict;
import static dev.faultline.metrics.Gates.warning;
import static dev.faultline.metrics.Gates.why;
import static dev.faultline.metrics.Histories.millis;
import static dev.faultline.metrics.ScriptedRun.END;
import static dev.faultline.metrics.ScriptedRun.run;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.faultline.check.Ending;
import dev.faultline.check.Validation;
import dev.faultline.check.WorstSpan;
import dev.faultline.metrics.LatencyThreshold.Quantile;
import org.junit.jupiter.api.Test;

/** The gates with {@code window} or {@code during: faults}. */
class WindowedThresholdTest {
  private static WorstSpan worst(Validation gate, Ending ending) {
    return gate.judge(ending).worst().orElseThrow();
  }

  private static WorstSpan served(long from, long to, double share) {
    return new WorstSpan(millis(from), millis(to), WorstSpan.Measure.AVAILABILITY, share, false);
  }

  @Test
  void windowsStartATenthOfTheirLengthApartFromTheEndOfTheWarmUp() {
    Ending ending =
        run(failing(100, 250), failing(950, 1200), failing(1700, 1950))
            .warmUp(250)
            .lasting(3000)
            .ending();

    assertThat(worst(perWindow(1000, availability("1%")), ending))
        .isEqualTo(served(950, 1950, 0.5));
    assertThat(verdict(perWindow(1000, availability("50%")), ending)).isEqualTo(PASS);
    assertThat(why(perWindow(1000, availability("51%")), ending))
        .contains("950ms..1.95s", "50% of 100", "expected at least 51%");
  }

  @Test
  void theLastWindowEndsWithTheFaultPhase() {
    Ending ending = run(failing(1300, END)).lasting(1550).ending();

    assertThat(worst(perWindow(1000, availability("99%")), ending))
        .isEqualTo(served(550, 1550, 0.75));
  }

  @Test
  void aWindowCoversOnlyTheKindOfItsGate() {
    Ending ending = run(failing(500, 510)).kinds("get", "put").lasting(1000).ending();

    assertThat(verdict(perWindow(500, availability("100%", "get")), ending)).isEqualTo(VIOLATION);
    assertThat(verdict(perWindow(500, availability("100%", "put")), ending)).isEqualTo(PASS);
    assertThat(why(perWindow(500, availability("100%", "scan")), ending)).contains("no window");
  }

  @Test
  void theWorstWindowIsAViolationElseUndecidedElseClosestToTheLimit() {
    Ending answered = run(taking(200, 210, 30)).lasting(1500).ending();
    Ending unanswered = run(taking(200, 210, 30), timingOut(1200, 1210, 10)).lasting(1500).ending();

    assertThat(worst(perWindow(500, latency(Quantile.MAX, "< 1s")), answered))
        .returns((double) millis(30), WorstSpan::value)
        .returns(WorstSpan.Measure.LATENCY, WorstSpan::measure);
    assertThat(worst(perWindow(500, latency(Quantile.MAX, "> 1ms")), answered).value())
        .isEqualTo(millis(2));
    assertThat(verdict(perWindow(500, latency(Quantile.MAX, "< 1s")), unanswered))
        .isEqualTo(UNDECIDED);
    assertThat(verdict(perWindow(500, latency(Quantile.MAX, "< 30ms")), unanswered))
        .isEqualTo(VIOLATION);
  }

  @Test
  void anAverageWindowNeedsTheMinimumSample() {
    Ending ending = run().lasting(1500).ending();

    assertThat(warning(perWindow(900, availability("99%")), ending)).isEmpty();
    assertThat(warning(perWindow(800, availability("99%")), ending)).contains("only 80");
    assertThat(warning(perWindow(800, latency(Quantile.P99, "< 1s")), ending)).contains("only 80");
  }

  @Test
  void aClosedLoopIsUndecidedIfItWasBlockedInOneWindow() {
    Ending ending =
        run(taking(0, END, 50)).closedLoop(1).crash(2000, 4000, stalling(2000, 4000)).ending();

    assertThat(missingEvidence(perWindow(3000, availability("50%")), ending))
        .contains("workload.rate");
    assertThat(missingEvidence(perWindow(5000, availability("50%")), ending)).isEmpty();
  }

  @Test
  void aFaultIsJudgedInItsImpactPeriodWhileItIsActiveAndAtLeastInItsFirstSecond() {
    WindowedThreshold gate = duringFaults(availability("99%"));
    Behaviour tail = failing(2000, 5000).every(100);

    assertThat(worst(gate, run(failing(500, 600)).crash(2000, 6000, failing(2000, 3000)).ending()))
        .isEqualTo(served(2000, 6000, 0.75));
    assertThat(worst(gate, run().crash(2000, 4000, tail, failing(2000, 4000).every(20)).ending()))
        .isEqualTo(served(2000, 4000, 0.5));
    assertThat(worst(gate, run().crash(2000, 2100, tail, failing(2000, 3000).every(20)).ending()))
        .isEqualTo(served(2000, 3000, 0.5));
    assertThat(verdict(gate, run().lasting(100).ending())).isEqualTo(UNDECIDED);
  }

  @Test
  void aLatencyLimitAlsoHoldsInTheSlowSecondsUntilTheNextFault() {
    WindowedThreshold gate = duringFaults(latency(Quantile.P90, "< 50ms"));
    ScriptedRun run = run().crash(2000, 3000, taking(3000, 6000, 80).every(50));

    assertThat(worst(gate, run.ending()))
        .returns(millis(2000), WorstSpan::from)
        .returns(millis(6000), WorstSpan::to);
    assertThat(verdict(gate, run.ending())).isEqualTo(VIOLATION);
    assertThat(
            worst(
                    duringFaults(latency(Quantile.P99, "< 50ms")),
                    run.crash(4000, 4100, serving(4000, END)).ending())
                .to())
        .isEqualTo(millis(4000));
  }

  @Test
  void theSlowSecondsAfterAFaultInTheWarmUpCanMissALimitButNotMeetIt() {
    Ending ending = run().warmUp(3000).crash(1000, 2000, taking(2000, 4000, 80).every(50)).ending();

    assertThat(verdict(duringFaults(latency(Quantile.P90, "< 50ms")), ending)).isEqualTo(VIOLATION);
    assertThat(verdict(duringFaults(latency(Quantile.P50, "< 50ms")), ending)).isEqualTo(UNDECIDED);
  }

  @Test
  void aFaultThatLostOperationsInTheWarmUpLeavesTheGateUndecided() {
    WindowedThreshold gate = duringFaults(availability("50%"));

    assertThat(
            missingEvidence(
                gate,
                run()
                    .warmUp(2000)
                    .crash(1000, 2000, failing(1000, 1500))
                    .crash(5000, 6000)
                    .ending()))
        .contains("at 1s", "warm-up");
    assertThat(
            missingEvidence(
                gate,
                run()
                    .warmUp(2000)
                    .crash(1000, 2000)
                    .crash(5000, 7000, failing(5000, 5200))
                    .ending()))
        .isEmpty();
  }

  @Test
  void theOperationsThatAFaultInterruptsCount() {
    Ending ending = run(failing(1900, 1950)).crash(2000, 3000, timingOut(1950, 2000, 50)).ending();

    assertThat(why(duringFaults(availability("96%")), ending))
        .contains("open at", "of 105", "expected");
    assertThat(verdict(duringFaults(availability("95%")), ending)).isEqualTo(PASS);
  }

  @Test
  void operationsThatHadEndedOrWereAlreadySlowAtAFaultsStartDoNotCount() {
    Ending ending =
        run(timingOut(1000, 1020, 1500)).crash(2000, 3000, timingOut(1950, 2000, 50)).ending();

    assertThat(why(duringFaults(availability("96%")), ending)).contains("95.23% of 105");
  }

  @Test
  void theHealthyRestOfAFaultThatLastsToTheEndCausesAWarning() {
    WindowedThreshold gate = duringFaults(availability("80%"));

    assertThat(warning(gate, run().crash(2000, END, failing(2000, 2500)).ending()))
        .contains("dilutes", "2s..2.502s");
    assertThat(warning(gate, run().crash(2000, 9000, failing(2000, 2500)).ending())).isEmpty();
    assertThat(warning(gate, run().crash(2000, END, failing(2000, 2500).every(100)).ending()))
        .isEmpty();
  }

  @Test
  void theSampleOfAllFaultsCountsEachOperationOnce() {
    Ending ending =
        run().crash(1000, 3000).crash(2000, 4000).crash(2500, 3000).crash(7000, 8000).ending();

    assertThat(warning(duringFaults(availability("99.9%")), ending)).contains("only 400");
  }

  @Test
  void onlyAvailabilityAndLatencyHaveWindowsAndThoseHaveALength() {
    assertThatIllegalArgumentException().isThrownBy(() -> duringFaults(requestsLost("< 1")));
    assertThatIllegalArgumentException().isThrownBy(() -> perWindow(0, availability("1%")));
    assertThat(WindowedThreshold.unscoped(duringFaults(availability("1%"))))
        .isEqualTo(availability("1%"));
    assertThat(WindowedThreshold.unscoped(requestsLost("< 1"))).isEqualTo(requestsLost("< 1"));
  }
}
