package dev.faultline.metrics;

import static dev.faultline.metrics.Behaviour.failing;
import static dev.faultline.metrics.Behaviour.suspecting;
import static dev.faultline.metrics.Gates.took;
import static dev.faultline.metrics.Histories.millis;
import static dev.faultline.metrics.ScriptedRun.run;
import static dev.faultline.metrics.ScriptedRun.span;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.fault.FaultSpan;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** To which of several faults a suspicion belongs. */
class SuspicionAttributionTest {
  private static TimeSinceFault unnoticedFor(long time) {
    return new TimeSinceFault(TimeSinceFault.Kind.UNNOTICED, millis(time));
  }

  @Test
  void aFaultThatLeavesItsNodesRunningIsDetectedWithTheFirstSuspicionOfItsPeriod() {
    FaultSpan fault = span("a", "network", 2000, 4000, "n1", "n2");

    assertThat(run().fault(fault, suspecting(2300, "n2"), suspecting(2500, "n1")).impact().detect())
        .isEqualTo(took(300));
    assertThat(run().fault(fault, suspecting(1999, "n2"), suspecting(4001, "n1")).impact().detect())
        .isEqualTo(unnoticedFor(2000));
  }

  @Test
  void commandsNeedNoDetection() {
    assertThat(run().fault("rollout", 2000, 4000, suspecting(2300, "n1")).impact().detect())
        .isEqualTo(TimeSinceFault.UNTOLD);
    assertThat(run().fault("transfer", 2000, 4000).impact().detect())
        .isEqualTo(TimeSinceFault.UNTOLD);
  }

  @ParameterizedTest
  @CsvSource({"4000, false", "4001, true"})
  void aHarmlessFaultGetsNoSuspicionOfANodeThatAnotherHasHalted(long time, boolean isOwn) {
    ScriptedRun run =
        run(suspecting(time, "n1"))
            .fault("pause", 1000, 4000)
            .fault("pause", 1500, 1600)
            .fault("slow", 2000, 6000);

    assertThat(run.impacts().getLast().detect())
        .isEqualTo(isOwn ? took(time - 2000) : unnoticedFor(4000));
  }

  @ParameterizedTest
  @CsvSource({"10, 3000, false", "10, 4500, true", "100, 3000, true"})
  void aHarmlessFaultGetsNoSuspicionDuringTheOutageOfAnother(
      long lossEvery, long time, boolean isOwn) {
    ScriptedRun run =
        run(suspecting(time, "n1"))
            .fault("network", 1000, 8000, failing(1000, 4000).every(lossEvery))
            .fault("slow", 2000, 6000);

    assertThat(run.impacts().getLast().detect().measured().isPresent()).isEqualTo(isOwn);
  }

  @ParameterizedTest
  @CsvSource({
    "slow, n1, 2000, 3000, false",
    "slow, n1, 2000, 3001, true",
    "slow, n2, 6000, 7000, true",
    "slow, n2, 6001, 7000, false",
    "crash, n2, 6001, 7000, true"
  })
  void aHarmlessFaultGetsNoSuspicionThatALaterOneExplains(
      String kind, String laterNode, long laterStart, long time, boolean isOwn) {
    ScriptedRun run =
        run(suspecting(time, "n1"))
            .fault(kind, 1000, 9000)
            .fault(span("b", "disk", laterStart, laterStart + 1000, laterNode));

    assertThat(run.impact().detect()).isEqualTo(isOwn ? took(time - 1000) : unnoticedFor(8000));
  }

  @ParameterizedTest
  @CsvSource({"2000, 2000", "3500, 4500", "3000, 8000", "3000, 8001"})
  void onceALaterFaultHasBegunTheRunWithoutItCounts(long withLater, long alone) {
    ScriptedRun run =
        run(suspecting(1000, "n1"))
            .crash(2000, 8000, failing(2000, 5000), suspecting(alone, "n1"))
            .fault(span("b", "crash", 3000, 4000, "n2"), suspecting(withLater, "n1"));

    assertThat(run.impact().detect())
        .isEqualTo(alone <= 8000 ? took(alone - 2000) : unnoticedFor(6000));
  }
}
