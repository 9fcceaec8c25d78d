package dev.faultline.fault;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import dev.faultline.scenario.Scenario;
import dev.faultline.simulation.RunResult;
import dev.faultline.testkit.scenario.Scenarios;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A disk fault that states the time of a sync. */
class SlowSyncsTest {
  /** One write at 2 s to a single server, which answers after one sync. */
  private static Scenario write(String faults, String... overrides) {
    return Scenarios.parse(
        """
        duration: 20s
        system: { protocol: raft, nodes: 1 }
        network: { latency: 0s }
        workload: { service: kv, clients: 1, timeout: 15s }
        operations: [{ at: 2s, client: c1, put: { key: k, value: v } }]
        faults: [%s]
        """
            .formatted(faults),
        overrides);
  }

  private static String fault(String duration, String sync) {
    return "{ at: 1s, for: %s, disk: { target: leader, sync: %s } }".formatted(duration, sync);
  }

  private static double millis(RunResult result) {
    return result.traffic().latencies().mean() / 1e6;
  }

  @ParameterizedTest
  @CsvSource({"0s, 2s, 7s, 7000", "4ms, 2s, 7s, 7000", "4ms, 2s, 1ms, 4", "4ms, 500ms, 7s, 4"})
  void aSyncThatBeginsDuringTheFaultTakesAtLeastItsTime(
      String usual, String duration, String sync, double expected) {
    RunResult result =
        StoredFaults.runAndReplay(write(fault(duration, sync), "disk.sync=" + usual));

    assertThat(millis(result)).isCloseTo(expected, within(expected / 100));
  }

  @Test
  void theLongestOfSeveralTimesApplies() {
    RunResult result =
        Scenarios.run(
            write(
                String.join(", ", fault("500ms", "9s"), fault("2s", "3s"), fault("2s", "1s")),
                "disk.sync=0s"));

    assertThat(millis(result)).isCloseTo(3000, within(30.0));
    assertThat(result.computeIdleFaults()).hasSize(1);
  }

  @ParameterizedTest
  @CsvSource({"20, or a time such as 7s", "0s, sync", "-1s, sync"})
  void refusesOtherValues(String sync, String message) {
    assertThatThrownBy(() -> write(fault("2s", sync))).hasMessageContaining(message);
  }

  @Test
  @Tag("system")
  void aFailureShrinksToOneFault() {
    Scenario minimal =
        StoredFaults.shrunk(
            write(
                fault("2s", "7s") + ", { at: 15s, for: 1s, clock: { target: n1, drift: 1% } }",
                "checks=[{ latency: { max: '< 5s' } }]"));

    assertThat(minimal.faults()).hasSize(1);
    assertThat(Scenarios.run(minimal).violations()).isNotEmpty();
  }
}
