package dev.faultline.protocols.leaderless.scenarios;

import static dev.faultline.protocols.leaderless.scenarios.StoreRun.CONFIG;
import static dev.faultline.protocols.leaderless.scenarios.StoreRun.run;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What clients of three replicas see after each fault, with and without the setting that helps. */
class QuorumOutcomesTest {
  private static final String QUORUM = "readConsistency: QUORUM, writeConsistency: QUORUM";

  /** Runs listed operations on three servers for a minute, and returns the answers. */
  private static String script(String config, String faults, String operations) {
    return String.join(
        " ",
        run(
                "gc-grace",
                "duration=1m",
                "system.config={" + config + "}",
                "workload={clients: 2, timeout: 8s}",
                "faults=[" + faults + "]",
                "operations=[" + operations + "]")
            .answers());
  }

  @Test
  void quorumsServeFreshReadsWithOneReplicaDown() {
    run(
        "replicas-down",
        "duration=40s",
        "faults=[{at: 1s, for: 25s, kill: {target: n1}}, {at: 31s, kill: {target: n2}}]",
        CONFIG + "hinted_handoff_enabled=false",
        "checks=[quorum-store, {availability: {atLeast: 100%}}, {staleness: {share: '<= 0%'}}]");
  }

  @ParameterizedTest
  @CsvSource({"QUORUM, ok ok unavailable unavailable", "ONE, ok ok old ok"})
  void withTwoReplicasDownQuorumIsRefusedAndOneMayBeStale(String level, String answers) {
    String faults =
        "{at: 2s, for: 3s, partition: [[n3], [n1, n2, c1]]}, {at: 4500ms, kill: {target: [n1, n2]}}";
    String operations =
        """
        {at: 1s, client: c1, put: {key: k, value: old, consistency: ALL}},
        {at: 3s, client: c1, put: {key: k, value: new, consistency: QUORUM}},
        {at: 50s, client: c1, get: {key: k}},
        {at: 55s, client: c1, put: {key: k, value: last}}\
        """;
    assertThat(
            script(
                "readConsistency: " + level + ", writeConsistency: " + level, faults, operations))
        .isEqualTo(answers);
  }

  /** The write reaches only n1; one read then uses n1 and n2, and the next n2 and n3. */
  @ParameterizedTest
  @CsvSource({"NONE, ok timeout new old", "BLOCKING, ok timeout new new"})
  void onlyBlockingReadRepairKeepsAFailedWriteVisible(String repair, String answers) {
    String faults =
        """
        {at: 2s, for: 4s, partition: [[n1, c1], [n2, n3]]},
        {at: 7s, for: 6s, kill: {target: n3}},
        {at: 14s, kill: {target: n1}}\
        """;
    String operations =
        """
        {at: 1s, client: c1, put: {key: k, value: old, consistency: ALL}},
        {at: 3s, client: c1, put: {key: k, value: new}},
        {at: 8s, client: c2, get: {key: k}},
        {at: 50s, client: c2, get: {key: k}}\
        """;
    assertThat(
            script(
                QUORUM + ", hinted_handoff_enabled: false, read_repair: " + repair,
                faults,
                operations))
        .isEqualTo(answers);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        QUORUM + " | earlier",
        "mode: dynamo, conflicts: last-write-wins | earlier",
        QUORUM + ", timestamps: coordinator | later",
        "mode: dynamo | later"
      })
  void aClientsFastClockErasesALaterWriteIfItGivesTheTimestamp(String config, String value) {
    String operations =
        """
        {at: 2s, client: c1, put: {key: k, value: earlier}},
        {at: 3s, client: c2, put: {key: k, value: later}},
        {at: 50s, client: c2, get: {key: k}}\
        """;
    assertThat(script(config, "{at: 1s, clock: {target: c1, jump: 5s}}", operations))
        .isEqualTo("ok ok " + value);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {"readConsistency: ALL, writeConsistency: ALL | b", "mode: dynamo | ab"})
  void concurrentUpdatesSurviveOnlyWithVectorClocks(String config, String value) {
    String operations =
        """
        {at: 1000ms, client: c1, append: {key: k, value: a}},
        {at: 1001ms, client: c2, append: {key: k, value: b}},
        {at: 2s, client: c1, get: {key: k}}\
        """;
    assertThat(script(config, "", operations)).isEqualTo("ok ok " + value);
  }

  /** The write comes late in the outage of n3, which alone serves the read. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "max_hint_window: 30s | new",
        "max_hint_window: 10s | absent",
        "max_hint_window: 10s, repairInterval: 10s | new"
      })
  void beyondTheHintWindowAReplicaIsStaleUntilRepaired(String config, String value) {
    String faults = "{at: 2s, for: 23s, stop: {target: n3}}, {at: 50s, kill: {target: [n1, n2]}}";
    String operations =
        "{at: 20s, client: c1, put: {key: k, value: new}}, {at: 55s, client: c1, get: {key: k}}";
    assertThat(script(config, faults, operations)).isEqualTo("ok " + value);
  }

  @ParameterizedTest
  @CsvSource({"15m, v1, 1", "8m, absent, 0"})
  void deletedDataReturnsOnlyAfterAnOutageBeyondGcGrace(
      String outage, String value, double undone) {
    StoreRun run = run("gc-grace", "faults[0].for=" + outage);
    assertThat(run.answers()).containsExactly("ok", "ok", "absent", value);
    assertThat(run.figure("resurrectedDeletes")).isEqualTo(undone);
  }

  @ParameterizedTest
  @CsvSource({"periodic, absent", "batch, new"})
  void onlyABatchCommitLogSurvivesAPowerLossOfAllReplicas(String sync, String value) {
    // A crash keeps a random prefix of the unsynced writes, so the last of many is the one to read.
    String operations =
        "{at: 1s, client: c1, put: {key: other, value: v}},".repeat(50)
            + "{at: 1500ms, client: c1, put: {key: k, value: new}}, {at: 9s, client: c1, get: {key: k}}";
    assertThat(
            script(
                QUORUM + ", commitlog_sync: " + sync,
                "{at: 1510ms, for: 1s, crash: {target: all}}",
                operations))
        .endsWith("ok " + value);
  }
}
