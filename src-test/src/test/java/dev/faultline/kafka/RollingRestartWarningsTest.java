package dev.faultline.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.diagnostic.Diagnostic;
import dev.faultline.execution.ScenarioDiagnostics;
import dev.faultline.testkit.scenario.Scenarios;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A rolling restart gets the same warnings whether or not it waits for the in-sync replicas. */
class RollingRestartWarningsTest {
  private static final String CLUSTER =
      """
      duration: 20s
      system:
        protocol: kafka
        nodes: { brokers: 3, controllers: 3 }
        config: { broker: { default.replication.factor: 3, min.insync.replicas: 2 } }
      workload: { clients: 1, rate: 20/s, keys: { count: 1000 } }
      """;
  private static final String GATED = ", waitFor: isr";

  @ParameterizedTest
  @ValueSource(strings = {"", GATED})
  void aBatchOfAllBrokersExceedsTheBudget(String gate) {
    assertThat(warnings(roll("at: 8s", "batch: 3, by: crash" + gate)))
        .containsExactly(
            "the faults can stop 3 of 3 brokers during the rolling restart that begins at 8 s; kafka tolerates 1");
    assertThat(warnings(roll("at: 8s", "batch: 1, by: crash" + gate))).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"", GATED})
  void tooLittleTimeHasAWarning(String gate) {
    assertThat(warnings(roll("at: 15s", "grace: 5s" + gate)))
        .containsExactly(
            "'grace' (5s) is longer than 'down': a node that has not exited is killed after 2s at the latest",
            "the rolling restart at 15 s is cut short: its last restart would end at 23 s, but 'duration' is 20 s");
  }

  @Test
  void aRestartThatWaitsCanOverlapAnyLaterFault() {
    String crash = ", { at: 15s, for: 1s, crash: { target: b1 } }";
    assertThat(warnings(roll("at: 4s", "by: kill") + crash)).isEmpty();
    assertThat(warnings(roll("at: 4s", "by: kill" + GATED) + crash))
        .containsExactly("the faults can stop 2 of 3 brokers at 15 s; kafka tolerates 1");
    assertThat(warnings(roll("at: 4s, for: 8s", "by: kill" + GATED) + crash)).isEmpty();
  }

  @Test
  void aTriggeredRestartIsDescribedByItsTrigger() {
    assertThat(warnings(roll("each: { disk: after-sync }, from: 5s, for: 9s", "batch: 2")))
        .contains(
            "the faults can stop 2 of 3 brokers after any sync from 5 s on; kafka tolerates 1");
  }

  private static String roll(String timing, String keys) {
    return "{ %s, rollingRestart: { target: brokers, down: 2s, every: 3s, %s } }"
        .formatted(timing, keys);
  }

  private static List<String> warnings(String faults) {
    return ScenarioDiagnostics.of(
            Scenarios.parse(CLUSTER, "faults=[" + faults + "]"), Scenarios.PROTOCOLS)
        .stream()
        .map(Diagnostic::sentence)
        .toList();
  }
}
