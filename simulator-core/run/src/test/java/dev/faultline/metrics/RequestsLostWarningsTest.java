package dev.faultline.metrics;

import static dev.faultline.fixtures.Faults.crash;
import static dev.faultline.fixtures.Faults.fault;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.check.Ending;
import dev.faultline.fault.Effect;
import dev.faultline.fault.FaultAction;
import dev.faultline.fixtures.Faults;
import dev.faultline.metrics.ImpactThreshold.RequestsLost;
import dev.faultline.simulation.Retention;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** When {@code requestsLost} warns of losses that no single fault is charged with. */
class RequestsLostWarningsTest extends ScriptedFatesFixture {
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
}
