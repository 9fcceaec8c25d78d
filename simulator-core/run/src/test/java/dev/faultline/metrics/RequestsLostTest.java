package dev.faultline.metrics;

import static dev.faultline.fixtures.Faults.crash;
import static dev.faultline.fixtures.Faults.fault;
import static dev.faultline.metrics.Gates.missingEvidence;
import static dev.faultline.metrics.Gates.requestsLost;
import static dev.faultline.metrics.Gates.why;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.check.Ending;
import dev.faultline.fault.Effect;
import dev.faultline.fault.FaultAction;
import dev.faultline.fixtures.Faults;
import dev.faultline.simulation.Retention;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** How {@code requestsLost} judges losses that no single fault is charged with. */
class RequestsLostTest extends ScriptedFatesFixture {
  /** The last two faults are beyond the limit of reruns, so they show the same losses. */
  @Test
  void lossesThatFaultsShareDoNotHideThoseOfNoFault() {
    failsWithFirstFault = during(4000, 4500);
    fails = during(6000, 6800);
    List<FaultAction> faults = new ArrayList<>(List.of(fault("a", 2000, 2000, crash("n1"))));
    for (int i = 0; i < 4; i++) {
      faults.add(fault("restart" + i, 2500 + 100 * i, 10, crash("n3")));
    }
    faults.add(fault("b", 3000, 3000, crash("n2")));
    faults.add(fault("c", 3000, 3000, crash("n3")));
    runs.faults(faults);
    Ending ending = run(Retention.SUMMARY).ending();

    assertThat(FaultImpact.of(ending))
        .extracting(FaultImpact::lost)
        .containsExactly(0L, 0L, 0L, 0L, 0L, 30L, 30L);
    assertThat(missingEvidence(requestsLost("< 80"), ending))
        .contains("50 more lost operations are attributed to no fault");
  }

  @Test
  void lossesThatAFaultOnlyPostponesLeaveItUndecided() {
    failsWithFirstFault = during(4000, 4500);
    fails = during(6000, 6500);

    assertThat(impacts(fault("a", 2000, 2000, crash("n1")), fault("b", 3000, 3000, crash("n2"))))
        .extracting(FaultImpact::lost)
        .containsExactly(0L, 0L);
    Ending ending = run(Retention.SUMMARY).ending();
    assertThat(missingEvidence(requestsLost("< 50"), ending))
        .contains("50 more lost operations are attributed to no fault");
    assertThat(missingEvidence(requestsLost("<= 50"), ending)).isEmpty();
  }

  @Test
  void faultsWithoutARecoveryBetweenThemAreJudgedTogether() {
    fails = during(2000, 6000);
    failsWithFirstFault = during(2000, 5000);
    runs.faults(List.of(fault("a", 2000, 1000, crash("n1")), fault("b", 5000, 500, crash("n2"))));
    Ending ending = run(Retention.SUMMARY).ending();

    assertThat(why(requestsLost("< 400"), ending))
        .contains("2s..5s", "between them: 400, expected");
    assertThat(missingEvidence(requestsLost("<= 400"), ending)).isEmpty();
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
    assertThat(why(requestsLost("< 120"), ending)).contains("between them: 150, expected");
  }

  @Test
  void aLateDipOfALongFaultJoinsNoFaultsFromWhichServiceRecovered() {
    failsWithFirstFault = during(8000, 8300);
    fails = failsWithFirstFault.or(during(4000, 4300));
    runs.faults(List.of(fault("a", 2000, 6000, crash("n1")), fault("b", 4000, 500, crash("n2"))));
    Ending ending = run(Retention.SUMMARY).ending();

    assertThat(FaultImpact.of(ending)).extracting(FaultImpact::lost).containsExactly(30L, 30L);
    assertThat(missingEvidence(requestsLost("< 40"), ending)).isEmpty();
  }

  @Test
  void aDipOfNoFaultWithinAnImpactPeriodLeavesItUndecided() {
    fails = during(7500, 9000).and(time -> time % 30 == 0);
    failsWithFirstFault = fails;

    assertThat(
            impacts(
                fault("ended", 1000, 100, new Effect.Crash(Faults.named("n3"), true)),
                fault("active", 1500, crash("n1"))))
        .extracting(FaultImpact::lost)
        .containsExactly(0L, 0L);
    assertThat(missingEvidence(requestsLost("< 10"), run(Retention.SUMMARY).ending()))
        .contains("50 more lost operations are attributed to no fault");
  }
}
