package dev.faultline.matrix;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.faultline.cli.InProcess;
import dev.faultline.cli.InProcess.Done;
import dev.faultline.junit.Simulations;
import dev.faultline.scenario.Protocols;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A test that did not happen is undecided, in every protocol and every command. A correct system
 * still does not fail by chance.
 */
@Tag("system")
class UntestedRunLawTest {
  private static final int UNDECIDED = 2;
  private static final String NOT_HAPPENED = "did not happen";
  private static final String SECOND_ELECTION =
      "{ on: { fact: BecameLeader, nth: 2 }, for: 1s, crash: { target: leader } }";

  /** Which server leads depends on the seed: n1 does in some of the first five, but not in all. */
  private static final String ELECTION_OF_N1 =
      "{ on: { fact: BecameLeader, node: n1 }, for: 200ms, crash: { target: n1 } }";

  @TempDir private Path folder;

  static Stream<MatrixSystem> systems() {
    return MatrixSystem.all(Protocols.installed()).stream();
  }

  @ParameterizedTest
  @MethodSource("systems")
  void aTriggerThatNeverFiresIsUndecidedEverywhere(MatrixSystem system) throws IOException {
    String fault = "{ on: { disk: after-sync, nth: 1000000 }, for: 1s, crash: { target: all } }";
    // A job takes longer than the matrix runs.
    String yaml = system.yaml("").replace("duration: 45s", "duration: 5m");

    assertUndecidedEverywhere(write(yaml.replace("faults: []", "faults: [" + fault + "]")));
  }

  private void assertUndecidedEverywhere(String file) throws IOException {
    Path xml = folder.resolve("junit.xml");
    List<Done> commands =
        List.of(
            InProcess.runConcise("run", file, "--no-files", "--junit-xml", xml.toString()),
            InProcess.runConcise("compare", file, "--with", "network.latency=2ms", "--no-files"),
            InProcess.runConcise("sweep", file, "--seeds", "1", "--no-files"));

    assertThat(commands).allSatisfy(done -> assertUndecided(done, NOT_HAPPENED));
    assertThat(Files.readString(xml)).contains("<error", NOT_HAPPENED);
    assertThat(junitFailure(file, 1).orElseThrow()).contains("undecided", NOT_HAPPENED);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          protocol: raft | { each: { fact: Truncated }, for: 1s, crash: { target: n1 } } | its trigger never fired; change its trigger
          protocol: raft | { at: 1s, drop: { message: InstallSnapshot } } | no matching message was sent; change what it selects
          protocol: raft | { at: 1s, for: 1s, clog: { message: InstallSnapshot } } | no matching message arrived
          protocol: raft, nodes: 1 | { at: 1s, for: 1s, crash: { target: follower } } | no node matched the target; change its target
          protocol: raft, nodes: 1 | { at: 0s, partitionNemesis: { interval: 1s } } | a partition needs at least two servers
          protocol: raft, spares: 1 | { at: 1s, transfer: { target: n4 } } | it was refused
          protocol: raft, spares: 1 | { at: 1s, for: 1ms, add: { target: n4 } } | it was given up; raise its 'for'
          protocol: logical-clocks | { at: 1s, for: 1s, crash: { target: leader } } | never had a leader; name a server
          protocol: logical-clocks | { random: 5/s, for: 100ms, crash: { target: leader } } | never had a leader; name a server
          protocol: link | { at: 1s, for: 1s, slow: { target: all, factor: 10x } } | no processing time for 'factor' to multiply
          protocol: raft, upgrade: { heartbeat: 30ms } | { at: 1s, for: 200ms, stop: { target: n1 } } | no fault upgrades a server; add a fault 'upgrade'
          """)
  void theReasonSaysWhatToChange(String system, String fault, String reason) throws IOException {
    assertUndecided(run(scenario(system, fault)), reason);
  }

  @Test
  void eachOfSeveralFaultsHasItsReason() throws IOException {
    Done done = run(raft(SECOND_ELECTION + ", { at: 1s, drop: { message: InstallSnapshot } }"));

    assertUndecided(done, "none of the 2 faults happened. 'crash leader': BecameLeader came once");
    assertUndecided(done, "no matching message was sent; change");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{ random: 1/h, for: 1s, crash: { target: leader } }",
        "{ each: { fact: BecameLeader, chance: 0.01% }, for: 1s, crash: { target: leader } }",
        "{ at: 1s, drop: { from: { random: 1 }, message: InstallSnapshot } }",
        "{ at: 1s, clock: { target: all, jump: 1h } }",
        SECOND_ELECTION + ", { at: 1s, for: 200ms, crash: { target: follower } }"
      })
  void chanceOrAFaultThatBeganKeepsThePass(String faults) throws IOException {
    String file = raft(faults);
    Done done = run(file);

    assertThat(done.output()).contains("never acted");
    assertThat(done.exit()).as(done.output()).isZero();
    assertThat(junitFailure(file, 2)).isEmpty();
  }

  @Test
  void oneSeedWithTheFaultDecidesATestOfMany() throws IOException {
    String file = raft(ELECTION_OF_N1);

    assertThat(Stream.of("1", "2", "3", "4", "5").map(seed -> run(file, "--seed", seed).exit()))
        .containsOnly(0, UNDECIDED);
    assertThat(InProcess.runConcise("sweep", file, "--seeds", "5", "--no-files").exit()).isZero();
    assertThat(junitFailure(file, 5)).isEmpty();
    assertThat(run(file, "--test-count", "5").exit()).isZero();
    assertUndecided(run(raft(SECOND_ELECTION), "--test-count", "2"), NOT_HAPPENED);
  }

  @Test
  void aGeneratedSeedIsExempt() throws IOException {
    String file = raft("{ at: 1s, drop: { message: InstallSnapshot } }");
    Done done = run(file, "--swarm", "--seed", "2", "--set", "fuzz.keep=[faults, system]");

    assertThat(done.output()).contains("never acted");
    assertThat(done.exit()).as(done.output()).isZero();
  }

  @Test
  void aRecordingReplaysToTheSameVerdict() throws IOException {
    InProcess.runConcise("run", raft(SECOND_ELECTION), "--out", folder.toString());

    assertUndecided(
        InProcess.runConcise("replay", folder.resolve("law/seed-1").toString()), NOT_HAPPENED);
  }

  @Test
  void aStoredFailureStaysGreenAfterItsFix() throws IOException {
    String file = raft("{ at: 1s, drop: { message: InstallSnapshot } }");
    String found = "found={ check: linearizable, version: 1.1.0, witness: [stale read] }";

    assertThat(run(file).exit()).isEqualTo(UNDECIDED);
    assertThat(run(file, "--set", found).exit()).isZero();
  }

  @Test
  void aScenarioCanExpectIt() throws IOException {
    String file = write(Files.readString(Path.of(raft(SECOND_ELECTION))) + "expect: undecided\n");

    assertThat(run(file).exit()).isZero();
    assertThat(InProcess.runConcise("sweep", file, "--seeds", "2", "--no-files").exit()).isZero();
    assertThat(junitFailure(file, 2)).isEmpty();
  }

  private static void assertUndecided(Done done, String reason) {
    assertThat(done.output().replaceAll("\\s+", " ")).contains("UNDECIDED", reason);
    assertThat(done.exit()).as(done.output()).isEqualTo(UNDECIDED);
  }

  private static Optional<String> junitFailure(String file, int seeds) {
    for (DynamicTest test : Simulations.of(Path.of(file)).seeds(seeds).tests().toList()) {
      Throwable thrown = catchThrowable(test.getExecutable()::execute);
      if (thrown != null) {
        return Optional.of(thrown.toString());
      }
    }
    return Optional.empty();
  }

  private static Done run(String file, String... options) {
    return InProcess.runConcise(
        Stream.concat(Stream.of("run", file, "--no-files"), Stream.of(options))
            .toArray(String[]::new));
  }

  private String raft(String faults) throws IOException {
    return scenario("protocol: raft", faults);
  }

  private String scenario(String system, String faults) throws IOException {
    return write(
        """
        duration: 3s
        system: { %s }
        workload: { clients: 2, rate: 20/s }
        faults: [%s]
        """
            .formatted(system, faults));
  }

  private String write(String yaml) throws IOException {
    return Files.writeString(folder.resolve("law.yaml"), yaml).toString();
  }
}
