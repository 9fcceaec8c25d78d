package dev.faultline.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.cli.Shell.Answer;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Results are complete or the exit code says so, and they hold nothing that does not belong there.
 */
@Tag("system")
class CompleteResultsTest {
  private static final String CORRECT =
      """
      duration: 1s
      system: { protocol: raft, nodes: 3 }
      workload: { service: kv, clients: 2, rate: 20/s }
      """;

  private static final String FLAWED = CORRECT.replace("nodes: 3", "nodes: 3, flaw: R24");

  private static final String NODE =
      """
      import json, sys
      for count, line in enumerate(sys.stdin):
          assert "tiger" + "7" in " ".join(sys.argv)
          message = json.loads(line)
          body = message["body"]
          reply = {"type": body["type"] + "_ok", "in_reply_to": body["msg_id"]}
          if count > 0:
              reply["id"] = count
          print(json.dumps({"src": message["dest"], "dest": message["src"], "body": reply}), flush=True)
      """;

  @TempDir private Path folder;
  private Shell shell;

  @BeforeEach
  void openShell() {
    shell = Shell.in(folder);
  }

  /** Runs a command in a JVM of its own, under GitHub Actions. */
  private Answer launch(List<String> jvmOptions, String command)
      throws IOException, InterruptedException {
    List<String> words =
        new ArrayList<>(
            List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-Djava.awt.headless=true"));
    words.addAll(jvmOptions);
    words.addAll(List.of("-cp", System.getProperty("java.class.path"), Main.class.getName()));
    words.addAll(List.of(command.split(" ", -1)));
    Path out = folder.resolve("stdout");
    Path err = folder.resolve("stderr");
    ProcessBuilder builder =
        new ProcessBuilder(words)
            .directory(folder.toFile())
            .redirectOutput(out.toFile())
            .redirectError(err.toFile());
    builder.environment().put("GITHUB_ACTIONS", "true");
    builder.environment().remove("GITHUB_STEP_SUMMARY");
    Process process = builder.start();
    try {
      return new Answer(process.waitFor(), Files.readString(out), Files.readString(err));
    } finally {
      process.destroyForcibly();
    }
  }

  @ParameterizedTest
  @CsvSource({"run, 0", "show, 0", "run --json, 0", "fuzz --seeds=1 --no-shrink, 1"})
  void onlyOurAnnotationsAreWorkflowCommands(String command, int annotations) throws Exception {
    shell.write(
        "case.yaml",
        "about: \"::error::one\\n  ::error::two ##[error]three\"\n"
            + (annotations == 0 ? CORRECT : FLAWED));

    Answer answer = launch(List.of(), command + " case.yaml");

    assertThat(answer.code()).isEqualTo(annotations);
    assertThat(
            (answer.out() + answer.err())
                .lines()
                .filter(line -> line.strip().startsWith("::") || line.contains("##[")))
        .hasSize(annotations)
        .allMatch(line -> line.startsWith("::error title=case"));
  }

  @Test
  void aPageWithoutMemoryFailsARunThatWouldSucceed() throws Exception {
    assertEndsWithoutMemory("run", 70);
  }

  /** With several jobs, the other scenario's run could be what exhausts the heap. */
  @Tag("nightly")
  @ParameterizedTest
  @CsvSource({
    "run --jobs=1 short.yaml, 70",
    "compare --with=network.loss=1%, 70",
    "run --set=expect=violation, 1"
  })
  void aPageWithoutMemoryFailsACommandThatWouldSucceed(String command, int code) throws Exception {
    assertEndsWithoutMemory(command, code);
  }

  private void assertEndsWithoutMemory(String command, int code) throws Exception {
    shell.write("short.yaml", CORRECT);
    shell.write(
        "long.yaml",
        """
        duration: 30s
        system: { protocol: two-phase-commit, nodes: 4 }
        workload: { service: txn, clients: 8, keys: { count: 1000 }, rate: 50/s }
        """);

    Answer answer = launch(List.of("-Xmx24m"), command + " long.yaml");

    assertThat(answer.err()).contains("report.html: out of memory");
    assertThat(answer.code()).isEqualTo(code);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "test|--bin|python3 -S NODE --password=tiger7",
        "test|--bin=python3 -S NODE --password 'tiger7'",
        "test|--bin|python3 -S NODE|--arg=--token|--arg|tiger7",
        "fuzz|--seeds=1|--no-canary|--bin|python3 -S NODE|--|postgres://user:tiger7@db"
      })
  void aSecretOfAProgramTakesEffectAndIsNotStored(String command) throws IOException {
    Path out = folder.resolve("out");
    List<String> words =
        new ArrayList<>(
            List.of(
                command.replace("NODE", shell.write("node.py", NODE).toString()).split("\\|", -1)));
    words.addAll(
        1,
        List.of(
            "-w",
            "unique-ids",
            "--node-count=1",
            "--rate=100",
            "--time-limit=1",
            "--out=" + out,
            "--junit-xml=" + out.resolve("junit.xml")));

    Answer answer = shell.run(words.toArray(String[]::new));

    assertThat(answer.code()).as("%s", answer).isZero();
    assertThat(answer.out() + answer.err())
        .contains("$FAULTLINE_SECRET_COMMAND_")
        .doesNotContain("tiger7");
    try (Stream<Path> files = Files.walk(out)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        assertThat(Files.readString(file, StandardCharsets.ISO_8859_1).contains("tiger7"))
            .as("%s has the secret", file)
            .isFalse();
      }
    }
    if (command.endsWith("=tiger7")) {
      String run = out.resolve("node-unique-ids/seed-1").toString();
      assertThat(shell.run("replay", run).code()).isEqualTo(64);
      assertThat(
              shell
                  .knowing(Map.of("FAULTLINE_SECRET_COMMAND_3", "--password=tiger7"))
                  .run("replay", run)
                  .code())
          .isZero();
    }
  }

  private Answer fuzz(Path checkout, String scenario) {
    return shell.run(
        "fuzz",
        checkout.resolve(scenario).toString(),
        "--seeds=1",
        "--no-shrink",
        "--out=" + checkout.resolve("out"));
  }

  /** Runs the other scenario first, so that it has the chance to take the corpus. */
  private void assertThatOnlyItsOwnerRunsTheCorpus(Path checkout, String owner) {
    Answer other = fuzz(checkout, "b/smoke.yaml");

    assertThat(other.code()).isZero();
    assertThat(other.out()).doesNotContain("graveyard");
    assertThat(fuzz(checkout, owner).out()).contains("still fails");
  }

  @Test
  void scenariosWithOneNameKeepTheirOwnCorporaWhenTheyMove() throws IOException {
    shell.write("one/a/smoke.yaml", FLAWED);
    shell.write("one/b/smoke.yaml", CORRECT);
    fuzz(folder.resolve("one"), "a/smoke.yaml");
    assertThatOnlyItsOwnerRunsTheCorpus(folder.resolve("one"), "a/smoke.yaml");

    Path moved = Files.move(folder.resolve("one"), folder.resolve("two"));
    assertThatOnlyItsOwnerRunsTheCorpus(moved, "a/smoke.yaml");

    Files.move(moved.resolve("a"), moved.resolve("renamed"));
    assertThatOnlyItsOwnerRunsTheCorpus(moved, "renamed/smoke.yaml");
  }

  @Test
  void theCorpusOfAnEarlierReleaseGoesToAScenarioOfItsProtocol() throws IOException {
    shell.write("a/smoke.yaml", FLAWED);
    shell.write("b/smoke.yaml", CORRECT.replace("raft", "multi-paxos"));
    fuzz(folder, "a/smoke.yaml");
    Files.delete(folder.resolve("out/smoke/fuzz/.source"));

    assertThatOnlyItsOwnerRunsTheCorpus(folder, "a/smoke.yaml");
  }
}
