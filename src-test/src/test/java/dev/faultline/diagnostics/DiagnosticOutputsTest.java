package dev.faultline.diagnostics;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.faultline.cli.InProcess;
import dev.faultline.cli.InProcess.Done;
import dev.faultline.diagnostic.CommonDiagnostics;
import dev.faultline.diagnostic.DiagnosticType;
import java.io.IOException;
import java.nio.file.Files;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.logging.Handler;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import java.util.logging.StreamHandler;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Diagnostics of each kind and from each source reach every output, and obey the scenario. */
@Tag("system")
class DiagnosticOutputsTest extends NoisyScenarioFixture {
  /** Those of the protocol, and two of the loader. */
  private static final List<String> IDS =
      Stream.concat(
              NoisyProtocol.TYPES.stream(),
              Stream.of(CommonDiagnostics.SETTING_NOT_SIMULATED, CommonDiagnostics.CHECK_SKIPPED))
          .map(DiagnosticType::id)
          .toList();

  static Stream<String> commands() {
    return Stream.of(
        "run",
        "replay",
        "compare --with network.latency=2ms",
        "sweep --vary network.latency=1ms,2ms --seeds 2",
        "fuzz --seeds 1 --no-canary");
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
          .containsExactly(
              id,
              CommonDiagnostics.SETTING_NOT_SIMULATED.id(),
              CommonDiagnostics.CHECK_SKIPPED.id());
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
}
