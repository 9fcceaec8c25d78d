package dev.faultline.protocols.kafka.scenarios;

import static dev.faultline.protocols.kafka.scenarios.LibraryRun.BROKER;
import static dev.faultline.protocols.kafka.scenarios.LibraryRun.cluster;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.diagnostic.Diagnostic;
import dev.faultline.testkit.scenario.Scenarios;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a summary says about keys, clocks and brokers beside the figures. */
class ClusterDiagnosticsTest {
  private static String diagnostics(String... overrides) {
    return new LibraryRun(Scenarios.run(cluster(Scenarios.prepend("recovery=false", overrides))))
        .diagnostics();
  }

  private static List<String> idsBeforeRun(String... overrides) {
    return Scenarios.settingDiagnostics(cluster(overrides)).stream().map(Diagnostic::id).toList();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          slow-disk            | faults=[{at: 6s, for: 1s, disk: {target: b1, sync: 200x}}]       | faults[0].disk.target=k1
          copy-time            | faults=[{at: 6s, for: 1s, wipe: {target: b1}}]                   | faults=[{at: 6s, for: 1s, kill: {target: b1}}]
          copy-time            | system.spares=1; faults=[{at: 6s, add: {target: b4}}]            | faults=[]
          key-order            | faults=[{at: 6s, addPartitions: {topic: events, to: 6}}]         | faults=[]
          broker-throughput    | system.config.recordBytes=1000000; workload.rate=50/s            | workload.rate=10/s
          shared-flush         | system.config.broker.process.roles=broker,controller; faults=[{at: 6s, for: 1s, crash: {target: b1}}] | faults=[{at: 6s, for: 1s, kill: {target: b1}}]
          registration-timeout | duration=90s; workload.rate=1/s; faults=[{at: 6s, for: 65s, kill: {target: controllers}}, {at: 7s, for: 1s, kill: {target: b1}}] | faults[0].for=30s
          fenced-producer      | duration=25s; system.config.producer={transactional.id: tx, transaction.timeout.ms: 2s}; faults=[{at: 6s, for: 17s, pause: {target: c1}}] | faults[0].for=1s
          """)
  void aDifferenceNeedsItsTrigger(String name, String with, String without) {
    String id = "[kafka/" + name + "]";
    String overrides = "duration=10s; " + with;
    assertThat(diagnostics(overrides.split("; "))).contains(id);
    assertThat(diagnostics((overrides + "; " + without).split("; "))).doesNotContain(id);
  }

  @Test
  void theJsonHasTheDifferencesFromBeforeAndAfterTheRun() {
    LibraryRun run =
        LibraryRun.runCluster(
            "duration=9s",
            "faults=[{at: 6s, clock: {target: c1, jump: 1m}}, {at: 6s, for: 1s, wipe: {target: b1}}]");
    assertThat(run.json().get("unlikeKafka"))
        .asString()
        .contains("producer's clock", "had to copy");
    assertThat(run.diagnostics()).doesNotContain("producer's clock");
  }

  @ParameterizedTest
  @CsvSource({
    "16, uniform, true, true",
    "16, uniform, false, false",
    "1000, uniform, true, false",
    "1, uniform, true, false",
    "16, zipf, true, false"
  })
  void fewKeysForManyPartitionsAreNamed(
      int count, String distribution, boolean hasFault, boolean isNamed) {
    String diagnostics =
        diagnostics(
            "duration=6s",
            BROKER + "num.partitions=12",
            hasFault ? "faults=[{at: 4s, for: 1s, stop: {target: b1}}]" : "faults=[]",
            "workload.keys={count: " + count + ", distribution: " + distribution + "}");
    assertThat(diagnostics.contains("workload.keys.count")).isEqualTo(isNamed);
  }

  @ParameterizedTest
  @CsvSource({
    "c1, 1m, kafka/producer-clock",
    "clients, -1s, kafka/producer-clock",
    "c1, 500ms,",
    "r1, -1m, kafka/consumer-clock",
    "r1, -5s,",
    "r1, 1m,",
    "r1, 10m, kafka/consumer-clock",
    "k1, 5s, kafka/controller-clock",
    "k1, 1s,",
    "b1, 1m,",
    "leader, 1m,"
  })
  void aJumpOfAClockThatTimesKafkasRequestsIsNamed(
      String target, String jump, @Nullable String named) {
    List<String> ids =
        idsBeforeRun(
            "duration=7s",
            "system.nodes.consumers=1",
            "faults=[{at: 6s, clock: {target: " + target + ", jump: " + jump + "}}]");
    assertThat(ids).isEqualTo(named == null ? List.of() : List.of(named));
  }

  @ParameterizedTest
  @CsvSource({"b1, true", "k1, false"})
  void damageToALogIsNamed(String target, boolean isNamed) {
    List<String> ids =
        idsBeforeRun("faults=[{at: 6s, disk: {target: " + target + ", corrupt: 10%}}]");
    assertThat(ids.contains("kafka/damaged-records")).isEqualTo(isNamed);
  }

  /** Both survivors get the new image at the same instant, with 60 leaderships each. */
  @Test
  void leadershipsAreCountedForEachBroker() {
    String replicas = String.join(", ", Collections.nCopies(60, "[b1, b2], [b1, b3]"));
    assertThat(
            diagnostics(
                "duration=7s",
                "workload.rate=2/s",
                "system.config.topics.t.replica.assignment=[" + replicas + "]",
                "faults=[{at: 6s, for: 1s, stop: {target: b1}}]"))
        .doesNotContain("leaderChange");
  }

  @ParameterizedTest
  @CsvSource({"200, null, true", "30, null, false", "200, 200ms, false"})
  void aChangeOfManyLeadersIsNamed(int partitions, String leaderChange, boolean isNamed) {
    String diagnostics =
        diagnostics(
            "duration=7s",
            "workload.rate=2/s",
            "system.nodes.brokers=2",
            BROKER + "default.replication.factor=2",
            BROKER + "num.partitions=" + partitions,
            "system.config.leaderChange=" + leaderChange,
            "faults=[{at: 6s, for: 1s, stop: {target: b1}}]");
    assertThat(diagnostics.contains("raise leaderChange")).isEqualTo(isNamed);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "b1 | | false",
        "[b1, b2] | | true",
        "b1 | {at: 9s, for: 1s, kill: {target: b2}} | true"
      })
  void theTimeToRecoverLogsIsNamedIfAPartitionCanWaitForIt(
      String target, @Nullable String later, boolean isNamed) {
    String diagnostics =
        diagnostics(
            "duration=10s",
            "faults=[{at: 6s, for: 2s, kill: {target: "
                + target
                + "}}"
                + (later == null ? "" : ", " + later)
                + "]");
    assertThat(diagnostics.contains("recovered their logs")).isEqualTo(isNamed);
  }

  @ParameterizedTest
  @CsvSource({"3, 2, false", "1, 1, false", "3, 1, true"})
  void onlyAnUnusualTransactionLogIsSaidToHaveNoEffect(int replicas, int minIsr, boolean warns) {
    String log = LibraryRun.BROKER + "transaction.state.log.";
    assertThat(
            Scenarios.settingWarnings(
                    LibraryRun.cluster(
                        log + "replication.factor=" + replicas, log + "min.isr=" + minIsr))
                .stream()
                .anyMatch(warning -> warning.contains("transaction.state.log.min.isr")))
        .isEqualTo(warns);
  }

  @ParameterizedTest
  @CsvSource({"1ms, true", "30s, false"})
  void theTimeToRecoverLogsIsNamedIfAControlledShutdownFails(String grace, boolean isNamed) {
    String diagnostics =
        diagnostics(
            "duration=14s", "faults=[{at: 6s, for: 6s, stop: {target: b1, grace: " + grace + "}}]");
    assertThat(diagnostics.contains("b1 did not complete a controlled shutdown"))
        .isEqualTo(isNamed);
  }

  @Test
  void theTimeToRecoverLargeLogsIsNamed() {
    assertThat(
            diagnostics(
                "duration=10s",
                "system.config.recordBytes=500000",
                "faults=[{at: 6s, for: 2s, kill: {target: b1}}]"))
        .contains("recovered their logs");
  }
}
