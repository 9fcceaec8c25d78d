package dev.faultline.protocols.sharded.scenarios;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.check.Verdict;
import dev.faultline.diagnostic.Diagnostic;
import dev.faultline.history.OperationClass;
import dev.faultline.simulation.RunResult;
import dev.faultline.testkit.scenario.Scenarios;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("system")
class ShardFailuresTest {
  private static final String STORE =
      """
      duration: 6s
      system: { protocol: sharded-store, nodes: 3, config: { shards: 3, table: { rows: 300 } } }
      workload: { clients: 1, rate: 60/s, keys: { count: 300 }, mix: { get: 50%, put: 50% } }
      """;

  private static RunResult run(String... overrides) {
    return Scenarios.runWithoutViolations(Scenarios.parse(STORE, overrides));
  }

  private static long timedOut(RunResult result) {
    return result.traffic().classes().of(OperationClass.TIMED_OUT);
  }

  @Test
  void aLeadersStalledDiskStallsItsShard() {
    String stall = "faults=[{ at: 1s, for: 4s, disk: { target: n1, sync: 8000x } }]";
    RunResult result = run(stall);

    assertThat(timedOut(result)).as("a third of the requests of 3 s").isBetween(40L, 90L);
  }

  @ParameterizedTest
  @CsvSource({"range, 3", "hash, 3", "consistent-hash, 5", "column-group, 3"})
  void everyShardSurvivesTheLossOfARegionWithZones(String partitioning, int replicas) {
    RunResult result =
        run(
            "duration=4s",
            "system.nodes=9",
            "workload.clients=3",
            "system.config.shards=12",
            "system.config.partitioning=" + partitioning,
            "system.config.replicas=" + replicas,
            "workload.timeout=2s",
            "network={ regions: { eu: [a, b, c], us: [d, e, f], asia: [g, h, i] }, zones: { a: [n1], b: [n2], c: [n3], d: [n4], e: [n5], f: [n6], g: [n7], h: [n8], i: [n9] } }",
            "faults=[{ at: 1s, crash: { target: eu } }]");

    assertThat(timedOut(result)).isZero();
  }

  @ParameterizedTest
  @CsvSource({
    "'n4, n2, n3', sharded-store/move-cost",
    "'n1, n2, n3', sharded-store/skipped-change"
  })
  void aMoveIsReportedAsTooCheapOrAsSkipped(String to, String id) {
    RunResult result =
        run(
            "duration=2s",
            "system.nodes=4",
            "system.config.schedule=[{ at: 500ms, move: k1, to: [" + to + "] }]");

    assertThat(result.measurements().diagnostics()).map(Diagnostic::id).containsExactly(id);
  }

  @ParameterizedTest
  @CsvSource({"310s, true", "290s, false"})
  void aServerThatRealSystemsWouldReplaceIsNamed(String duration, boolean isNamed) {
    RunResult result =
        run(
            "duration=" + duration,
            "workload.rate=1/s",
            "faults=[{ at: 1s, crash: { target: n1 } }]");

    assertThat(hasNote(result, "more than 5 minutes")).isEqualTo(isNamed);
  }

  private static RunResult restartAll(String by, String... overrides) {
    return Scenarios.runWithoutViolations(
        Scenarios.parse(
            STORE,
            Stream.concat(
                    Stream.of(
                        "duration=14s",
                        "system.config.electionTimeout=1s..2s",
                        "workload.timeout=150ms",
                        "faults=[{ at: 1s, rollingRestart: { target: servers, down: 2s, every: 4s, by: "
                            + by
                            + " } }]"),
                    Stream.of(overrides))
                .toArray(String[]::new)));
  }

  @ParameterizedTest
  @ValueSource(strings = {"network.tcp=false", "network.tcp=true", "workload.rate=1/s"})
  void aStoppedServerHandsOverItsShards(String override) {
    RunResult result = restartAll("stop", override);

    assertThat(timedOut(result)).isZero();
    assertThat(result.measurements().notes()).singleElement().asString().contains("handed over");
  }

  @Test
  void noHandOverIsNotedIfNoServerStays() {
    RunResult result =
        run("duration=3s", "faults=[{ at: 1s, for: 1s, stop: { target: servers } }]");

    assertThat(result.measurements().notes()).noneMatch(note -> note.contains("handed over"));
  }

  @Test
  void aKilledServersShardsWaitForAnElection() {
    RunResult result = restartAll("kill");

    assertThat(timedOut(result)).isGreaterThan(30);
    assertThat(result.measurements().notes()).singleElement().asString().contains("old lease");
  }

  @Test
  void serversThatStopTogetherHandOverToOneThatStays() {
    RunResult result =
        run(
            "system.nodes=5",
            "system.config.replicas=5",
            "system.config.electionTimeout=1s..2s",
            "workload.timeout=150ms",
            "faults=[{ at: 2s, stop: { target: [n1, n2] } }]");

    assertThat(timedOut(result)).isZero();
  }

  private static boolean hasNote(RunResult result, String words) {
    return result.measurements().notes().stream().anyMatch(note -> note.contains(words));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "clock: { target: n1, jump: -1s } | clock: { target: n1, jump: 100ms } | max-offset",
        "clock: { target: n1, drift: 20% } | clock: { target: n1, drift: 1% } | max-offset",
        "clock: { target: n1, jump: 1s } | clock: { target: c1, jump: 1s } | max-offset",
        "disk: { target: leader, sync: 500x } | disk: { target: n1, sync: 500x } | PD",
        "slow: { target: leader, by: 50ms } | slow: { target: n1, by: 50ms } | PD",
        "pause: { target: d1 } | pause: { target: n1 } | PD",
        "partition: { isolate: leader } | kill: { target: leader } | PD",
        "disk: { target: n1, corrupt: 1% } | disk: { target: d1, corrupt: 1% } | corruption",
        "partition: [[n1], [n2]] | partition: [[n1], [clients]] | one-way",
        "partition: { links: [[n1, n2]] } | partition: { isolate: n1 } | one-way"
      })
  void aFaultThatActsDifferentlyOnRealSystemsIsWarnedOf(
      String fault, String harmless, String subject) {
    assertThat(warnings("faults=[{ at: 1s, " + fault + " }]"))
        .singleElement()
        .asString()
        .contains(subject);
    assertThat(warnings("faults=[{ at: 1s, " + harmless + " }]")).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          system.config.work=1ms                                | workload.mix={ get: 100% }  | followers
          workload={ clients: 8, keys: { count: 1 } }           | workload.keys.count=100     | one key
          workload={ clients: 8, keys: { count: 1 } }           | workload.think=1s           | one key
          workload={ rate: 5000/s, keys: { distribution: hot } } | workload.rate=50/s          | one key
          system.config.table.valueSize=10MB                    | workload.mix={ get: 100% }  | any size
          """)
  void aLoadThatActsDifferentlyOnRealSystemsIsWarnedOf(String cause, String cure, String subject) {
    assertThat(warnings(cause)).singleElement().asString().contains(subject);
    assertThat(warnings(cause, cure)).isEmpty();
  }

  private static List<String> warnings(String... overrides) {
    return Scenarios.settingWarnings(Scenarios.parse(STORE, overrides));
  }

  @ParameterizedTest
  @CsvSource({"n1, electionTimeout", "d1, directory"})
  void aRunNamesTheDifferenceThatItDependsOn(String target, String subject) {
    assertThat(
            run("duration=3s", "faults=[{ at: 1s, crash: { target: " + target + " } }]")
                .measurements()
                .notes())
        .singleElement()
        .asString()
        .contains(subject);
  }

  @ParameterizedTest
  @CsvSource({"'n1, n2, n3', true", "'n1, n2', false", "'n1, n2, n3, n4', false"})
  void shardsThatOutliveMostServersAreNamed(String down, boolean isNamed) {
    RunResult result =
        run(
            "duration=2s",
            "system.nodes=5",
            "faults=[{ at: 1s, crash: { target: [" + down + "] } }]");

    assertThat(hasNote(result, "system ranges")).isEqualTo(isNamed);
  }

  /** The long election timeout shows that a new log does not wait for a lease to expire. */
  @ParameterizedTest
  @CsvSource({"lease, 20", "index, 40"})
  void aLeaseSavesTheRoundTripToAQuorum(String reads, long millis) {
    RunResult result =
        run(
            "network.latency=10ms",
            "system.config.electionTimeout=10s..20s",
            "system.config.reads=" + reads,
            "workload.rate=5/s",
            "workload.mix={ get: 100% }");

    assertThat(timedOut(result)).isZero();
    assertThat(result.history())
        .filteredOn(read -> read.intended() > 1_000_000_000L && read.intended() < result.duration())
        .extracting(read -> (read.completed() - read.intended()) / 1_000_000)
        .contains(millis)
        .allMatch(latency -> latency >= millis);
  }

  /** The slow clock is that of the leader, which some clients still reach after the partition. */
  @ParameterizedTest
  @CsvSource({"-5%, PASS", "-90%, VIOLATION"})
  void onlyADriftBeyondTheAssumptionMakesReadsByLeaseStale(String drift, Verdict verdict) {
    RunResult result =
        Scenarios.run(
            Scenarios.parse(
                STORE,
                "duration=2s",
                "system.config={ reads: lease, shards: 1, clientRetry: 20ms }",
                "workload={ clients: 6, rate: 300/s, keys: { count: 1 }, mix: { get: 80%, put: 20% } }",
                "checks=[sharded-store, linearizable]",
                "faults=[{ at: 300ms, clock: { target: n1, drift: "
                    + drift
                    + " } }, { at: 300ms, clock: { target: [n2, n3], drift: 5% } },"
                    + " { at: 500ms, for: 1s, partition: [[n1, c1, c2], [n2, n3, c3, c4, c5, c6]] }]"));

    assertThat(result.verdict()).isEqualTo(verdict);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "pause: { target: n1 }",
        "partition: { isolate: n1 }",
        "crash: { target: n1 }",
        "stop: { target: n1 }"
      })
  void readsByLeaseStayLinearizable(String fault) {
    Scenarios.runPassing(
        Scenarios.parse(
            STORE,
            "system.nodes=4",
            "system.config.reads=lease",
            "system.config.schedule=[{ at: 1900ms, move: k1, to: [n4, n1, n2] }, { at: 3900ms, split: k2 }]",
            "workload.clients=3",
            "workload.keys.count=3",
            "checks=[sharded-store, linearizable]",
            "faults=[{ every: 2s, for: 1s, " + fault + " }]"));
  }
}
