package dev.faultline.ledger;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.check.CheckResult;
import dev.faultline.check.Verdict;
import dev.faultline.execution.Execution;
import dev.faultline.execution.Progress;
import dev.faultline.figures.MetricValue;
import dev.faultline.history.Operation;
import dev.faultline.history.Outcome;
import dev.faultline.scenario.file.ScenarioLoader;
import dev.faultline.service.KvOperation;
import dev.faultline.service.KvResult;
import dev.faultline.simulation.RunResult;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The writes that a replicated log loses, compared with those that its clients saw succeed. */
@Tag("system")
class LogLostWritesTest {
  private static final Path LIBRARY =
      Path.of(System.getProperty("faultline.root", ".")).resolve("scenarios/library");

  /** Operations start every 100 ms and faults start in between, so none is open at a fault. */
  private static final List<String> SPARSE =
      List.of(
          "system.nodes=3",
          "duration=9s",
          "network={ latency: 1ms }",
          "workload.rate=10/s",
          "workload.arrivals=constant",
          "workload.timeout=1s",
          "history=full");

  private static final String N3_BEHIND = "{ at: 1.55s, for: 3s, crash: { target: n3 } }";

  @ParameterizedTest
  @CsvSource({"raft, 0", "raft, 4", "multi-paxos, 0", "multi-paxos, 4"})
  void countsEveryWriteIfAllDisksAreWiped(String protocol, int snapshotEvery) {
    RunResult result =
        sparse(
            protocol,
            "system.config.snapshotEvery=" + snapshotEvery,
            "faults=[{ at: 3.55s, for: 1s, wipe: { target: all } }]");

    assertLost(result, writes(result, 0, 9));
  }

  @ParameterizedTest
  @CsvSource({"raft, 0", "raft, 4", "multi-paxos, 0", "multi-paxos, 4"})
  void countsOnlyTheWritesThatTheSurvivorLacks(String protocol, int snapshotEvery) {
    RunResult result =
        sparse(
            protocol,
            "system.config.snapshotEvery=" + snapshotEvery,
            "faults=[" + N3_BEHIND + ", { at: 3.55s, for: 1s, wipe: { target: [n1, n2] } }]");

    assertLost(result, writes(result, 1.55, 9));
  }

  /** A wiped server votes for one that is behind, while the only one with the writes is down. */
  @ParameterizedTest
  @CsvSource({"raft, R37", "multi-paxos, P08"})
  void countsOverwrittenWritesAlthoughACopyIsLeft(String protocol, String flaw) {
    RunResult result =
        sparse(
            protocol,
            "system.flaw=" + flaw,
            "faults=["
                + N3_BEHIND
                + ", { at: 3.55s, for: 1s, wipe: { target: n1 } },"
                + " { at: 3.55s, crash: { target: n2 } }]");

    assertLost(result, writes(result, 1.55, 3.55));
  }

  /** Every append to the one key must show in the last read. */
  @ParameterizedTest(name = "{0} seed {1}")
  @CsvSource({
    "r35-answer-before-sync, 1",
    "r36-commit-before-sync, 3",
    "r37-lost-disk, 1",
    "r37-lost-disk, 2"
  })
  void countsTheAppendsThatAFlawRemovesFromTheLastRead(String flaw, int seed) {
    RunResult result =
        runFile(
            "raft/flaw-" + flaw,
            Stream.of(
                "seed=" + seed,
                "duration=20s",
                "expect=pass",
                "history=full",
                "recovery=false",
                "workload.keys={ count: 1 }",
                "workload.mix={ append: 60%, get: 40% }"));
    List<Operation> succeeded = result.history().stream().filter(Operation::succeeded).toList();
    Operation read =
        succeeded.stream()
            .filter(each -> each.operation() instanceof KvOperation.Get)
            .max(Comparator.comparingLong(Operation::invoked))
            .orElseThrow();
    // Each appended value, such as c2-17, begins with a letter and ends with a number.
    List<String> values = List.of(read.outcome().toString().split("(?=c\\d)|]"));
    long missing =
        succeeded.stream()
            .filter(each -> each.completed() < read.invoked())
            .filter(each ->
                each.operation() instanceof KvOperation.Append(String key, String value)
                    && !values.contains(value))
            .count();

    assertThat(missing).isPositive();
    assertThat(lost(result).knownAmount()).hasValue((double) missing);
  }

  @ParameterizedTest
  @ValueSource(strings = {"raft", "multi-paxos"})
  void isALowerBoundIfTheSurvivorIsDownAtTheEnd(String protocol) {
    RunResult result =
        sparse(
            protocol,
            "faults=[{ at: 1.55s, crash: { target: n3 } },"
                + " { at: 3.55s, for: 1s, wipe: { target: [n1, n2] } }]");

    assertThat(lost(result).caveat()).hasValueSatisfying(why -> assertThat(why).contains("n3"));
    assertThat(lost(result).knownAmount()).hasValue((double) writes(result, 1.55, 9));
    assertThat(gate(result).verdict()).isEqualTo(Verdict.VIOLATION);
  }

  @ParameterizedTest
  @ValueSource(strings = {"raft", "multi-paxos"})
  void isUndecidedUntilCrashedServersHaveRestarted(String protocol) {
    String crash = "faults=[{ at: 3.55s, crash: { target: all } }]";

    assertThat(gate(sparse(protocol, crash)).verdict()).isEqualTo(Verdict.UNDECIDED);
    assertThat(gate(sparse(protocol, crash, "recovery=true")).verdict()).isEqualTo(Verdict.PASS);
  }

  @ParameterizedTest
  @ValueSource(strings = {"raft", "multi-paxos"})
  void corruptedDisksDoNotPass(String protocol) {
    RunResult result =
        sparse(
            protocol,
            "faults=[{ at: 3.55s, disk: { target: all, corrupt: 50% } },"
                + " { at: 3.56s, for: 1s, crash: { target: all } }]");

    assertThat(gate(result).verdict()).isNotEqualTo(Verdict.PASS);
  }

  @ParameterizedTest
  @CsvSource({
    "counter, raft, increment",
    "counter, multi-paxos, increment",
    "coordination, raft, create",
    "coordination, multi-paxos, create"
  })
  void countsTheWritesOfAnEmbeddedLog(String protocol, String log, String kind) {
    RunResult result =
        sparse(
            protocol,
            "system.config.log=" + log,
            "workload.mix={ " + kind + ": 100% }",
            "faults=[{ at: 3.55s, for: 1s, wipe: { target: servers } }]");

    assertLost(result, writes(result, 0, 9));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "raft",
        "multi-paxos",
        "counter",
        "coordination",
        "lock",
        "controller",
        "discovery"
      })
  void passesWithinTheFaultBudgetAndLeavesTheRunUnchanged(String protocol) {
    List<String> settings =
        List.of(
            "duration=4s",
            "system.config.snapshotEvery=20",
            "faults=[{ at: 1s, for: 500ms, crash: { target: leader } },"
                + " { at: 3s, wipe: { target: n1 } }]");
    RunResult gated = run(protocol, settings.stream());
    RunResult plain =
        run(
            protocol,
            Stream.concat(settings.stream(), Stream.of("checks=[{ requestsLost: '>= 0' }]")));

    assertThat(gate(gated).verdict()).as(gate(gated).toString()).isEqualTo(Verdict.PASS);
    assertThat(gated.fingerprint()).isEqualTo(plain.fingerprint());
    assertThat(plain.measurements().values()).isEmpty();
  }

  @Test
  void isUndecidedIfTheResourceOfALockMayHaveLostWrites() {
    RunResult result =
        run(
            "lock",
            Stream.of("duration=3s", "faults=[{ at: 2s, for: 1ms, wipe: { target: r1 } }]"));

    assertThat(gate(result).verdict()).isEqualTo(Verdict.UNDECIDED);
    assertThat(gate(result).why().orElseThrow()).contains("r1");
  }

  private static void assertLost(RunResult result, long expected) {
    assertThat(expected).isPositive();
    assertThat(lost(result)).isEqualTo(lost(result).metric().exactly(expected));
    assertThat(gate(result).verdict()).isEqualTo(Verdict.VIOLATION);
  }

  /** Counts the successful writes that ended between these seconds. */
  private static long writes(RunResult result, double from, double to) {
    return result.history().stream()
        .filter(Operation::succeeded)
        .filter(each -> each.completed() >= from * 1e9 && each.completed() < to * 1e9)
        .filter(each -> !(each.operation() instanceof KvOperation.Get))
        .filter(each -> !each.outcome().equals(new Outcome.Ok<>(new KvResult.Swapped(false))))
        .count();
  }

  private static RunResult sparse(String protocol, String... settings) {
    return run(
        protocol,
        Stream.of(SPARSE, List.of("recovery=false"), List.of(settings)).flatMap(List::stream));
  }

  private static RunResult run(String protocol, Stream<String> settings) {
    return runFile(protocol + "/calm", settings);
  }

  private static RunResult runFile(String name, Stream<String> settings) {
    List<String> all =
        Stream.concat(Stream.of("checks=[{ writesLost: '<= 0' }]"), settings).toList();
    var scenario = new ScenarioLoader(Run.PROTOCOLS).load(LIBRARY.resolve(name + ".yaml"), all);
    return new Execution(scenario, Run.PROTOCOLS, true).run(Progress.NONE).result();
  }

  private static MetricValue lost(RunResult result) {
    return result.measurements().value("lostWrites").orElseThrow();
  }

  private static CheckResult gate(RunResult result) {
    return result.checks().stream()
        .filter(check -> check.name().equals("writesLost"))
        .findFirst()
        .orElseThrow();
  }
}
