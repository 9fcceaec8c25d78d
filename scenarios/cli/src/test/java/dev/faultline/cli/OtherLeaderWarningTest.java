package dev.faultline.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.cli.Shell.Answer;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code sweep} and {@code compare} of a stored run, whose faults name nodes instead of roles. */
@Tag("system")
class OtherLeaderWarningTest {
  private static final String WARNING = "faults/other-leader";
  private static final String CRASH = "crash: { target: leader }";
  private static final int SEEDS = 8;

  @TempDir private Path folder;
  private Shell shell;

  @BeforeEach
  void open() {
    shell = Shell.in(folder).concise();
  }

  @Test
  void aSweepCountsTheRunsInWhichTheCrashMissedTheLeader() {
    String recording = record("raft", CRASH);
    int misses = seedsThatMiss(recording).size();

    assertThat(misses).isBetween(2, SEEDS - 2);
    assertThat(sweep(recording).out()).contains(WARNING, "in " + misses + " of 8 runs");
  }

  @Test
  void mergedShardsCountAsOneSweepDoes() {
    String recording = record("raft", CRASH);
    String shards = folder.resolve("shards").toString();
    for (String shard : List.of("1/2", "2/2")) {
      shell.run("sweep", recording, "--seeds", "8", "--shard", shard, "--out", shards);
    }

    Answer merged = shell.run("merge", shards, "--out", folder.resolve("merged").toString());

    assertThat(merged.out())
        .as(merged.err())
        .contains(WARNING, "in " + seedsThatMiss(recording).size() + " of 8 runs");
  }

  @Test
  void aComparisonWarnsUnderExactlyTheSeedsThatMiss() {
    String recording = record("raft", CRASH);

    assertThat(seeds().filter(seed -> compare(recording, "--seed", seed).out().contains(WARNING)))
        .containsExactlyElementsOf(seedsThatMiss(recording));
  }

  @Test
  void aComparisonWarnsIfItsSettingsLetAnotherNodeLead() {
    String recording = record("raft", CRASH);
    String seed = "seed=" + seedsThatMiss(recording).getFirst();

    assertThat(compare(recording, "--set", seed).out()).contains(WARNING);
  }

  @Test
  void aStoredFailureIsRepeatedLikeARecording() {
    String recording = record("raft", CRASH);
    String failure = failure("crash: { target: %s }".formatted(recordedLeader(recording)));
    int misses = seedsThatMiss(recording).size();

    assertThat(sweep(failure, "--vary", "faults[0].at=1s,1001ms").out())
        .contains(WARNING, "in " + 2 * misses + " of 16 runs");
  }

  @Test
  void aScenarioThatNamesANodeItselfGetsNoWarning() {
    Path scenario = shell.write("named.yaml", scenario("raft", "crash: { target: n1 }"));

    assertThat(sweep(scenario.toString()).out()).doesNotContain(WARNING);
    assertThat(compare(scenario.toString(), "--seed", "2").out()).doesNotContain(WARNING);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "partition: { isolate: leader }",
        "partition: [[n1, n2], [n3]]",
        "partition: [[n1], [n2], [n3, c1]]",
        "clog: { to: leader }",
        "clog: { from: leader }",
        "pause: { target: follower }"
      })
  void otherFaultsThatSingleOutANodeWarnToo(String effect) {
    assertThat(sweep(record("raft", effect)).out()).contains(WARNING);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "network: { loss: 10% }",
        "crash: { target: all }",
        "partition: [[n1], [n2], [n3]]",
        "partition: { links: [[n1, n2], [n2, n3], [n1, n3]] }",
        "clog: { from: [n1, n2, n3], to: [c1] }",
        "partition: [[n1, n2, n3], [c1]]"
      })
  void aFaultThatTreatsAllServersAlikeGetsNoWarning(String effect) {
    String recording = record("raft", effect);
    String beforeAnyElection = "faults[0].at=1ms,1s";

    assertThat(sweep(recording, "--vary", beforeAnyElection).out()).doesNotContain(WARNING);
  }

  @Test
  void aSystemWithoutALeaderGetsNoWarning() {
    String recording = record("three-phase-commit", "crash: { target: n2 }");

    assertThat(sweep(recording).out()).doesNotContain(WARNING);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "duration=5s",
        "faults[0].for=500ms",
        "checks=[{ availability: { atLeast: 1% } }]"
      })
  void aSettingThatKeepsTheLeaderGetsNoWarning(String setting) {
    String recording = record("raft", CRASH);

    assertThat(run("sweep", recording, "--set", setting).out()).doesNotContain(WARNING);
    assertThat(compare(recording, "--set", setting).out()).doesNotContain(WARNING);
  }

  @ParameterizedTest
  @ValueSource(strings = {"leader", "follower", "[n1, n2]"})
  void aFaultThatTheUserAimsElsewhereGetsNoWarning(String target) {
    String recording = record("raft", CRASH);

    assertThat(sweep(recording, "--set", "faults[0].crash.target=" + target).out())
        .doesNotContain(WARNING);
  }

  @Test
  void anotherKindOfFaultIsNotTheRecordedOne() {
    String recording = record("raft", CRASH);
    String pause = "faults[0].pause={ target: %s }".formatted(recordedLeader(recording));

    assertThat(sweep(recording, "--set", "faults[0].crash=null", "--set", pause).out())
        .doesNotContain(WARNING);
  }

  @Test
  void aMovedFaultIsRecognizedAfterAnotherTookItsDefaultId() {
    String leader = recordedLeader(record("raft", CRASH));
    String twoCrashes = "crash: { target: %s } }, { at: 2500ms, for: 1ms, crash: { target: all }";
    String failure = failure(twoCrashes.formatted(leader));

    assertThat(sweep(failure, "--set", "faults[1].at=1s", "--set", "faults[0].at=900ms").out())
        .contains(WARNING, "began at 900 ms");
  }

  @Test
  void reorderedTargetsAreStillTheRecordedFault() {
    String recording = record("raft", "crash: { target: [n2, n3] }");

    assertThat(sweep(recording, "--set", "faults[0].crash.target=[n3, n2]").out())
        .contains(WARNING);
  }

  @Test
  void aFaultThatBeginsBeforeAnyElectionMissesTheLeaderButNoFollower() {
    assertThat(run("sweep", record("raft", CRASH), "--set", "faults[0].at=1ms").out())
        .contains(WARNING, "no node led");
    String ofFollower = record("raft", "crash: { target: follower }");
    assertThat(run("sweep", ofFollower, "--set", "faults[0].at=1ms").out()).doesNotContain(WARNING);
  }

  @Test
  void theWarningFailsASweepOnlyIfItIsAnErrorAndAFaultMissed() {
    String recording = record("raft", CRASH);
    String strict = "diagnostics={ error: [faults] }";

    assertThat(sweep(recording).code()).isZero();
    assertThat(run("sweep", recording, "--set", strict).code()).isZero();
    assertThat(sweep(recording, "--set", strict).code()).isEqualTo(1);
  }

  @ParameterizedTest
  @ValueSource(strings = {"system.flaw=none", "checks=[linearizable]"})
  void aRunThatOnlyOutlastsARecordedViolationGetsNoWarning(String setting) {
    Path scenario =
        shell.write(
            "flawed.yaml",
            """
            duration: 20s
            system: { protocol: raft, nodes: 5, flaw: R01, config: { entriesPerAppend: 1 } }
            network: { latency: 1ms..40ms, loss: 5% }
            workload: { service: kv, clients: 4, rate: 40/s }
            faults: [{ every: 1s, from: 1s, for: 500ms, crash: { target: leader } }]
            """);
    assertThat(shell.run("run", scenario.toString(), "--out", folder.toString()).out())
        .contains("raft/commit-own-term");
    String recording = folder.resolve("flawed/seed-1").toString();

    assertThat(run("sweep", recording, "--set", setting).out()).doesNotContain(WARNING);
    assertThat(compare(recording, "--set", setting).out()).doesNotContain(WARNING);
  }

  private static String scenario(String protocol, String effect) {
    return """
    duration: 3s
    system: { protocol: %s, nodes: 3 }
    workload: { rate: 5/s }
    faults: [{ at: 1s, for: 1s, %s }]
    """
        .formatted(protocol, effect);
  }

  private String record(String protocol, String effect) {
    Path scenario = shell.write("original.yaml", scenario(protocol, effect));
    Answer answer = shell.run("run", scenario.toString(), "--out", folder.toString());
    assertThat(answer.code()).as(answer.err()).isZero();
    return folder.resolve("original/seed-1").toString();
  }

  private String failure(String effect) {
    String found = "found: { check: linearizable, version: 1.1.0, witness: [a fact] }\n";
    return shell.write("failure.yaml", scenario("raft", effect) + found).toString();
  }

  private String recordedLeader(String recording) {
    return summary(recording, "1").replaceAll("(?s).*crash (n\\d) \\(leader\\).*", "$1");
  }

  /** Asks the summary of each single run, which names the role of a fault's target. */
  private List<String> seedsThatMiss(String recording) {
    return seeds().filter(seed -> !summary(recording, seed).contains("(leader)")).toList();
  }

  private String summary(String recording, String seed) {
    return run("run", recording, "--seed", seed).out();
  }

  private static Stream<String> seeds() {
    return IntStream.rangeClosed(1, SEEDS).mapToObj(Integer::toString);
  }

  private Answer sweep(String scenario, String... options) {
    return run(List.of("sweep", scenario, "--seeds", Integer.toString(SEEDS)), options);
  }

  private Answer compare(String scenario, String... options) {
    return run(List.of("compare", scenario, "--with", "disk.damage=0%"), options);
  }

  private Answer run(String... command) {
    return run(List.of(), command);
  }

  private Answer run(List<String> command, String... options) {
    Answer answer =
        shell.run(
            Stream.of(command, List.of(options), List.of("--no-files"))
                .flatMap(List::stream)
                .toArray(String[]::new));
    assertThat(answer.out()).as(answer.err()).isNotBlank();
    return answer;
  }
}
