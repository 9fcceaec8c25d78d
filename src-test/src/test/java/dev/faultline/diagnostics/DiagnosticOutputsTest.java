package dev.faultline.diagnostics;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.faultline.cli.InProcess;
import dev.faultline.cli.InProcess.Done;
import dev.faultline.diagnostic.CommonDiagnostics;
import dev.faultline.diagnostic.DiagnosticType;
import dev.faultline.junit.Simulations;
import dev.faultline.simulation.Protocol;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.logging.Handler;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import java.util.logging.StreamHandler;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Diagnostics of each kind and from each source reach every output, and obey the scenario. */
@Tag("system")
class DiagnosticOutputsTest {
  /** Those of the protocol, and one of the loader. */
  private static final List<String> IDS =
      Stream.concat(
              NoisyProtocol.TYPES.stream(), Stream.of(CommonDiagnostics.SETTING_NOT_SIMULATED))
          .map(DiagnosticType::id)
          .toList();

  private static final String BEFORE_RUN = "noisy/difference";
  private static final String FROM_FACTS = "noisy/weak-evidence";

  private static final String BRIEF_CRASH = "faults=[{at: 500ms, for: 1ms, crash: {target: n1}}]";

  @TempDir private Path folder;

  private Path scenario(String policy) throws IOException {
    Path services = Files.createDirectories(folder.resolve("classes/META-INF/services"));
    Files.writeString(services.resolve(Protocol.class.getName()), NoisyProtocol.class.getName());
    return Files.writeString(
        folder.resolve("case.yaml"),
        """
        duration: 1s
        system: { protocol: noisy, nodes: 1, config: { compression: lz4 } }
        workload: { clients: 1, rate: 20/s, mix: { read: 100% } }
        checks: [linearizable]
        recovery: false
        """
            + (policy.isEmpty() ? "" : "diagnostics: { " + policy + " }"));
  }

  /** Runs a command on the scenario; {@code replay} first records it. */
  private Done run(String command, String policy, String... options) throws IOException {
    List<String> words = new ArrayList<>(List.of(command.split(" ")));
    String scenario = scenario(policy).toString();
    if (command.equals("replay")) {
      run("run", policy);
      words.add(folder.resolve("case/seed-1").toString());
    } else {
      words.add(1, scenario);
      words.addAll(command.equals("validate") ? List.of() : List.of("--out", folder.toString()));
    }
    words.addAll(List.of("--classpath", folder.resolve("classes").toString()));
    words.addAll(List.of(options));
    return InProcess.run(words.toArray(String[]::new));
  }

  static Stream<String> commands() {
    return Stream.of(
        "run",
        "replay",
        "compare --with network.latency=2ms",
        "sweep --vary network.latency=1ms,2ms --seeds 2",
        "fuzz --seeds 1 --no-canary");
  }

  private static String inOneLine(Done done) {
    return done.output().replaceAll("\\s+", " ");
  }

  @ParameterizedTest
  @MethodSource("commands")
  void theTerminalHasEachIdAndTheOmissions(String command) throws IOException {
    Done done = run(command, "");

    assertThat(done.exit()).as(done.output()).isZero();
    assertThat(inOneLine(done))
        .contains(IDS.stream().map(id -> "[" + id + "]").toList())
        .contains("were served; serve fewer [noisy/explanation]", "not modelled writes");
  }

  @ParameterizedTest
  @MethodSource("commands")
  void jsonHasThemAllEvenIfIgnored(String command) throws IOException {
    String output = run(command, "ignore: [" + FROM_FACTS + "]", "--json").output();
    JsonNode json =
        JsonMapper.shared()
            .readTree(output.substring(output.indexOf("{\n"), output.lastIndexOf("\n}") + 2));
    Map<String, String> severities = new HashMap<>();
    json.findValue("diagnostics")
        .forEach(
            each -> severities.put(each.get("id").asString(), each.get("severity").asString()));

    assertThat(severities)
        .containsOnlyKeys(IDS)
        .containsEntry(FROM_FACTS, "ignored")
        .containsEntry(BEFORE_RUN, "warning")
        .containsEntry("noisy/explanation", "note");
    assertThat(json.findValue("scope").at("/notModelled/0").asString()).isEqualTo("writes");
  }

  @ParameterizedTest
  @MethodSource("commands")
  void anIgnoredGroupIsNotShownButAnIdTakesPrecedence(String command) throws IOException {
    for (String id : List.of(BEFORE_RUN, FROM_FACTS)) {
      Done done = run(command, "ignore: [noisy], error: [" + id + "]");

      assertThat(done.exit()).as(done.output()).isOne();
      assertThat(IDS)
          .filteredOn(each -> inOneLine(done).contains("[" + each + "]"))
          .containsExactly(id, CommonDiagnostics.SETTING_NOT_SIMULATED.id());
    }
  }

  @Test
  void thePageHasThoseThatAreNotIgnored() throws IOException {
    run("run", "ignore: [" + FROM_FACTS + "]");
    String page = Files.readString(folder.resolve("case/seed-1/report.html"));
    int start = page.indexOf("id=\"data\">") + "id=\"data\">".length();
    JsonNode run =
        JsonMapper.shared()
            .readTree(page.substring(start, page.indexOf("</script>", start)))
            .at("/runs/0");

    assertThat(run.get("diagnostics").findValuesAsString("id"))
        .containsExactlyInAnyOrderElementsOf(
            IDS.stream().filter(id -> !id.equals(FROM_FACTS)).toList());
    assertThat(run.at("/scope/system").asString()).isEqualTo("Noisy 2");
  }

  @Test
  void theListHasTheScopeAndTheIds() {
    assertThat(inOneLine(InProcess.run("list", "protocols", "mqtt")))
        .contains("modelled: MQTT 3.1.1", "not modelled: MQTT 5", "diagnostic mqtt/first-hop");
  }

  @Test
  void aFailedSweepOpensWithItsError() throws IOException {
    Done done = run("sweep", "error: [" + FROM_FACTS + "]");

    assertThat(done.output()).containsPattern("FAILED .* with the error " + FROM_FACTS);
    assertThat(folder.resolve("case/sweep/sweep.md"))
        .content()
        .contains("**Failed** with the error");
  }

  @Test
  void aPauseOfACrashedNodeSaysWhyItNeverActed() throws IOException {
    String faults =
        "faults=[{at: 100ms, for: 300ms, crash: {target: n1}}, {at: 200ms, for: 100ms, pause: {target: n1}}]";

    assertThat(inOneLine(run("run", "", "--set", faults)))
        .contains("pause n1: the target was down");
  }

  /** Seed 51 also runs the stated crash, after which this flaw happens to be harmless. */
  @Test
  void aCampaignFailsIfItsOwnSeedDoes() throws IOException {
    Done done = fuzzStuckCommit();

    assertThat(done.exit()).isOne();
    assertThat(inOneLine(done))
        .contains(
            "1 passed",
            "error as it is written, with seed 3",
            "violates raft/commit-follows-majority",
            "[fuzz/own-seed-fails]");
    assertThat(fuzzStuckCommit("--set=diagnostics.ignore=[fuzz]").exit()).isOne();
    assertThat(fuzzStuckCommit("--set=diagnostics.ignore=[fuzz/own-seed-fails]").exit()).isZero();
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
        diagnostics: { error: [settings, network] }
        """;

    Done done = fuzz(scenario, "1..1");

    assertThat(done.exit()).as(done.output()).isZero();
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
  void aCampaignDoesNotPassIfABoundKeepsItFromJudgingErrors() throws IOException {
    String fuzz =
        "fuzz --seeds 2..2 --no-canary --set=duration=1h --set=fuzz.duration=1s --set=bounds.events=20000";

    Done done = run(fuzz, "error: [faults/no-effect]");

    assertThat(done.exit()).isOne();
    assertThat(inOneLine(done)).contains("ends early", "[fuzz/own-seed-fails]");
    assertThat(run(fuzz, "").exit()).isZero();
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

  @Test
  void validateFailsOnAnErrorThatIsKnownBeforeTheRun() throws IOException {
    assertThat(run("validate", "error: [" + FROM_FACTS + "]").exit()).isZero();
    assertThat(run("validate", "error: [" + BEFORE_RUN + "]").exit()).isOne();
  }

  @Test
  void aMisspelledIdIsRefused() throws IOException {
    Done done = run("run", "error: [noisy/diference]");

    assertThat(done.exit()).isEqualTo(64);
    assertThat(done.output())
        .hasLineCount(1)
        .contains("case.yaml:6:", "did you mean 'noisy/difference'?");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "run",
        "compare --with network.latency=2ms",
        "sweep --vary network.latency=1ms,2ms --seeds 2",
        "fuzz --seeds 1 --no-canary"
      })
  void noOutputHasASecret(String command) throws IOException {
    String secret = "hunter2xyz";
    Done done = run(command, "", "--json", "--set", "system.config.password=" + secret);

    assertThat(done.output()).contains(FROM_FACTS, BEFORE_RUN).doesNotContain(secret);
  }

  @ParameterizedTest
  @ValueSource(strings = {NoisyProtocol.THROWING, NoisyProtocol.THROWING_BEFORE_RUN})
  void codeThatThrowsIsAnErrorIfItMayHideOne(String password) throws IOException {
    String[] throwing = {"--set", "system.config.password=" + password};
    Done done = run("run", "error: [" + FROM_FACTS + "]", throwing);

    assertThat(done.exit()).isOne();
    assertThat(inOneLine(done)).contains("diagnose() threw", "[figures/failed-collector]");
    assertThat(run("run", "", throwing).exit()).isZero();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"run", "sweep --vary network.latency=1ms,2ms", "fuzz --seeds 1 --no-canary"})
  void theFaultBudgetOfAnUnharmedRunIsReportedOnlyAsAnError(String command) throws IOException {
    String[] brief = {"--set", BRIEF_CRASH};
    String id = CommonDiagnostics.BEYOND_BUDGET.id();

    Done done = run(command, "", brief);

    assertThat(done.exit()).isZero();
    assertThat(done.output()).doesNotContain(id);
    assertThat(run(command, "error: [" + id + "]", brief).exit()).isOne();
  }

  @Test
  void aSweepNamesThePointThatExceededTheBudgetAndLostOperations() throws IOException {
    Done done =
        run(
            "sweep --vary faults[0].for=1ms,450ms --set workload.timeout=250ms",
            "",
            "--set",
            BRIEF_CRASH);

    assertThat(inOneLine(done))
        .containsOnlyOnce(CommonDiagnostics.BEYOND_BUDGET.id())
        .contains("=450ms: the faults can stop 1 of 1");
  }

  @Test
  void aSweepOfTheLoadWithoutAGateCanBeAnError() throws IOException {
    String sweep = "sweep --vary workload.rate=10/s,20/s";
    String policy = "error: [sweep/no-gate]";

    Done done = run(sweep, policy, "--json");

    assertThat(done.exit()).isOne();
    assertThat(inOneLine(done)).containsPattern("\"notes\": \\[ ?\"no check limits");
    assertThat(run(sweep, policy, "--set", "checks=[{availability: {atLeast: 1%}}]").exit())
        .isZero();
  }

  /** No seed of these campaigns runs the scenario unchanged. */
  @Test
  void aCampaignJudgesErrorsWhateverItsSeedsKeep() throws IOException {
    String[] keep = {"--set", "fuzz={keep: [system, workload, faults]}"};

    assertThat(inOneLine(run("fuzz --seeds 1 --no-canary", "", keep))).contains(FROM_FACTS);
    assertThat(run("fuzz --seeds 1 --no-canary", "error: [" + FROM_FACTS + "]", keep).exit())
        .isOne();
    String[] later = {"--set", "fuzz={keep: [workload]}", "--set", BRIEF_CRASH};
    assertThat(inOneLine(run("fuzz --seeds 2..2 --no-canary", "", later)))
        .doesNotContain(FROM_FACTS);
    assertThat(
            inOneLine(run("fuzz --seeds 2..2 --no-canary", "error: [" + FROM_FACTS + "]", later)))
        .contains(FROM_FACTS);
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

  @ParameterizedTest
  @ValueSource(strings = {"run", "fuzz --seeds 1 --no-canary"})
  void aFaultThatNeverActsCanBeAnError(String command) throws IOException {
    String id = CommonDiagnostics.FAULT_NO_EFFECT.id();
    String idle = "faults=[{random: 1/h, for: 1ms, crash: {target: n1}}]";

    Done done = run(command, "error: [" + id + "]", "--set", idle);

    assertThat(done.exit()).as(done.output()).isOne();
    assertThat(run(command, "error: [" + id + "]", "--set", idle, "--json").output())
        .contains("\"asExpected\": false", id);
  }

  @Test
  void aReplayNamesTheFaultThatNeverActed() throws IOException {
    run("run", "", "--set", "faults=[{random: 1/h, for: 1ms, crash: {target: n1}}]");

    Done done =
        InProcess.run(
            "replay",
            folder.resolve("case/seed-1").toString(),
            "--classpath",
            folder.resolve("classes").toString());

    assertThat(inOneLine(done)).contains("[" + CommonDiagnostics.FAULT_NO_EFFECT.id() + "]");
  }

  @ParameterizedTest
  @ValueSource(strings = {"run", "replay", "compare --with network.latency=2ms"})
  void warningsAboutTheScenarioStandBesideJson(String command) throws IOException {
    assertThat(run(command, "", "--json").output().lines())
        .anyMatch(line -> line.startsWith("faultline: ") && line.endsWith("[" + BEFORE_RUN + "]"));
  }

  @Test
  void aSweepAnnouncesEveryIdHoweverManyPointsShareAnother() throws IOException {
    Done done = run("sweep --vary system.config.password=a1,a2,a3,a4,a5,a6 --seeds 1", "");

    assertThat(inOneLine(done)).contains(IDS.stream().map(id -> "[" + id + "]").toList());
  }

  @Test
  void theIdOfAnotherProtocolIsAccepted() throws IOException {
    assertThat(run("validate", "ignore: [kafka/producer-clock]").exit()).isZero();
  }

  @Test
  void aSweepRefusesToVaryTheSection() throws IOException {
    assertThat(run("sweep --vary diagnostics.error=[load],[faults]", "ignore: [noisy]").output())
        .hasLineCount(1)
        .contains("the same for all points");
  }

  @Test
  void anotherValueEndsTheWarningAboutItsDefault() throws IOException {
    assertThat(inOneLine(run("run", "", "--set", "system.config.retry=200ms")))
        .doesNotContain(BEFORE_RUN)
        .contains(FROM_FACTS);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aJUnitTestLogsThemAndFailsOnAnError(boolean isDrawn) throws Throwable {
    List<String> logged = new CopyOnWriteArrayList<>();
    Logger logger = Logger.getLogger("dev.faultline");
    Handler handler =
        new StreamHandler() {
          @Override
          public void publish(LogRecord entry) {
            logged.add(entry.getMessage());
          }
        };
    logger.addHandler(handler);
    try {
      junit("", isDrawn, BRIEF_CRASH);
    } finally {
      logger.removeHandler(handler);
    }

    assertThat(String.join("\n", logged)).contains(IDS).doesNotContain("noisy tolerates");
    assertThatThrownBy(() -> junit("error: [" + FROM_FACTS + "]", isDrawn))
        .isInstanceOf(AssertionError.class)
        .hasMessageContaining(FROM_FACTS);
  }

  private void junit(String policy, boolean isDrawn, String... overrides) throws Throwable {
    Simulations simulations =
        Simulations.of(new NoisyProtocol(), scenario(policy))
            .with(overrides)
            .swarm(isDrawn)
            .seeds(1);
    for (DynamicTest test : simulations.tests().toList()) {
      test.getExecutable().execute();
    }
  }
}
