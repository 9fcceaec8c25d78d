package dev.faultline.metrics;

import static dev.faultline.check.Verdict.PASS;
import static dev.faultline.check.Verdict.UNDECIDED;
import static dev.faultline.check.Verdict.VIOLATION;
import static dev.faultline.metrics.Behaviour.failing;
import static dev.faultline.metrics.Behaviour.taking;
import static dev.faultline.metrics.Gates.missingEvidence;
import static dev.faultline.metrics.Gates.timeToRecover;
import static dev.faultline.metrics.Gates.verdict;
import static dev.faultline.metrics.Gates.warning;
import static dev.faultline.metrics.Gates.why;
import static dev.faultline.metrics.ScriptedRun.END;
import static dev.faultline.metrics.ScriptedRun.run;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.check.Ending;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class TimeToRecoverTest {
  @Test
  void theGateWaitsUntilServiceIsBackEvenIfAnotherFaultBegins() {
    Ending ending =
        run()
            .crash(2000, 3000, failing(2000, 4500))
            .crash(4000, 4200, failing(4000, 5000))
            .ending();

    assertThat(FaultImpact.of(ending).getFirst().recover().kind())
        .isEqualTo(TimeSinceFault.Kind.CUT_SHORT);
    assertThat(verdict(timeToRecover("<= 3002ms"), ending)).isEqualTo(PASS);
    assertThat(why(timeToRecover("< 3002ms"), ending))
        .contains(
            "at 2s: recovery after 3.002s (from 2s to the end of the dip in 2s..5.002s), expected");
    assertThat(timeToRecover("< 9s").describeFigure(ending).orElseThrow()).contains("3.002s");
    assertThat(timeToRecover("> 1s").describeFigure(ending)).isEmpty();
  }

  @Test
  void theWorstWaitMissesTheLimitOrElseIsUnfinished() {
    Ending ending =
        run().crash(1000, 4000, failing(1000, 3000)).crash(9000, END, failing(9000, END)).ending();

    assertThat(why(timeToRecover("< 1500ms"), ending)).contains("at 1s", "expected");
    assertThat(why(timeToRecover("< 500ms"), ending)).contains("at 9s: no recovery within 1s");
    assertThat(verdict(timeToRecover("< 3s"), ending)).isEqualTo(UNDECIDED);
    assertThat(verdict(timeToRecover("> 500ms"), ending)).isEqualTo(PASS);
  }

  @Test
  void onlyAnUpperLimitAppliesToAnOutageThatNoFaultCaused() {
    Ending ending = run(failing(500, 800)).crash(2000, 4000, failing(2000, 3000)).ending();
    Ending withoutFaults = run(failing(500, 800)).lasting(2000).ending();

    assertThat(warning(timeToRecover("> 1s"), ending)).isEmpty();
    assertThat(why(timeToRecover("< 302ms"), withoutFaults))
        .contains("500ms, which no fault caused", "302ms, expected");
    assertThat(timeToRecover("< 1s").describeFigure(withoutFaults).orElseThrow()).contains("302ms");
    assertThat(why(timeToRecover("< 1s"), run(failing(500, 800)).crash(2000, 3000).ending()))
        .contains("without faults too");
  }

  @Test
  void aFaultWithoutADipPassesAndLongOperationsAreUndecided() {
    Ending ending = run().lasting(1000).crash(200, 300).ending();

    assertThat(why(timeToRecover("< 1s"), ending)).contains("200ms: no dip");
    assertThat(timeToRecover("< 1s").describeFigure(ending).orElseThrow())
        .startsWith("no interruption");
    assertThat(why(timeToRecover("< 1s"), run().withLongOperations().crash(200, 300).ending()))
        .isEqualTo(ThresholdResultBuilder.NO_RECOVERY_TIME);
  }

  @Test
  void aLoadThatEndsBeforeTheLimitLeavesTheGateUndecided() {
    Ending ending = run().withoutLoad(3000, END).crash(2000, 4000, failing(2000, 4000)).ending();

    assertThat(verdict(timeToRecover("< 500ms"), ending)).isEqualTo(VIOLATION);
    assertThat(verdict(timeToRecover("< 2s"), ending)).isEqualTo(UNDECIDED);
    assertThat(why(timeToRecover("< 2s"), ending)).contains("at 2s", "the load ended");
  }

  @Test
  void aLoadThatPausesAroundTheLimitLeavesTheGateUndecidedUnlessAnotherFaultMissesIt() {
    ScriptedRun run = run().withoutLoad(2000, 5000).crash(1000, 3000, failing(1000, 3000));
    Ending ending = run.ending();

    assertThat(
            Stream.of("< 500ms", "< 2s", "< 4100ms")
                .map(limit -> verdict(timeToRecover(limit), ending)))
        .containsExactly(VIOLATION, UNDECIDED, PASS);
    assertThat(why(timeToRecover("< 2s"), ending)).contains("around the time limit");
    assertThat(verdict(timeToRecover("< 2s"), run.crash(6000, 9000, failing(6000, 9000)).ending()))
        .isEqualTo(VIOLATION);
  }

  @Test
  void aFaultWithoutADipThatIsActiveAtTheEndWarns() {
    assertThat(warning(timeToRecover("< 1s"), run().crash(7000, END).ending()))
        .contains("at 7s", "3s later");
    assertThat(warning(timeToRecover("< 1s"), run().crash(7000, END - 1).ending())).isEmpty();
    assertThat(warning(timeToRecover("< 1s"), run().fault("transfer", 7000, END).ending()))
        .isEmpty();
    assertThat(warning(timeToRecover("< 1s"), run().crash(7000, END, failing(7000, 7500)).ending()))
        .isEmpty();
  }

  @Test
  void operationsThatStaySlowBeyondTheLimitLeaveItUndecidedWithoutAStatedLatency() {
    ScriptedRun run = run().fault("slow", 2000, 6000, taking(2000, 5000, 150).every(20));

    assertThat(missingEvidence(timeToRecover("< 2s"), run.ending()))
        .containsPattern("at 2s, .* over 100ms for (2\\.9|3\\.[01])\\d{0,2}s");
    assertThat(missingEvidence(timeToRecover("< 3500ms"), run.ending())).isEmpty();
    assertThat(verdict(timeToRecover("< 2s"), run.sloLatency(100).ending())).isEqualTo(VIOLATION);
  }

  @Test
  void aBriefBurstOfSlowOperationsOrAFewThatHangMayBeChance() {
    for (Behaviour late : List.of(taking(5000, 5300, 150), taking(4000, 5500, 1000).every(250))) {
      assertThat(verdict(timeToRecover("< 2s"), run().fault("slow", 2000, 8000, late).ending()))
          .isEqualTo(PASS);
    }
    assertThat(
            verdict(
                timeToRecover("< 2s"),
                run().fault("slow", 2000, 8000, taking(5000, 6500, 150)).ending()))
        .isEqualTo(UNDECIDED);
  }

  @Test
  void aLowerThroughputOfAClosedLoopWithinTheObjectivePasses() {
    ScriptedRun run =
        run(taking(0, END, 20)).closedLoop(1).fault("slow", 2000, 5000, taking(2000, 5000, 50));

    assertThat(warning(timeToRecover("< 2s"), run.ending())).isEmpty();
  }

  @Test
  void aLimitWithinWhichNoNewOperationSucceededWarns() {
    Ending ending = run().arrivalsEvery(1000).crash(2100, 4000).ending();

    assertThat(warning(timeToRecover("<= 901ms"), ending)).contains("too few operations");
    assertThat(warning(timeToRecover("<= 902ms"), ending)).isEmpty();
    assertThat(
            warning(
                timeToRecover("<= 500ms"),
                run().arrivalsEvery(1000).crash(2100, 2600).crash(2700, 4000).ending()))
        .doesNotContain("at 2.1s");
  }

  /** The outage ends at 3 s, and ten operations a second follow. */
  @Test
  void anOperationThatWaitsAtTheLimitWarnsUntilSevenOthersHaveSucceeded() {
    Behaviour[] effects = {failing(2000, 3000), taking(2900, 2910, 2000)};
    Ending ending = run().arrivalsEvery(100).crash(2000, 6000, effects).ending();

    assertThat(warning(timeToRecover("< 1650ms"), ending)).contains("too few operations");
    assertThat(warning(timeToRecover("< 1750ms"), ending)).isEmpty();
    assertThat(
            warning(
                timeToRecover("< 1650ms"),
                run().arrivalsEvery(100).crash(2000, 3650, effects).ending()))
        .isEmpty();
    assertThat(
            warning(
                timeToRecover("< 1650ms"),
                run().arrivalsEvery(100).crash(2000, 6000, effects[0]).ending()))
        .isEmpty();
  }

  /** After the outage, 15 of 132 operations are lost. */
  @Test
  void lossesThatAreSpreadOverMoreThanTheLimitWithoutADipWarn() {
    Ending ending =
        run(failing(500, 900), failing(1400, 4300).every(200)).arrivalsEvery(25).ending();

    assertThat(warning(timeToRecover("< 1s"), ending)).contains("spread over 3.7");
    assertThat(warning(timeToRecover("< 5s"), ending)).isEmpty();
  }

  @Test
  void aLimitBelowTheLatencyObjectivePassesIfNoOperationTookThatLong() {
    assertThat(warning(timeToRecover("< 50ms"), run().lasting(1000).crash(200, 300).ending()))
        .isEmpty();
  }

  @Test
  void dipsWithinTheLimitPassHoweverLongThePeriodOverWhichTheyAreSpread() {
    assertThat(
            warning(timeToRecover("< 1s"), run(failing(1000, 1300), failing(4000, 4300)).ending()))
        .isEmpty();
  }

  /** The last two dips are half a second apart, and follow 2.5 s of normal service. */
  @Test
  void inANoisyRunAGroupOfLateDipsIsTimedFromItsOwnStart() {
    Behaviour[] dips = {failing(3000, 3500), failing(6000, 6300), failing(6800, 7100)};
    Ending quiet = run().crash(3000, 9000, dips).ending();
    Ending noisy = run(failing(1000, 1300)).crash(3000, 9000, dips).ending();

    assertThat(why(timeToRecover("< 1s"), quiet)).contains("recovery after 4.102s (from 3s");
    assertThat(why(timeToRecover("< 1s"), noisy)).contains("recovery after 1.102s (from 6s");
  }
}
