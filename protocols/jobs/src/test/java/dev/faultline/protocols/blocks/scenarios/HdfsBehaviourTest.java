package dev.faultline.protocols.blocks.scenarios;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.diagnostic.Diagnostic;
import dev.faultline.figures.Measurements;
import dev.faultline.history.Outcome;
import dev.faultline.scenario.Scenario;
import dev.faultline.simulation.RunResult;
import dev.faultline.testkit.scenario.Scenarios;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Rules of HDFS's clients and name node, and the notes on where the model differs. */
@Tag("system")
class HdfsBehaviourTest {
  private static final String HDFS = "system.config.hdfs.";
  private static final String SCENARIO =
      """
      system:
        protocol: block-store
        nodes: { datanodes: 3 }
        config: { preloadedBlocks: 10, hdfs: { dfs.blocksize: 1m } }
      duration: 70s
      recovery: false
      history: full
      workload: { clients: 1, rate: 1/s, open: unlimited, mix: { fetch: 100% } }
      """;

  private static RunResult run(String... overrides) {
    return Scenarios.runWithoutViolations(Scenarios.parse(SCENARIO, overrides));
  }

  private static long unsuccessful(RunResult result) {
    return result.history().stream()
        .filter(operation -> !(operation.outcome() instanceof Outcome.Ok))
        .count();
  }

  private static double figure(RunResult result, String key) {
    return result.measurements().value(key).orElseThrow().amount();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          8s  | seed=1                                                     | false
          35s | seed=1                                                     | true
          8s  | system.config.hdfs.dfs.client.retry.window.base=100        | true
          8s  | system.config.hdfs.dfs.client.max.block.acquire.failures=0 | true
          35s | system.config.hdfs.dfs.client.max.block.acquire.failures=6 | false
          """)
  void aReaderRetriesForNineToTwentySevenSeconds(String outage, String setting, boolean fails) {
    RunResult result =
        run("faults=[{ at: 1s, for: " + outage + ", kill: { target: datanodes } }]", setting);
    assertThat(unsuccessful(result) > 0).isEqualTo(fails);
  }

  /** The three waits are 0 to 3 s, 3 to 9 s and 6 to 15 s. */
  @Test
  void aReaderGivesUpAfterEighteenSecondsOnAverage() {
    RunResult result = run("faults=[{ at: 0s, kill: { target: datanodes } }]");
    assertThat(
            result.history().stream()
                .filter(operation -> operation.invoked() < 40e9)
                .mapToDouble(operation -> (operation.completed() - operation.invoked()) / 1e9)
                .average()
                .orElseThrow())
        .isBetween(16.0, 20.0);
  }

  @Test
  void aReaderWaitsOnceForADeadNodeInAFile() {
    RunResult result =
        run(
            "system.config.fileSize=30MiB",
            HDFS + "dfs.client.socket-timeout=5s",
            "workload={ clients: 1, timeout: 9s }",
            "operations=[{ at: 0s, client: c1, write: { key: k, value: v } }, { at: 10s, client: c1, read: { key: k } }]",
            "faults=[{ at: 9s, crash: { target: n1 } }]");
    assertThat(unsuccessful(result)).isZero();
  }

  @Test
  void noRackTakesAllReplicasUntilTheOthersAreDeclaredDead() {
    RunResult result =
        run(
            "system.nodes.datanodes=4",
            "network.racks={ r1: [n1, n2, n3], r2: [n4] }",
            HDFS + "dfs.namenode.heartbeat.recheck-interval=1s",
            "workload={ clients: 1 }",
            "operations=[{ at: 2s, client: c1, write: { key: a, value: v } }, { at: 65s, client: c1, write: { key: b, value: v } }]",
            HDFS + "dfs.client.socket-timeout=2s",
            "faults=[{ at: 1s, crash: { target: n4 } }]");
    assertThat(unsuccessful(result)).isZero();
    assertThat(figure(result, "degradedWrites")).isEqualTo(1);
  }

  @ParameterizedTest
  @CsvSource({"3, 0.5f, true", "3, 0.7f, false", "4, 0.5f, false"})
  void writesGoToStaleNodesIfTooManyAreStale(int dataNodes, String ratio, boolean waits) {
    String writes =
        IntStream.range(0, 10)
            .mapToObj(i -> "{ at: " + (40 + 2 * i) + "s, client: c1, write: { key: k, value: v } }")
            .collect(Collectors.joining(", "));
    RunResult result =
        run(
            "system.nodes.datanodes=" + dataNodes,
            HDFS + "dfs.replication=1",
            HDFS + "dfs.namenode.avoid.write.stale.datanode=true",
            HDFS + "dfs.namenode.stale.datanode.interval=10s",
            HDFS + "dfs.namenode.write.stale.datanode.ratio=" + ratio,
            "workload={ clients: 1, timeout: 1s }",
            "operations=[" + writes + "]",
            "faults=[{ at: 1s, crash: { target: [n1, n2] } }]");
    assertThat(unsuccessful(result) > 0).isEqualTo(waits);
  }

  @Test
  void noNodeIsDeclaredDeadInSafeMode() {
    RunResult result =
        run(
            "system.nodes.namenodes=1",
            HDFS + "dfs.namenode.heartbeat.recheck-interval=1s",
            HDFS + "dfs.namenode.safemode.extension=60s",
            "faults=[{ at: 1s, for: 1s, kill: { target: m1 } }, { at: 8s, crash: { target: n1 } }]");
    assertThat(figure(result, "detectionTime") / 1e9).isBetween(50.0, 60.0);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          { at: 5s, crash: { target: leader } }                   | waits for fencing
          { at: 5s, for: 1s, kill: { target: m2 } }               | to load its image
          { at: 5s, for: 30s, crash: { target: [j1, j2] } }       | without a quorum of journal nodes
          { at: 5s, for: 1s, crash: { target: datanodes } }       | dfs.datanode.synconclose
          { at: 5s, for: 30s, crash: { target: [j1, n1, n2] } }   | ''
          """)
  void aRunNamesTheDifferencesThatItDependsOn(String fault, String note) {
    List<String> notes =
        run("workload.mix={ write: 100% }", "faults=[" + fault + "]")
            .measurements()
            .notes()
            .stream()
            .filter(each -> each.contains("HDFS"))
            .toList();
    assertThat(notes).hasSize(note.isEmpty() ? 0 : 1).allMatch(each -> each.contains(note));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          only name node  | for: 5s, kill: { target: m1 }        | system.nodes.namenodes=1 | system.nodes.namenodes=2
          3 min or more   | for: 4m, kill: { target: namenodes } | duration=5m              | faults[0].for=1m
          """)
  void aNoteNeedsItsTrigger(String note, String fault, String with, String without) {
    String faults = "faults=[{ at: 1s, " + fault + " }]";
    assertThat(run(faults, with).measurements().notes()).anyMatch(each -> each.contains(note));
    assertThat(run(faults, with, without).measurements().notes())
        .noneMatch(each -> each.contains(note));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          network.loss=2%                                           | 1
          network.latency=50ms                                      | 1
          network.latency=5ms                                       | 0
          faults=[{ at: 1s, network: { from: n1, loss: 5% } }]      | 1
          faults=[{ at: 1s, network: { from: n1, loss: 100% } }]    | 0
          """)
  void latencyAndLossThatWouldSlowATransferCauseAWarning(String override, int warnings) {
    assertThat(Scenarios.settingWarnings(Scenarios.parse(SCENARIO, override)))
        .filteredOn(warning -> warning.contains("slow TCP down"))
        .hasSize(warnings);
  }

  @ParameterizedTest
  @CsvSource({
    "seed=1, false",
    "system.config.failTogether=3, true",
    "system.config.placement=random, true"
  })
  void theRiskOfALossIsShownOnlyIfTheScenarioAsksAboutIt(String override, boolean isShown) {
    Measurements measured = run("duration=3s", override).measurements();
    assertThat(measured.value("lossProbability")).isPresent();
    assertThat(measured.withoutInapplicable().value("lossProbability").isPresent())
        .isEqualTo(isShown);
    assertThat(measured.notes()).hasSize(isShown ? 1 : 0);
  }

  @ParameterizedTest
  @CsvSource({"1s, 1", "2s, 0"})
  void aTimeoutBelowTheTimeOfABlockCausesAWarning(String timeout, int warnings) {
    assertThat(
            Scenarios.settingWarnings(
                Scenarios.parse(
                    SCENARIO, HDFS + "dfs.blocksize=128m", "workload.timeout=" + timeout)))
        .hasSize(warnings)
        .allMatch(warning -> warning.contains("raise workload.timeout"));
  }

  @ParameterizedTest
  @CsvSource({"1, DEFAULT, 1", "2, DEFAULT, 1", "2, NEVER, 0", "3, DEFAULT, 0"})
  void appendsFailWithFewerDataNodesThanReplicas(int dataNodes, String policy, int failed) {
    Scenario scenario =
        Scenarios.parse(
            SCENARIO,
            "recovery=true",
            "system.nodes.datanodes=" + dataNodes,
            "system.config.fileSize=1KiB",
            HDFS + "dfs.client.block.write.replace-datanode-on-failure.policy=" + policy,
            "workload={ clients: 1 }",
            "operations=[{ at: 1s, client: c1, write: { key: k, value: v } }, { at: 5s, client: c1, append: { key: k, value: w } }]");
    assertThat(unsuccessful(Scenarios.runWithoutViolations(scenario))).isEqualTo(failed);
    assertThat(Scenarios.settingWarnings(scenario))
        .filteredOn(warning -> warning.contains("exceeds the number of data nodes"))
        .hasSize(dataNodes < 3 ? 1 : 0);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          datanodes | 1s  | 50s | until leaveSafeModeAfter (50 s), with 0 of 10 blocks reported
          datanodes | 1s  | 1h  | m1 was still in safe mode
          n1        | 1s  | 50s | ''
          n1        | 60s | 50s | ''
          """)
  void aRunSaysIfSafeModeDidNotEndByItself(String down, String at, String limit, String note) {
    RunResult result =
        run(
            "system.nodes.namenodes=1",
            "system.config.leaveSafeModeAfter=" + limit,
            "faults=[{ at: "
                + at
                + ", for: 1s, kill: { target: m1 } }, { at: 1s, kill: { target: "
                + down
                + " } }]");
    assertThat(result.measurements().notes())
        .filteredOn(each -> each.contains("safe mode") && !each.contains("only name node"))
        .hasSize(note.isEmpty() ? 0 : 1)
        .allMatch(each -> each.contains(note));
  }

  @Test
  void aSafeModeWithoutLossesIsNotNamed() {
    RunResult result =
        run(
            "system.nodes.namenodes=1",
            "workload={ clients: 1 }",
            "operations=[{ at: 0s, client: c1, write: { key: k, value: v } }]",
            "faults=[{ at: 10s, for: 1s, kill: { target: m1 } }, { at: 10s, kill: { target: datanodes } }]");
    assertThat(result.measurements().diagnostics())
        .extracting(Diagnostic::id)
        .contains("block-store/name-node-restart")
        .doesNotContain("block-store/safe-mode");
  }

  @ParameterizedTest
  @CsvSource({"128m, true", "1m, false"})
  void aScannerAboveTheLimitOfHdfsIsNamed(String blockSize, boolean isNamed) {
    RunResult result =
        run(
            HDFS + "dfs.blocksize=" + blockSize,
            HDFS + "dfs.datanode.scan.period.hours=30s",
            "faults=[{ at: 1s, disk: { target: n1, corrupt: 100% } }]");
    assertThat(
            result.measurements().notes().stream().anyMatch(note -> note.contains("block scanner")))
        .isEqualTo(isNamed);
  }

  @Test
  void aNameNodeDeclaresNoNodeDeadAfterItsOwnPause() {
    RunResult result =
        run(
            "system.nodes.namenodes=1",
            HDFS + "dfs.namenode.heartbeat.recheck-interval=1s",
            "faults=[{ at: 5s, for: 40s, pause: { target: m1 } }]");
    assertThat(figure(result, "underReplicatedBlocks") > 0).isFalse();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          target: n1, full: true           | ''
          target: m1, full: true           | enters safe mode
          target: journalnodes, full: true | ''
          target: n1, sync: 10x            | ''
          """)
  void diskFaultsThatHdfsHandlesDifferentlyCauseAWarning(String fault, String warning) {
    assertThat(
            Scenarios.settingWarnings(
                Scenarios.parse(SCENARIO, "faults=[{ at: 1s, disk: { " + fault + " } }]")))
        .filteredOn(each -> each.contains("HDFS"))
        .hasSize(warning.isEmpty() ? 0 : 1)
        .allMatch(each -> each.contains(warning));
  }

  @ParameterizedTest
  @CsvSource({"wipe, m1, 1", "crash, m1, 0", "wipe, n1, 0"})
  void theWipeOfANameNodeCausesAWarning(String fault, String target, int warnings) {
    assertThat(
            Scenarios.settingWarnings(
                Scenarios.parse(
                    SCENARIO, "faults=[{ at: 1s, " + fault + ": { target: " + target + " } }]")))
        .filteredOn(warning -> warning.contains("fsimage"))
        .hasSize(warnings);
  }

  @ParameterizedTest
  @CsvSource({"30s, 1200s, false", "68s, 1200s, true", "68s, 61s, false"})
  void anAppendThatEndsALeaseIsNamedAsADifference(String at, String hardLimit, boolean isNamed) {
    RunResult result =
        run(
            "system.config.appendSize=100MB",
            HDFS + "dfs.blocksize=128m",
            HDFS + "dfs.namenode.lease-hard-limit-sec=" + hardLimit,
            "workload={ clients: 2 }",
            "operations=[{ at: 1s, client: c1, write: { key: k, value: u } }, { at: 3s, client: c1, append: { key: k, value: v } }, { at: "
                + at
                + ", client: c2, append: { key: k, value: w } }]",
            "faults=[{ at: 3.2s, kill: { target: c1 } }]");
    assertThat(result.measurements().notes())
        .filteredOn(note -> note.contains("expired lease"))
        .hasSize(isNamed ? 1 : 0);
  }
}
