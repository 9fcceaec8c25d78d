package dev.faultline.metrics;

import static dev.faultline.check.Verdict.PASS;
import static dev.faultline.check.Verdict.UNDECIDED;
import static dev.faultline.check.Verdict.VIOLATION;
import static dev.faultline.metrics.Behaviour.failing;
import static dev.faultline.metrics.Behaviour.ordering;
import static dev.faultline.metrics.Behaviour.stalling;
import static dev.faultline.metrics.Behaviour.taking;
import static dev.faultline.metrics.Behaviour.timingOut;
import static dev.faultline.metrics.Gates.availability;
import static dev.faultline.metrics.Gates.missingEvidence;
import static dev.faultline.metrics.Gates.verdict;
import static dev.faultline.metrics.Gates.warning;
import static dev.faultline.metrics.Gates.why;
import static dev.faultline.metrics.ScriptedRun.END;
import static dev.faultline.metrics.ScriptedRun.run;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.check.Ending;
import dev.faultline.history.BusinessOutcome;
import org.junit.jupiter.api.Test;

class AvailabilityThresholdTest {
  @Test
  void aKindIsJudgedByItsOwnOperations() {
    Ending ending = run(failing(200, 400).every(20)).lasting(1000).kinds("get", "put").ending();

    assertThat(verdict(availability("80%", "get"), ending)).isEqualTo(PASS);
    assertThat(verdict(availability("80.1%", "get"), ending)).isEqualTo(VIOLATION);
    assertThat(why(availability("80.1%", "get"), ending))
        .contains("80% of 50", "kind get")
        .doesNotContain("outage");
    assertThat(verdict(availability("100%", "put"), ending)).isEqualTo(PASS);
    assertThat(verdict(availability("1%", "scan"), ending)).isEqualTo(UNDECIDED);
    assertThat(availability("1%", "get").describeFigure(ending).orElseThrow())
        .contains("of get 80");
  }

  @Test
  void aViolationNamesTheLongestOutageAndItsSubject() {
    Ending total = run(failing(200, 400), failing(1000, 1500)).lasting(2000).ending();
    Ending partial =
        run(failing(1000, 1500).every(20)).regions("east", "west").lasting(2000).ending();

    assertThat(why(availability("99%"), total)).contains("outage 1s..1.502s)");
    assertThat(why(availability("10%"), total)).doesNotContain("outage");
    assertThat(why(availability("99%"), partial)).contains("outage 1s..1.502s", "east");
  }

  @Test
  void refusalsAndTheWarmUpLeaveNothingToJudge() {
    Ending refused =
        run(ordering(0, END, BusinessOutcome.REFUSED)).lasting(200).warmUp(100).ending();

    assertThat(verdict(availability("1%"), refused)).isEqualTo(UNDECIDED);
    assertThat(why(availability("1%"), refused)).contains("after the warm-up", "that counts");
  }

  @Test
  void operationsInProgressAtTheEndAreUndecidedOnlyIfNothingSucceededBeforeTheFault() {
    Ending early = run(taking(0, END, 45)).lasting(1000).crash(0, 100).ending();
    Ending late = run(taking(0, END, 45)).lasting(1000).crash(500, 600).ending();

    assertThat(verdict(availability("96%"), early)).isEqualTo(PASS);
    assertThat(verdict(availability("97%"), early)).isEqualTo(UNDECIDED);
    assertThat(verdict(availability("97%"), late)).isEqualTo(VIOLATION);
  }

  @Test
  void aLimitOfOneLossInNNeedsNineTenthsOfNOperations() {
    assertThat(warning(availability("99%"), run().lasting(900).ending())).isEmpty();
    assertThat(warning(availability("99%"), run().lasting(890).ending()))
        .contains("needs 100", "only 89", "duration");
    assertThat(warning(availability("99%"), run().lasting(890).crash(100, 200).ending()))
        .contains("dilute");
    assertThat(warning(availability("100%"), run().lasting(10).ending())).isEmpty();
  }

  @Test
  void aClosedLoopIsUndecidedIfItWasBlockedForMoreThanTheToleratedShareOfTheTime() {
    Ending ending =
        run(taking(0, END, 50))
            .closedLoop(2)
            .warmUp(5000)
            .crash(6000, 7000, stalling(6000, 7000))
            .ending();

    assertThat(missingEvidence(availability("80.1%"), ending)).endsWith("set workload.rate");
    assertThat(missingEvidence(availability("79.9%"), ending)).isEmpty();
  }

  @Test
  void aClosedLoopPassesIfItsClientsOnlyWaitedOutABriefOutage() {
    Ending ending =
        run(taking(0, END, 50)).closedLoop(2).crash(6000, 7000, stalling(6000, 6900)).ending();

    assertThat(verdict(availability("100%"), ending)).isEqualTo(PASS);
  }

  /** After the warm-up, errors take a tenth of the time, and timeouts another tenth. */
  @Test
  void theTimeOfQuickErrorsAddsToTheBlockedTime() {
    Ending ending =
        run(taking(0, END, 25), failing(0, 9000).every(400).after(50))
            .closedLoop(2)
            .warmUp(5000)
            .crash(9100, 9600, timingOut(9100, 9600, 500))
            .ending();

    assertThat(missingEvidence(availability("81%"), ending)).contains("set workload.rate");
    assertThat(missingEvidence(availability("79%"), ending)).isEmpty();
  }

  @Test
  void successesInTheRecoveryPhaseDecideNoLimitThatAsManyLossesWouldMiss() {
    Ending ending =
        run().lasting(2000).withRecovery().crash(1500, 2000, stalling(1500, 2500)).ending();

    assertThat(missingEvidence(availability("75.1%"), ending))
        .contains("50 operations", "recovery phase");
    assertThat(missingEvidence(availability("75%"), ending)).isEmpty();
  }
}
