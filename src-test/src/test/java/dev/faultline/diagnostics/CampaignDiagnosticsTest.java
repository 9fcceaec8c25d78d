package dev.faultline.diagnostics;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.faultline.cli.InProcess;
import dev.faultline.cli.InProcess.Done;
import dev.faultline.diagnostic.CommonDiagnostics;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A campaign reports the diagnostics of the scenario as it is written, and fails on its errors. */
@Tag("system")
class CampaignDiagnosticsTest extends NoisyScenarioFixture {
  /** Seed 51 also runs the stated crash, after which this flaw happens to be harmless. */
  @Test
  void aCampaignFailsIfItsOwnSeedDoes() throws IOException {
    Done done = fuzzStuckCommit();

    assertThat(done.exit()).isOne();
    assertThat(inOneLine(done))
        .contains("1 passed", "raft/commit-follows-majority", "with seed 3, ran last and failed");
    assertThat(fuzzStuckCommit("--set=diagnostics.ignore=[fuzz/own-seed-fails]").exit()).isOne();
    assertThat(fuzzStuckCommit("--set=system.flaw=null").exit()).isZero();
  }

  private Done fuzzStuckCommit(String... options) throws IOException {
    String scenario =
        """
        seed: 3
        duration: 4s
        system: { protocol: raft, nodes: 3, flaw: R14 }
        network: { latency: 1ms..5ms }
        workload: { clients: 4, rate: 30/s }
        faults: [{ at: 2s, for: 1s, crash: { target: leader } }]
        """;
    return fuzz(scenario, "51..51", options);
  }

  private Done fuzz(String scenario, String seeds, String... options) throws IOException {
    Path file = Files.writeString(folder.resolve("campaign.yaml"), scenario);
    Stream<String> command =
        Stream.of("fuzz", file.toString(), "--seeds=" + seeds, "--no-canary", "--out=" + folder);
    return InProcess.run(Stream.concat(command, Stream.of(options)).toArray(String[]::new));
  }

  @Test
  void aCampaignBeyondTheBudgetChecksOnlyTheSafetyOfItsOwnSeed() throws IOException {
    String scenario =
        """
        duration: 3s
        system: { protocol: raft, nodes: 3 }
        workload: { clients: 2, rate: 20/s }
        faults: [{ at: 1s, for: 100ms, wipe: { target: [n1, n2] } }]
        """;

    assertThat(fuzz(scenario, "1..1", "--beyond-budget").exit()).isZero();
    assertThat(fuzz(scenario, "1..1").exit()).isOne();
  }

  @Test
  void aCampaignDoesNotCallSettingsIdleThatItsFaultsCanActivate() throws IOException {
    String scenario =
        """
        duration: 1s
        system: { protocol: raft, nodes: 3, upgrade: { heartbeat: 20ms } }
        network: { delays: [{ messages: [InstallSnapshot], by: 5ms }] }
        workload: { clients: 2, rate: 20/s }
        """;

    Done done = fuzz(scenario, "1..1");

    assertThat(done.exit()).as(done.output()).isZero();
    assertThat(done.output()).doesNotContain("no-effect");
    // The command run fails on these errors, and so the campaign does.
    assertThat(fuzz(scenario, "1..1", "--set=diagnostics.error=[settings]").exit()).isOne();
  }

  @Test
  void aCampaignJudgesTheEvidenceOfTheGatesThatItKeeps() throws IOException {
    String fuzz =
        "fuzz --seeds 2..2 --no-canary --set=fuzz.keep=[checks,system,network,workload] --set=fuzz.faults=[]";
    String id = CommonDiagnostics.WEAK_EVIDENCE.id();
    String policy = "error: [" + id + "]";

    Done done = run(fuzz, policy, "--set=checks=[{availability: {atLeast: 99.9%}}]");

    assertThat(done.exit()).isOne();
    assertThat(inOneLine(done)).contains("availability held on weak evidence", id);
    assertThat(run(fuzz, policy, "--set=checks=[{availability: {atLeast: 50%}}]").exit()).isZero();
  }

  /** Its seeds draw the system and the network, so that these are no warnings of a campaign. */
  @ParameterizedTest
  @CsvSource({
    "settings/no-effect, system.config.clockError=5%",
    "network/too-slow, network.latency=400ms"
  })
  void aCampaignJudgesErrorsAboutThePartsThatItDraws(String id, String cause) throws IOException {
    String scenario = "{ duration: 1s, system: { protocol: raft } }";

    Done done = fuzz(scenario, "2..2", "--set=" + cause, "--set=diagnostics.error=[" + id + "]");

    assertThat(done.exit()).isOne();
    assertThat(done.output()).contains(id);
    assertThat(fuzz(scenario, "2..2", "--set=" + cause).output()).doesNotContain(id);
  }

  @Test
  void aCampaignIsUndecidedIfABoundEndsItsOwnSeed() throws IOException {
    String fuzz =
        "fuzz --seeds 2..2 --no-canary --set=duration=1h --set=fuzz.duration=1s --set=bounds.events=20000";

    Done done = run(fuzz, "error: [faults/no-effect]");

    assertThat(done.exit()).isEqualTo(2);
    assertThat(inOneLine(done)).contains("as it is written", "the scenario is undecided");
    assertThat(run(fuzz, "").exit()).isEqualTo(2);
  }

  /** Seed 51 has the stated length, so it is undecided, and the scenario's own seed runs too. */
  @Test
  void aBoundDoesNotFailTheOwnSeedIfNoErrorsAreListed() throws IOException {
    String fuzz =
        "fuzz --seeds 51..52 --no-canary --set=duration=1h --set=fuzz.duration=1s --set=bounds.events=20000";

    Done done = run(fuzz, "");

    assertThat(done.output()).contains(FROM_FACTS).doesNotContain("fuzz/own-seed-fails");
    assertThat(done.exit()).as(done.output()).isEqualTo(2);
  }

  /** No seed of these campaigns runs the scenario unchanged. */
  @Test
  void aCampaignJudgesErrorsWhateverItsSeedsKeep() throws IOException {
    String[] keep = {"--set", "fuzz={keep: [system, workload, faults]}"};

    assertThat(inOneLine(run("fuzz --seeds 1 --no-canary", "", keep))).contains(FROM_FACTS);
    assertThat(run("fuzz --seeds 1 --no-canary", "error: [" + FROM_FACTS + "]", keep).exit())
        .isOne();
    String[] later = {"--set", "fuzz={keep: [workload]}", "--set", BRIEF_CRASH};
    assertThat(inOneLine(run("fuzz --seeds 2..2 --no-canary", "", later))).contains(FROM_FACTS);
    assertThat(run("fuzz --seeds 2..2 --no-canary", "error: [" + FROM_FACTS + "]", later).exit())
        .isOne();
  }

  @ParameterizedTest
  @ValueSource(strings = {FROM_FACTS, "fuzz/never-drawn"})
  void aJUnitTestThatKeepsTheWorkloadFailsOnAnError(String id) {
    assertThatThrownBy(
            () -> junit("error: [" + id + "]", true, "fuzz={keep: [workload], faults: [upgrade]}"))
        .isInstanceOf(AssertionError.class)
        .hasMessageContaining(id);
  }

  @Test
  void aCampaignDoesNotCallStoppedServersABrokenAssumption() throws IOException {
    Done done =
        run(
            "fuzz --seeds 1 --no-canary",
            "",
            "--set",
            "faults=[{at: 500ms, crash: {target: n1}}]",
            "--set",
            "fuzz.keep=[faults]");

    assertThat(done.output())
        .containsOnlyOnce(CommonDiagnostics.BEYOND_BUDGET.id())
        .doesNotContain(CommonDiagnostics.BROKEN_ASSUMPTION.id());
  }
}
