package dev.faultline.cli;

import static dev.faultline.testkit.ProbeProtocol.Behaviour.FORGETTING;
import static dev.faultline.testkit.ProbeProtocol.Behaviour.HOARDING;
import static dev.faultline.testkit.ProbeProtocol.Behaviour.IDENTIFYING;
import static dev.faultline.testkit.ProbeProtocol.Behaviour.LOOPING;
import static dev.faultline.testkit.ProbeProtocol.Behaviour.SOUND;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.cli.Shell.Answer;
import dev.faultline.output.support.InterruptHandler;
import dev.faultline.testkit.ProbeProtocol.Behaviour;
import java.io.IOException;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The command {@code run} with a folder or several scenarios. */
class RunFolderCommandTest {
  private static final String UNDECIDED = "bounds: { events: 10 }";

  @TempDir private Path folder;
  private Shell shell;
  private Path tests;

  @BeforeEach
  void enterFolder() {
    shell = Shell.in(folder).concise();
    tests = folder.resolve("tests");
  }

  private Path add(String name, Behaviour behaviour, String... more) {
    return shell.write("tests/" + name, Shell.read(shell.scenario(behaviour, more)));
  }

  private Answer run(String... options) {
    return shell.probe("run", tests, options);
  }

  private List<String> lines(Answer answer) {
    return answer
        .out()
        .replace(tests + "/", "")
        .lines()
        .map(line -> line.replaceAll(" +", " "))
        .toList();
  }

  /** Returns the mark and the file of each scenario's line. */
  private List<String> listed(Answer answer) {
    return lines(answer).stream()
        .filter(line -> line.matches("[✓✗?] .*"))
        .map(line -> line.substring(0, line.indexOf(' ', 2)))
        .toList();
  }

  @Test
  void eachScenarioHasALineInTheOrderOfPathsAndOnlyFailuresFollowInFull() {
    add("b/deep/sound.yml", SOUND);
    add("c.yaml", FORGETTING, "expect: { violation: probe/versions-grow }");
    add("a.yaml", FORGETTING);

    Answer answer = run("--no-files");

    assertThat(answer.code()).isOne();
    assertThat(listed(answer)).containsExactly("✗ a.yaml", "✓ b/deep/sound.yml", "✓ c.yaml");
    assertThat(lines(answer))
        .filteredOn(line -> line.startsWith("---"))
        .containsExactly("--- a.yaml");
    assertThat(answer.out())
        .contains(shell.probe("run", tests.resolve("a.yaml"), "--no-files").out())
        .endsWith("\nFAIL  1 of 3 scenarios did not end as expected\n");
    assertThat(run("--no-files", "--jobs=1")).isEqualTo(run("--no-files", "--jobs=3"));
    assertThat(lines(run("--no-files", "--quiet"))).hasSize(4);
    assertThat(lines(run("--no-files", "--verbose"))).contains("--- c.yaml");
    assertThat(folder.resolve("out")).doesNotExist();
  }

  @Test
  void theExitCodeIsTheMostSevereAndTheReportHasEveryScenario() {
    Path xml = folder.resolve("run.xml");
    String[] options = {"--no-files", "--junit-xml=" + xml};
    add("d.yaml", SOUND);
    assertThat(run(options).code()).isZero();
    add("c.yaml", SOUND, UNDECIDED);
    assertThat(run(options).code()).isEqualTo(2);
    add("b.yaml", FORGETTING);
    assertThat(run(options).code()).isOne();
    add("a.yaml", SOUND, "fault: []");

    Answer answer = run(options);

    assertThat(answer.code()).isEqualTo(64);
    assertThat(listed(answer)).containsExactly("✗ a.yaml", "✗ b.yaml", "? c.yaml", "✓ d.yaml");
    assertThat(Shell.read(xml))
        .containsSubsequence(
            "a.yaml\" tests=\"1\" failures=\"0\" errors=\"1\"",
            "did you mean 'faults'?",
            "b.yaml\" tests=\"1\" failures=\"1\" errors=\"0\"",
            "c.yaml\" tests=\"1\" failures=\"0\" errors=\"1\"",
            "d.yaml\" tests=\"1\" failures=\"0\" errors=\"0\"");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "# system: { protocol: raft }",
        "system { protocol raft }",
        "system: { protocol: raft",
        "sytem: { protocol: raft }",
        "duration: 2s",
        "- system: { protocol: raft }",
        "scenario: { system: { protocol: raft } }",
        "system: { protocol: link }\n---\nsystem: { protocol: link }"
      })
  void aBrokenScenarioIsNotSkipped(String text) {
    shell.write("tests/a.yaml", text);
    add("b.yaml", SOUND);

    Answer answer = run("--no-files");

    assertThat(listed(answer)).containsExactly("✗ a.yaml", "✓ b.yaml");
    assertThat(answer.code()).isEqualTo(64);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "apiVersion: v1\nkind: Service\n---\napiVersion: apps/v1\nkind: Deployment",
        "{{- if .Values.on }}\napiVersion: v1\nkind: Service\n{{- end }}",
        "name: shop\nservices: { db: { image: postgres } }\nnetworks: {}",
        "spring: { kafka: { producer: { acks: all } } }"
      })
  void aFileForAnotherToolIsNamedAndSkipped(String text) {
    shell.write("tests/a.yaml", text);
    Answer alone = run("--no-files");
    add("b.yaml", SOUND);

    Answer answer = run("--no-files");

    assertThat(alone.code()).isEqualTo(64);
    assertThat(listed(answer)).containsExactly("✓ b.yaml");
    assertThat(lines(answer)).contains("Skipped as results or other YAML files: a.yaml");
    assertThat(answer.code()).isZero();
  }

  @Test
  void aFileThatAScenarioNamesIsNoScenarioWhateverItsKeys() {
    shell.write("tests/arrivals.yaml", "0.1s\n0.2s\n0.3s\n");
    shell.write(
        "tests/b.yaml",
        "duration: 1s\nsystem: { protocol: raft }\nworkload: { arrivals: { file: arrivals.yaml } }");

    assertThat(listed(run("--no-files"))).containsExactly("✓ b.yaml");
  }

  @Test
  void anEmptyFolderIsNoPass() throws IOException {
    Files.createDirectories(tests);
    Answer alone = run();
    Answer besideAnother = run(shell.scenario(SOUND).toString(), "--no-files");

    assertThat(alone.code()).isEqualTo(64);
    assertThat(alone.err()).contains("expected a folder with scenarios").hasLineCount(1);
    assertThat(besideAnother.code()).isEqualTo(64);
    assertThat(besideAnother.out()).contains("PASS  sound");
  }

  @Test
  void aRefusedFolderLeavesNoEarlierReport() throws IOException {
    Path report = folder.resolve("run.xml");
    Path scenario = add("a.yaml", SOUND);
    run("--no-files", "--junit-xml=" + report);
    assertThat(report).exists();
    Files.delete(scenario);

    assertThat(run("--no-files", "--junit-xml=" + report).code()).isEqualTo(64);
    assertThat(report).doesNotExist();
  }

  @Tag("system")
  @Test
  void resultsHideNoScenarioBesideThem() throws IOException {
    add("sound/a.yaml", SOUND);
    shell.run(
        "run", tests.toString(), "--classpath=" + folder.resolve("classpath"), "--out=" + tests);
    assertThat(tests.resolve("sound/seed-1")).exists();
    assertThat(listed(run("--no-files"))).containsExactly("✓ sound/a.yaml");

    Files.move(tests.resolve("sound/seed-1"), tests.resolve("kept"));
    add("kept/other.yaml", FORGETTING);

    assertThat(listed(run("--no-files")))
        .containsExactly("✗ kept/other.yaml", "✓ kept/scenario.yaml", "✓ sound/a.yaml");
  }

  @Test
  void aFileThatIsReachedTwiceRunsOnce() throws IOException {
    Path file = add("a.yaml", SOUND);
    Files.createSymbolicLink(tests.resolve("loop"), tests);

    assertThat(listed(run(file.toString(), "--no-files"))).containsExactly("✓ a.yaml");
  }

  @ParameterizedTest
  @ValueSource(strings = {"scenario.yaml", "minimal.yaml", "latest/scenario.yaml"})
  void aFileWithTheNameOfAResultDoesNotHideTheOthers(String name) {
    add(name, SOUND);
    add("other.yaml", FORGETTING);

    assertThat(listed(run("--no-files"))).containsExactlyInAnyOrder("✓ " + name, "✗ other.yaml");
  }

  @Tag("system")
  @Test
  void resultsAreNotRunButARecordedRunThatWasMovedOutOfThemIs() throws IOException {
    Path scenario = add("a.yaml", SOUND, "checks: [{ latency: { p50: '< 1us' } }]");
    String classPath = "--classpath=" + folder.resolve("classpath");
    shell.run("run", tests.toString(), classPath, "--out=" + tests.resolve("ci-out"));
    shell.write("tests/faultline-out/other/other.yaml", Shell.read(scenario));
    assertThat(listed(run("--no-files"))).containsExactly("✗ a.yaml");

    Path recorded = Files.move(tests.resolve("ci-out/sound/seed-1"), tests.resolve("kept"));

    assertThat(recorded.resolve("generated.yaml")).exists();
    assertThat(listed(run("--no-files"))).containsExactly("✗ a.yaml", "✗ kept/scenario.yaml");
    assertThat(shell.probe("run", recorded, "--no-files").out()).startsWith("VIOLATION");
    Files.delete(recorded.resolve(".faultline-checksums"));
    assertThat(shell.probe("run", recorded, "--no-files").out()).startsWith("VIOLATION");
  }

  @Tag("system")
  @Test
  void scenariosWithOneNameKeepTheirOwnResults() {
    add("a/smoke.yaml", SOUND);
    add("b/smoke.yaml", SOUND, UNDECIDED);
    add("c/b/smoke.yaml", SOUND, "about: third");

    run();

    assertThat(folder.resolve("out/a-smoke/sound/seed-1/result.json"))
        .content()
        .contains("\"verdict\": \"pass\"");
    assertThat(folder.resolve("out/b-smoke/sound/seed-1/result.json"))
        .content()
        .contains("\"verdict\": \"undecided\"");
    assertThat(folder.resolve("out/b-smoke-2/sound/seed-1/scenario.yaml"))
        .content()
        .contains("third");
  }

  @Test
  void jsonHasEachResultAndOptionsApplyToEachScenario() {
    add("a.yaml", SOUND);
    add("b.yaml", FORGETTING);
    shell.write("tests/c.yaml", "system: {}");

    Answer answer = run("--no-files", "--json", "--seed=7", "--set=name=renamed");

    JsonNode json = JsonMapper.shared().readTree(answer.out());
    assertThat(json.get("exitCode").intValue()).isEqualTo(64);
    assertThat(json.get("scenarios"))
        .map(each -> each.get("exitCode").intValue())
        .containsExactly(0, 1, 64);
    assertThat(json.at("/scenarios/1/result/verdict").asString()).isEqualTo("violation");
    assertThat(json.at("/scenarios/1/result/seed").asString()).isEqualTo("7");
    assertThat(json.at("/scenarios/0/message").asString()).isEqualTo("PASS  renamed, seed 7");
    assertThat(json.at("/scenarios/2/result").isMissingNode()).isTrue();
    assertThat(answer.err()).contains("c.yaml:1:");
  }

  @Test
  void eachScenarioRunsItsConsecutiveSeeds() {
    Path xml = folder.resolve("run.xml");
    add("a.yaml", SOUND);
    add("b.yaml", FORGETTING);

    run("--no-files", "--test-count=3", "--junit-xml=" + xml);

    assertThat(Shell.read(xml)).contains("a.yaml\" tests=\"3\"", "b.yaml\" tests=\"1\"");
  }

  @ParameterizedTest
  @CsvSource({
    "--watch, take one scenario",
    "--open, take one scenario",
    "--real=kafka, take one scenario",
    "--jobs=0, expected at least 1"
  })
  void anOptionThatDoesNotFitIsRefusedInOneLine(String option, String message) {
    add("a.yaml", SOUND);

    Answer answer = run(option);

    assertThat(answer.code()).isEqualTo(64);
    assertThat(answer.err()).contains(message).hasLineCount(1);
    assertThat(answer.out()).isEmpty();
  }

  @Tag("system")
  @Test
  void aScenarioThatHangsOrRunsOutOfMemoryEndsAsItDoesAlone() {
    add("a.yaml", LOOPING);
    Path hoarding = add("b.yaml", HOARDING);
    add("c.yaml", SOUND);

    Answer answer = run("--no-files", "--hang-after=200ms", "--jobs=2");

    assertThat(listed(answer)).hasSize(3).contains("✗ a.yaml", "✓ c.yaml");
    assertThat(lines(answer).getFirst()).contains("never returned");
    assertThat(answer.out()).contains(shell.probe("run", hoarding, "--no-files", "-q").out());
  }

  @Tag("system")
  @Test
  void verificationFindsTheScenarioThatIsNotDeterministic() {
    add("a.yaml", IDENTIFYING);
    add("b.yaml", SOUND);

    Answer answer = run("--no-files", "--verify");

    assertThat(answer.code()).isEqualTo(3);
    assertThat(listed(answer)).containsExactly("✗ a.yaml", "✓ b.yaml");
  }

  @Test
  void afterCtrlCTheUnfinishedScenariosAreUndecided() {
    add("a.yaml", SOUND);
    shell.write(
        "tests/b.yaml", "duration: 10h\nsystem: { protocol: raft }\nworkload: { rate: 1/s }");
    Path xml = folder.resolve("run.xml");
    StringWriter out = new StringWriter();
    InterruptHandler afterFirstLine =
        new InterruptHandler() {
          @Override
          public void listen() {}

          @Override
          public boolean happened() {
            return !out.toString().isEmpty();
          }
        };

    Answer answer =
        shell
            .with(afterFirstLine)
            .run(
                out,
                "run",
                tests.toString(),
                "-cp",
                folder.resolve("classpath").toString(),
                "--no-files",
                "--jobs=1",
                "--junit-xml=" + xml);

    assertThat(answer.code()).isEqualTo(2);
    assertThat(listed(answer)).containsExactly("✓ a.yaml", "? b.yaml");
    assertThat(Shell.read(xml)).contains("a.yaml", "the command was interrupted");
  }

  @Test
  void gitHubGetsAnAnnotationForEachFailureAndASummary() {
    Path summary = folder.resolve("summary.md");
    add("a.yaml", SOUND);
    Path failing = add("b.yaml", FORGETTING);
    shell =
        shell.knowing(Map.of("GITHUB_ACTIONS", "true", "GITHUB_STEP_SUMMARY", summary.toString()));

    Answer answer = run("--no-files");

    assertThat(answer.err()).startsWith("::error title=" + failing + "::VIOLATION").hasLineCount(1);
    assertThat(Shell.read(summary))
        .containsSubsequence("❌ 1 of 2 scenarios", "❌", "b.yaml", "✅", "a.yaml", "Reproduce: ");
  }
}
