package dev.faultline.protocols.leaderless.scenarios;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.faultline.figures.Measurements;
import dev.faultline.figures.MetricValue;
import dev.faultline.protocols.leaderless.QuorumDiagnostics;
import dev.faultline.testkit.scenario.Scenarios;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("system")
class StoreSummaryTest {
  private static Measurements calm(String... overrides) {
    return StoreRun.run("calm", Scenarios.prepend("duration=2s", overrides))
        .result()
        .measurements();
  }

  @Test
  void figuresOfUnusedFeaturesAreLeftOutButCanStillBeGates() {
    Measurements cassandra = calm("workload.mix={get: 50%, put: 50%}");
    assertThat(cassandra.value("siblingReads")).isPresent();
    assertThat(cassandra.withoutInapplicable().values())
        .map(value -> value.metric().key())
        .contains("lostWrites")
        .doesNotContain("siblingReads", "lostUpdates", "moveTime", "repairBytes");
    assertThat(calm("system.config={mode: dynamo}").withoutInapplicable().values())
        .map(value -> value.metric().key())
        .contains("siblingReads", "lostUpdates", "repairBytes");
  }

  @Test
  void aCalmRunHasNoNotes() {
    assertThat(calm("workload.mix={get: 50%, put: 50%}").notes()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "faults=[{at: 1s, clock: {target: c1, jump: -1h}}] | highest timestamp",
        "faults=[{at: 1900ms, crash: {target: all}}] | a crash loses"
      })
  void aNoteNamesTheWeaknessThatARunHas(String override, String subject) {
    assertThat(calm(override).notes()).anyMatch(note -> note.contains(subject));
  }

  @ParameterizedTest
  @CsvSource({"ALL, true", "QUORUM, false"})
  void theTimeToRestartIsNamedIfItProlongsAnOutage(String level, boolean isNamed) {
    StoreRun run =
        StoreRun.run(
            "calm",
            "duration=3s",
            "system.config.readConsistency=" + level,
            "faults=[{at: 1s, for: 1s, stop: {target: n2}}]");

    assertThat(run.reports(QuorumDiagnostics.RESTART_TIME)).isEqualTo(isNamed);
  }

  @ParameterizedTest
  @CsvSource({"10, ONE, true", "100000, ONE, false", "10, QUORUM, false"})
  void hintsThatMergeAreNamed(int keys, String reads, boolean isNamed) {
    StoreRun run =
        StoreRun.run(
            "calm",
            "duration=15s",
            "workload.rate=50/s",
            "workload.keys.count=" + keys,
            "system.config.readConsistency=" + reads,
            "faults=[{at: 1s, for: 2s, stop: {target: n2}}]");

    assertThat(run.reports(QuorumDiagnostics.HINT_DELIVERY)).isEqualTo(isNamed);
  }

  @ParameterizedTest
  @CsvSource({"NONE, true", "10ms, false"})
  void readsThatWaitForADeadReplicaNameTheSnitch(String policy, boolean isNamed) {
    StoreRun run =
        StoreRun.run(
            "calm",
            "duration=3s",
            "system.config.speculative_retry=" + policy,
            "system.config.read_request_timeout=500ms",
            "faults=[{at: 1s, kill: {target: n2}}]");

    assertThat(run.notes().stream().anyMatch(note -> note.contains("keep asking")))
        .isEqualTo(isNamed);
  }

  @ParameterizedTest
  @CsvSource({"1ms, true", "0s, false"})
  void hintsThatWouldCompeteWithRequestsAreNamed(String work, boolean isNamed) {
    StoreRun run =
        StoreRun.run(
            "calm",
            "duration=15s",
            "workload.rate=20/s",
            "workload.work=" + work,
            "faults=[{at: 1s, for: 2s, stop: {target: n2}}]");

    assertThat(run.notes().stream().anyMatch(note -> note.contains("hints take no worker")))
        .isEqualTo(isNamed);
  }

  @Test
  void aMoveThatEndsInTheRecoveryPhaseHasALowerBound() {
    assertThat(calm("faults=[{at: 1997ms, add: {target: n6}}]").value("moveTime").orElseThrow())
        .matches(MetricValue::isLowerBound)
        .satisfies(bound -> assertThat(bound.knownAmount().orElseThrow()).isBetween(0.0, 3e6));
  }

  @Test
  void aViolationNamesTheWriteThatWonByItsTimestamp() {
    assertThat(
            StoreRun.simulate(
                    "flaw-a11-timestamps-over-vector-clocks",
                    List.of("checks=[quorum-store/reads-see-writes]"))
                .violations()
                .getFirst()
                .message())
        .containsPattern(
            "missed 'put new'.* returned 'put old', whose timestamp [0-9]+us is 4.9s higher");
  }

  @Test
  void aReplicationMapFromCqlIsReadIfItsNumbersAreNotQuoted() {
    String set = "system.config.replication=";
    assertThat(
            StoreRun.load(
                "calm", List.of(set + "{'class': 'SimpleStrategy', 'replication_factor': 2}")))
        .isEqualTo(
            StoreRun.load(
                "calm",
                List.of(
                    "system.config.class=SimpleStrategy", "system.config.replication_factor=2")));
    assertThatThrownBy(() -> calm(set + "{'dc1': '3', 'class': 'NetworkTopologyStrategy'}"))
        .hasMessageContainingAll("replication.dc1", "leave the quotes out");
  }
}
