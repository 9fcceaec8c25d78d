package dev.faultline.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a system does to the program that runs it is told as a finding about the system. */
@Tag("system")
class MisbehaviourTest {
  @TempDir private Path folder;
  private Shell shell;

  @BeforeEach
  void write() throws IOException {
    shell = Shell.in(folder);
    Files.writeString(
        folder.resolve("probe.yaml"),
        """
        seed: 7
        duration: 500ms
        system: { protocol: probe, nodes: 1 }
        workload: { service: register, clients: 1, rate: 50/s }
        fuzz: { keep: [system, network], faults: [] }
        """);
  }

  @ParameterizedTest
  @CsvSource({
    "spawning, a node has no thread of its own",
    "hoarding, java.lang.OutOfMemoryError: for the test"
  })
  void isAFindingWithARecording(String behaviour, String what) {
    String set = "system.config.behaviour=" + behaviour;
    Path scenario = folder.resolve("probe.yaml");

    Shell.Answer run = shell.probe("run", scenario, "--set", set);
    assertThat(run.code()).as(run.err()).isEqualTo(1);
    assertThat(run.out()).contains("VIOLATION  probe  seed 7").contains("n1 threw").contains(what);
    assertThat(shell.probe("replay", shell.results("probe", 7)).out()).contains("the same run");

    String fuzzed = folder.resolve("fuzzed").toString();
    Shell.Answer fuzz =
        shell.probe(
            "fuzz",
            scenario,
            "--set",
            set,
            "--seeds",
            "3",
            "--no-canary",
            "--no-shrink",
            "--out",
            fuzzed);
    assertThat(fuzz.code()).as(fuzz.err()).isEqualTo(1);
    assertThat(fuzz.out()).contains("VIOLATION  probe").contains(what);
    assertThat(folder.resolve("fuzzed/probe/fuzz"))
        .isDirectoryRecursivelyContaining("glob:**/found.yaml");
  }

  /** Nothing but a process of its own shows what becomes of a process. */
  @Test
  void aSystemThatEndsTheProgramIsNamedAndRecorded() throws IOException, InterruptedException {
    Shell.Answer run =
        java(
            Main.class.getName(),
            "run",
            "probe.yaml",
            "--classpath",
            "classpath",
            "--set",
            "system.config.behaviour=exiting");

    assertThat(run.err())
        .contains("a handler of seed 7 called System.exit, after event ")
        .contains("at dev.faultline.testkit.ProbeProtocol$Server.misbehave")
        .contains("run faultline-out/probe/seed-7/scenario.yaml");
    assertThat(run.code()).isEqualTo(1);
    assertThat(folder.resolve("faultline-out/probe/seed-7/scenario.yaml"))
        .content()
        .contains("exiting");
  }

  @Test
  void soItIsInTestsOfJUnit() throws IOException, InterruptedException {
    Shell.Answer tests =
        java("dev.faultline.junit.Invocations", "dev.faultline.junit.Fixture$Exiting");

    assertThat(tests.err())
        .contains("a handler of seed 1 called System.exit")
        .contains("-Dfaultline.seed=1");
    assertThat(tests.code()).isEqualTo(1);
    assertThat(folder.resolve("target/faultline"))
        .isDirectoryRecursivelyContaining("glob:**/seed-1/scenario.yaml");
  }

  /** Runs a class with the class path of this test, in the folder. */
  private Shell.Answer java(String... words) throws IOException, InterruptedException {
    List<String> command =
        new ArrayList<>(
            List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-cp",
                absolute(System.getProperty("java.class.path"))));
    command.addAll(Arrays.asList(words));
    Path errors = folder.resolve("errors.txt");
    Process process =
        new ProcessBuilder(command)
            .directory(folder.toFile())
            .redirectError(errors.toFile())
            .start();
    String out = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    return new Shell.Answer(process.waitFor(), out, Files.readString(errors));
  }

  private static String absolute(String classPath) {
    return String.join(
        File.pathSeparator,
        Arrays.stream(classPath.split(File.pathSeparator))
            .map(part -> Path.of(part).toAbsolutePath().toString())
            .toList());
  }
}
