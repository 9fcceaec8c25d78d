package dev.faultline.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.cli.Shell.Answer;
import dev.faultline.output.record.WrittenPage;
import dev.faultline.output.support.InterruptHandler;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnJre;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.JRE;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("system")
@EnabledOnJre(JRE.JAVA_25)
@EnabledOnOs(OS.LINUX)
class ProgramCommandsTest {

  private static final String MISBEHAVING = ".main=" + ProgramShell.PACKAGE + "Misbehaving";

  private final Shell shell;
  private final ProgramShell store;

  ProgramCommandsTest(@TempDir Path folder) {
    shell = Shell.in(folder);
    store = new ProgramShell(shell);
  }

  /** Checks the exit code, and returns all output without line breaks. */
  private static String ended(int code, Answer answer) {
    assertThat(answer.code()).as("%s", answer).isEqualTo(code);
    return (answer.out() + answer.err()).replaceAll("\\s+", " ");
  }

  private String written(String name) throws IOException {
    try (Stream<Path> files = Files.walk(shell.file("out"))) {
      return files.filter(file -> file.endsWith(name)).findFirst().orElseThrow().toString();
    }
  }

  @Test
  void aRunIsVerifiedAndReplayedWithARelativePath() {
    shell.write("data/a.bin", "a");

    ended(
        0,
        store.run(
            "run",
            store.out(),
            "--verify",
            ".copy={/a: data/a.bin}",
            "faults=[{at: 1s, for: 1s, crash: {target: n1}}]"));
    ended(
        0, shell.run("replay", shell.results("store", 1).toString(), "-cp", ProgramShell.CLASSES));
  }

  @Test
  void aDefaultCampaignRaisesNoFalseAlarm() {
    assertThat(
            ended(
                0,
                store.run("fuzz", store.out(), "--seeds=6", "--jobs=2", ".facts={unseen: absent}")))
        .contains("6 passed", "unseen never happened", "catch blocks ran in dev.faultline.cli")
        .containsPattern("determinism was checked: seed \\d ran the same in a second JVM");
  }

  @Test
  void aDefaultCampaignFindsAndShrinksALostWrite() throws IOException {
    assertThat(
            ended(
                1,
                store.run(
                    "fuzz",
                    store.out(),
                    "--stop-after=1",
                    "--jobs=1",
                    "--no-canary",
                    "--shrink-runs=60",
                    ".properties={sync: false}")))
        .contains("linearizable");

    String minimal = written("minimal.yaml");
    assertThat(Shell.read(Path.of(minimal))).contains("crash:").doesNotContain("each:");
    ended(1, shell.run("run", minimal, "--no-files", "-cp", ProgramShell.CLASSES));
  }

  @Test
  void aFailureThatIsNotShrunkShowsItsFaults() throws IOException {
    Answer answer =
        store.run(
            "fuzz",
            store.out(),
            "--seeds=1",
            "--no-canary",
            "--no-shrink",
            "faults=[{at: 2s, for: 100ms, wipe: {target: n1}}]");

    assertThat(List.of(ended(1, answer), Shell.read(Path.of(written("failure.txt")))))
        .allSatisfy(text -> assertThat(text).containsPattern("faults +2–2.1 s +wipe n1"));
  }

  @Test
  void afterCtrlCAFailureIsReportedWithoutRunningItAgain() throws IOException {
    Path failures = shell.file("out/store/fuzz");
    InterruptHandler afterTheFirstFailure =
        new InterruptHandler() {
          @Override
          public void listen() {}

          @Override
          public boolean happened() {
            String[] written =
                failures.toFile().list((folder, name) -> name.startsWith("linearizable"));
            return written != null && written.length > 0;
          }
        };

    Answer answer =
        new ProgramShell(shell.with(afterTheFirstFailure))
            .run(
                "fuzz",
                store.out(),
                "--seeds=1",
                "faults=[{at: 2s, for: 100ms, wipe: {target: n1}}]");

    assertThat(ended(1, answer)).contains("found.yaml", "interrupted before all failures");
    assertThat(WrittenPage.read(failures.resolve("report.html")).labels()).isEmpty();
  }

  @Test
  void clientsThatWaitForServersAreNotCalledBusy() {
    Answer answer =
        store.run(
            "run", "--no-files", ".ready={port: 1}", ".client.dependsOn=servers", "recovery=false");

    assertThat(ended(2, answer)).contains("never started").doesNotContain("workload.open");
  }

  @Test
  void anExitIsShrunkToAScenarioThatRuns() {
    Path file =
        shell.write(
            "exit.yaml",
            ProgramShell.SCENARIO.replace(
                "program.Store\n", "program.Misbehaving\n    args: [return]\n"));
    Path minimal = shell.file("small.yaml");

    ended(
        0,
        shell.run(
            "shrink", file.toString(), "--out", minimal.toString(), "-cp", ProgramShell.CLASSES));
    assertThat(
            ended(
                1, shell.run("run", minimal.toString(), "--no-files", "-cp", ProgramShell.CLASSES)))
        .contains("program/exit");
  }

  @Test
  void aRunWithoutProgressIsDiagnosedWithoutSecrets() {
    String[] stuck = {
      "system.nodes=1",
      MISBEHAVING,
      ".args=[stall]",
      ".properties={password: hunter22}",
      ".recoversWithin=2s"
    };
    String[] withFiles =
        Stream.concat(Stream.of(stuck), Stream.of(store.out())).toArray(String[]::new);
    String[] oneSeed =
        Stream.concat(Stream.of(withFiles), Stream.of("--seeds=1", "--no-shrink", "--no-canary"))
            .toArray(String[]::new);
    Path results = shell.file("out/store/seed-1");
    assertThat(
            List.of(
                ended(1, store.run("run", withFiles)),
                ended(1, store.run("fuzz", oneSeed)),
                ended(0, store.run("explain", stuck)),
                Shell.read(results.resolve("result.json"))))
        .allSatisfy(text ->
            assertThat(text)
                .contains(
                    "first unusual exception", "IllegalStateException: wrong", "Misbehaving.main")
                .doesNotContain("hunter22"));
    assertThat(results.resolve("logs/n1.log"))
        .content()
        .contains("wrong")
        .doesNotContain("hunter22");
    assertThat(results.resolveSibling("seed-1-partial-logs")).doesNotExist();
  }

  @Test
  void shardsAreMerged() {
    for (String shard : List.of("--shard=1/2", "--shard=2/2")) {
      ended(
          0,
          store.run(
              "fuzz",
              store.out(),
              "--seeds=4",
              "fuzz.duration=2s",
              "--jobs=1",
              "--no-canary",
              shard));
    }

    assertThat(
            ended(
                0,
                shell.run(
                    "merge",
                    shell.file("out").toString(),
                    "--out=" + shell.file("merged"),
                    "-cp",
                    ProgramShell.CLASSES)))
        .contains("4 passed");
  }

  @Test
  void factsTriggerFaultsOnRoles() {
    assertThat(
            ended(
                0,
                store.run(
                    "run",
                    "--no-files",
                    ".roles={standby: {nodes: [n2]}}",
                    ".facts={stored: stored k}",
                    "faults=[{on: {fact: stored}, for: 1s, kill: {target: standby}}]")))
        .contains("kill n2");
  }

  @Test
  void aCaptureThatIsNoTermIsExplained() {
    assertThat(ended(1, store.run("run", "--no-files", ".facts={leader: (serving)}")))
        .contains("first group of facts.leader is 'serving'");
  }

  @Test
  void anUpgradeChangesTheClassPath() {
    shell.write("v2/new.txt", "");

    assertThat(
            ended(
                0,
                store.run(
                    "run",
                    "--no-files",
                    ".roles={other: {nodes: [n2], main: "
                        + ProgramShell.PACKAGE
                        + "Misbehaving, args: [version]}}",
                    ".facts={leader: ^new}",
                    "system.upgrade={classpath: [v2]}",
                    "faults=[{at: 1s, for: 100ms, upgrade: {target: n2}}, {at: 2s, for: 100ms, pause: {target: leader}}]")))
        .contains("pause n2");
  }

  @Test
  void anExceptionOfTheAdapterNamesTheLoss() {
    assertThat(store.run("run", "--no-files", "disk.sync=600ms").out())
        .contains("with an unknown outcome: threw SocketTimeoutException");
  }

  @Test
  void filesPropertiesAndVariablesArriveUnchanged() throws IOException {
    Files.write(shell.file("key.bin"), new byte[] {0, -1, -128});

    assertThat(
            ended(
                1,
                store.run(
                    "run",
                    "--no-files",
                    MISBEHAVING,
                    ".args=[dump]",
                    ".files={text: 'é€{{id}}'}",
                    ".copy={binary: key.bin}",
                    ".properties={a.b: 1.50}",
                    ".env={FLAG: true}")))
        .contains("é€1 00ff80 1.50 true");
  }

  @Test
  void theUsersOwnServiceIsOffered() {
    shell.write(
        "own/META-INF/services/dev.faultline.service.Service", ProgramShell.PACKAGE + "Pings");

    ended(
        0,
        shell.runText(
            ProgramShell.SCENARIO,
            List.of("-cp", shell.file("own") + ":" + ProgramShell.CLASSES),
            "workload={service: pings, rate: 5/s}",
            "system.config.client.main=" + ProgramShell.PACKAGE + "Misbehaving$Pinger"));
  }

  @Test
  void settingsWithoutEffectAreReported() {
    assertThat(
            store
                .run(
                    "run",
                    "--no-files",
                    "disk.checksums=false",
                    ".properties={jdk.tls.namedGroups: x25519, sun.net.httpserver.nodelay: true}",
                    "faults=[{at: 1s, for: 1s, partition: {isolate: leader}}]")
                .complaints())
        .contains(
            "disk.checksums: has no effect",
            "facts.leader: is missing",
            "properties.jdk.tls.namedGroups")
        .doesNotContain("nodelay");
  }

  @ParameterizedTest
  @CsvSource({
    "return, exit, main returned",
    "bind, exception, Address already in use",
    "native, unsupported, rocksdbjni",
    "spin, hang, Misbehaving.main",
    "allocate, exit, killed its JVM with java.lang.OutOfMemoryError",
    "segfault, exit, crashed its JVM with SIGSEGV"
  })
  void misbehaviourIsAFindingThatSaysWhy(String behaviour, String check, String reason) {
    assertThat(
            ended(
                0,
                store.run(
                    "run",
                    "--no-files",
                    "system.nodes=1",
                    MISBEHAVING,
                    ".args=[" + behaviour + "]",
                    "expect={violation: program/" + check + "}")))
        .contains(reason);
  }

  @Tag("nightly")
  @Test
  void aCampaignGoesOnAfterAHang() {
    assertThat(
            ended(
                1,
                store.run(
                    "fuzz",
                    store.out(),
                    "--seeds=2",
                    "--jobs=1",
                    "--no-canary",
                    "--no-shrink",
                    "--hang-after=2s",
                    "system.nodes=1",
                    MISBEHAVING,
                    ".args=[compute]")))
        .contains("program/hang", "--hang-after", "Misbehaving.main", "2 failed");
  }

  @Test
  void theLivenessProbeStaysWithinTheMix() {
    ended(
        0,
        store.run(
            "run",
            "--no-files",
            "workload.mix={append: 100%}",
            ".client.main=" + ProgramShell.PACKAGE + "Misbehaving$Appender"));
  }

  @Test
  void shardsOfDifferentFilesAreNotMerged() {
    for (String shard : List.of("--shard=1/2", "--shard=2/2")) {
      shell.write("a.txt", shard);
      ended(
          0,
          store.run(
              "fuzz",
              store.out(),
              "--seeds=2",
              "--jobs=1",
              "fuzz.duration=1s",
              ".copy={a: a.txt}",
              shard));
    }

    ended(
        64,
        shell.run(
            "merge",
            shell.file("out").toString(),
            "--out=" + shell.file("merged"),
            "-cp",
            ProgramShell.CLASSES));
  }
}
