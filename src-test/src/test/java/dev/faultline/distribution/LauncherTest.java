package dev.faultline.distribution;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.distribution.Installation.Done;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The packaged program, started as users start it. */
@Tag("system")
class LauncherTest {
  private static final String SCENARIO = "scenarios/library/raft/minority-partition.yaml";
  private static final String BOTH_COMPILERS = "-XX:TieredStopAtLevel=4";
  private static final String ESCAPE = "\u001b";

  @TempDir private Path folder;

  @Test
  @DisplayName("the first command of the README works in the package too")
  void firstCommand() throws Exception {
    Done done = Installation.in(folder.resolve("here")).faultline("run", SCENARIO, "--no-files");

    assertThat(done.output()).startsWith("PASS  raft-minority-partition");
    assertThat(done.exit()).isZero();
  }

  @Tag("nightly")
  @ParameterizedTest
  @ValueSource(strings = {"JAVA_TOOL_OPTIONS", "FAULTLINE_JAVA_OPTS"})
  @DisplayName("a collector that the user chose takes the place of ours, in a second JVM too")
  void collector(String variable) throws Exception {
    Installation here = Installation.in(folder.resolve("here")).with(variable, "-XX:+UseG1GC");
    String[] run = {"run", "raft/calm", "--set", "checks=[raft]", "--no-files", "--verify"};
    Done done = here.faultline(run);

    assertThat(done.output()).contains("PASS  raft-calm");
    assertThat(done.exit()).isZero();
  }

  @ParameterizedTest
  @CsvSource({
    "FAULTLINE_JAVA_OPTS, -Xmx1k",
    "FAULTLINE_JAVA_OPTS, --no-such-option",
    "JAVA_TOOL_OPTIONS, -Xmx4gb"
  })
  void aJvmThatDoesNotStartIsNoViolation(String variable, String option) throws Exception {
    Done done =
        Installation.in(folder.resolve("here"))
            .with(variable, option)
            .faultline("run", "raft/calm", "--no-files");

    assertThat(done.output()).startsWith("faultline: the JVM does not start");
    assertThat(done.exit()).isEqualTo(70);
  }

  @Test
  @DisplayName("names beyond ASCII are read in a plain locale: files, and the program's own folder")
  void plainLocale() throws Exception {
    Installation here = Installation.in(folder.resolve("für alle")).with("LC_ALL", "C");
    Files.copy(here.home().resolve("library/raft/calm.yaml"), here.home().resolve("ü.yaml"));

    Done done = here.faultline("validate", "ü.yaml");
    assertThat(done.output()).startsWith("ok  ü.yaml");
    assertThat(done.exit()).isZero();
  }

  @Test
  @DisplayName("a java that starts the one of JAVA_HOME, as on macOS, does not start itself")
  void stub() throws Exception {
    Path stub = Files.createDirectories(folder.resolve("usr/bin")).resolve("java");
    Files.writeString(
        stub,
        "#!/bin/sh\nexec \"${JAVA_HOME:-"
            + System.getProperty("java.home")
            + "}/bin/java\" \"$@\"\n");
    assertThat(stub.toFile().setExecutable(true)).isTrue();

    Installation here = Installation.in(folder.resolve("here"));
    Done done = here.with("JAVA_HOME", folder.resolve("usr").toString()).faultline("--version");
    assertThat(done.output()).startsWith("faultline ").hasLineCount(1);
    assertThat(done.exit()).isZero();
  }

  @Test
  @DisplayName("a terminal that calls itself dumb gets no control codes")
  void dumbTerminal() throws Exception {
    Installation here =
        Installation.in(folder.resolve("here")).with("FAULTLINE_JAVA_OPTS", "-Dpicocli.ansi=true");

    assertThat(here.with("TERM", "xterm").faultline("--help").output()).contains(ESCAPE);
    assertThat(here.with("TERM", "dumb").faultline("--help").output())
        .contains("Usage")
        .doesNotContain(ESCAPE);
  }

  @Tag("nightly")
  @Test
  @DisplayName("the class caches hold what the commands need, also after the package was moved")
  void classCaches() throws Exception {
    Installation first = Installation.in(folder.resolve("first one"));
    // Unpacking a release over another leaves the jars of both.
    Path otherRelease = Files.writeString(first.home().resolve("lib/picocli-9.jar"), "unused");
    // Written in the clock tick in which training begins, it would count as replaced meanwhile.
    Files.setLastModifiedTime(otherRelease, FileTime.fromMillis(0));
    Done trained =
        first.script(
            """
            # At a low priority, the training starves beside the other tests.
            nice() { "$@"; }
            faultline_find_java java
            mkdir cache
            faultline_train "$PWD/cache/classes-$java_version" "$PWD" "$PWD/library"
            """);
    assertThat(trained.output()).isEmpty();
    assertThat(otherRelease).hasContent("unused");

    Installation logged = first.withCache().with("FAULTLINE_JAVA_OPTS", "-Xlog:class+load");
    assertThat(logged.faultline("validate", "raft/minority-partition").output())
        .contains(cached("picocli.CommandLine"), cached("dev.faultline.protocols.raft.RaftConfig"))
        .doesNotContain("source: file:", "ShrinkPipeline", "KafkaFlaws");
    // Training goes on if one of its commands is refused, so each must be seen to have run.
    String[] fuzz =
        "fuzz raft/calm --set system.flaw=R04 --stop-after 1 --shrink-runs 1".split(" ");
    assertThat(logged.faultline(fuzz).output())
        .contains(
            cached("picocli.CommandLine"), cached("dev.faultline.campaign.shrink.ShrinkPipeline"));
    assertThat(logged.faultline("run", "raft/calm", "--no-files").output())
        .contains(cached("dev.faultline.cli.command.run.RunCommand"));

    // A young generation that is sized by the host's processors leaves a small heap no room for the
    // cache.
    Installation small = first.withCache().with("FAULTLINE_JAVA_OPTS", "-Xmx96m");
    assertThat(
            small
                .faultline("sweep", "raft/calm", "--set=duration=1s", "--seeds=1", "--no-files")
                .exit())
        .isZero();

    // Machine code in the cache would crash the JVM on another processor.
    Installation code = first.withCache().with("FAULTLINE_JAVA_OPTS", "-Xlog:aot+codecache+init");
    assertThat(code.faultline("run", "--help").output()).contains("AOT Code Cache is empty");

    // The cache is newer than the jars of another release, if they have kept their dates.
    Path renamed = Files.move(otherRelease, otherRelease.resolveSibling("picocli-10.jar"));
    assertThat(logged.faultline("--help").output())
        .containsPattern("picocli.CommandLine source: file:.*/lib/picocli-");
    Files.move(renamed, otherRelease);

    Path place = folder.resolve("second");
    Done done = first.movedTo(place).withCache().faultline("new", "protocol", "my-register");
    assertThat(done.output()).contains("-cp '" + place.toRealPath() + "/lib/*'");
    assertThat(done.exit()).isZero();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"FAULTLINE_JAVA_OPTS", "JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS"})
  @DisplayName("the class cache is left out beside the user's options of class data sharing")
  void classDataSharing(String variable) throws Exception {
    Installation here = Installation.in(folder.resolve("here")).withCache();
    for (String option : "-Xshare:off -XX:SharedArchiveFile=a.jsa -XX:AOTMode=off @a".split(" ")) {
      assertThat(here.with(variable, option).script("faultline_wants_cache").exit()).isEqualTo(1);
    }
    assertThat(here.with(variable, "-Xmx1g").script("faultline_wants_cache").exit()).isZero();
  }

  @Test
  @DisplayName("commands of many runs get both compilers, with the class cache too")
  void campaigns() throws Exception {
    Installation here = Installation.in(folder.resolve("here"));
    for (String command : campaignsOfWindows().split(" ")) {
      assertThat(optionsOf(here, command.replace("shrink", "shrink --shrink-time=9m")))
          .doesNotContain("TieredStopAtLevel")
          .contains("-XX:-AOTReplayTraining")
          .contains("-XX:+UseParallelGC");
    }
    assertThat(optionsOf(here, "explore")).contains("-XX:MaxRAMPercentage=60");
    assertThat(optionsOf(here, "check")).contains("TieredStopAtLevel=1");
    assertThat(optionsOf(here, "check --max-steps=9")).doesNotContain("TieredStopAtLevel");
    assertThat(optionsOf(here, "run")).contains("TieredStopAtLevel=1").contains("UseSerialGC");
    assertThat(here.withCache().faultline("fuzz", "raft/calm", "--seeds", "2").exit()).isZero();
  }

  @Test
  void theClassCacheIsAnnouncedAndNotMadeForHelpOrTheVersion() throws Exception {
    Installation here = Installation.in(folder.resolve("here")).withCache();
    // Neither the training nor the command itself needs a JVM here.
    String start =
        """
        mkdir -p jdk/bin; printf '#!/bin/sh\\n' >jdk/bin/java; chmod +x jdk/bin/java
        java_home=$PWD/jdk java_version=25 java_major=25
        faultline_train() { :; }
        faultline_start "$PWD" "$PWD/library" later faultline
        """
            .strip();

    for (String arguments : List.of("", "--version", "--help", "run --help")) {
      assertThat(here.script(start + " " + arguments).output()).as(arguments).isEmpty();
    }
    assertThat(here.script(start + " list").output()).contains("class cache").hasLineCount(1);
    assertThat(here.script("mkdir cache/classes-25.lock\n" + start + " list").output()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "shrink a.yaml, true",
    "fuzz a.yaml --stop-after 1, true",
    "fuzz --seeds 2..500 --stop-after=1 a.yaml, true",
    "fuzz a.yaml --stop-after 1 --seeds 5000, false",
    "fuzz a.yaml --stop-after 1 --time=1h, false",
    "fuzz a.yaml --stop-after 1 --shrink-time 9m, false",
    "fuzz a.yaml --seeds 50, false"
  })
  void aCommandAboutOneFailureGetsOnlyTheFirstCompiler(String command, boolean isShort)
      throws Exception {
    String options = optionsOf(Installation.in(folder.resolve("here")), command);

    assertThat(options.contains("TieredStopAtLevel=1")).isEqualTo(isShort);
    assertThat(options.contains("-XX:-AOTReplayTraining")).isEqualTo(!isShort);
  }

  @Test
  void onlyShortCampaignsOfProgramsGetNoSecondCompiler() throws Exception {
    Installation here = Installation.in(folder.resolve("here"));
    Path program = Files.writeString(folder.resolve("a.yaml"), "system: { protocol: program }");
    Path other = Files.writeString(folder.resolve("b.yaml"), "system:\n  protocol: programmable");
    assertThat(optionsOf(here, "fuzz " + program)).contains("TieredStopAtLevel=1");
    assertThat(optionsOf(here, "fuzz --time 1h " + program)).doesNotContain("TieredStopAtLevel");
    assertThat(optionsOf(here, "fuzz " + other)).doesNotContain("TieredStopAtLevel");
  }

  @Test
  void onlyShortCampaignsGetLessInlining() throws Exception {
    Installation here = Installation.in(folder.resolve("here"));
    String inlining = "-XX:MaxInlineLevel=6";
    for (String command :
        List.of("shrink a", "fuzz a", "fuzz a --seeds=9999 --base-seed=1234567 --shrink-time 1m")) {
      assertThat(optionsOf(here, command)).contains(inlining, "-XX:GCTimeRatio=9");
    }
    for (String command :
        List.of(
            "score",
            "fuzz a --time 1h",
            "fuzz --time=1h a",
            "fuzz a --seeds 10000",
            "fuzz a --seeds=1..50000")) {
      assertThat(optionsOf(here, command)).doesNotContain(inlining).contains("-XX:GCTimeRatio=9");
    }
  }

  @Test
  @DisplayName("one run gets the second compiler when it is asked for, with the class cache too")
  void longRun() throws Exception {
    String script =
        "java_major=25; FAULTLINE_JAVA_OPTS=-XX:TieredStopAtLevel=4;"
            + " faultline_set_options run; echo \"$faultline_options\"";
    assertThat(Installation.in(folder.resolve("here")).script(script).output())
        .doesNotContain("TieredStopAtLevel=1")
        .contains("-XX:-AOTReplayTraining");
  }

  @Test
  void longRunGetsTheSecondCompilerUnlessTheUserSetOtherJvmOptionsThanMemorySizes()
      throws Exception {
    Installation here = Installation.in(folder.resolve("here"));

    assertThat(optionsOf(here.with("FAULTLINE_JAVA_OPTS", "-Xmx4g"), "run"))
        .contains("longRunOptions=-XX:TieredStopAtLevel=4,");
    assertThat(optionsOf(here.with("JAVA_TOOL_OPTIONS", "-Xmx4g -javaagent:a.jar"), "run"))
        .doesNotContain("longRunOptions");
  }

  @Test
  void aLongRunMovesToAChildJvmAndKeepsItsExitCode() throws Exception {
    Done delegated = withLongRun().faultline("run", "@@my run.yaml", "--no-files");

    assertThat(delegated.output())
        .containsOnlyOnce(BOTH_COMPILERS)
        .containsOnlyOnce("latency.csv")
        .containsOnlyOnce("VIOLATION");
    assertThat(delegated.exit()).isEqualTo(1);
  }

  @Tag("nightly")
  @Test
  void aShorterRunAndPipedInputStayInTheFirstJvm() throws Exception {
    Installation here = withLongRun();

    for (String command :
        List.of(
            "./faultline run './@my run.yaml' --set duration=2499s",
            "cat '@my run.yaml' | ./faultline run /dev/stdin",
            "3<'@my run.yaml' ./faultline run /dev/fd/3")) {
      assertThat(here.script(command + " --no-files").output())
          .as(command)
          .contains("VIOLATION")
          .doesNotContain(BOTH_COMPILERS);
    }
  }

  @Test
  void theChildJvmOfALongRunEndsWhenItsParentIsKilled() throws Exception {
    // The first line is the child's; cat returns when the child has closed the pipe.
    String script =
        """
        sh -c 'echo $$ >pid; exec ./faultline run "./@my run.yaml" --no-files --set system.flaw=none' |
          { read -r line; echo "$line"; kill -9 "$(cat pid)"; cat; }
        """;

    assertThat(withLongRun().script(script).output())
        .contains(BOTH_COMPILERS)
        .doesNotContain("simulated");
  }

  /** Installs a long scenario that fails at once, and makes a child JVM print its options. */
  private Installation withLongRun() throws IOException {
    Installation here = Installation.in(folder.resolve("here"));
    Path latencies = Files.writeString(here.home().resolve("latency.csv"), "latency_ms\n1\n2\n");
    Files.writeString(
        here.home().resolve("@my run.yaml"),
        """
        duration: 2500s
        system: { protocol: raft, nodes: 3, flaw: R24 }
        network: { latency: { empirical: { file: LATENCIES } } }
        workload: { clients: 4, rate: 100/s }
        """
            .replace("LATENCIES", latencies.toString()));
    return here.with(
        "FAULTLINE_JAVA_OPTS",
        "-Dfaultline.longRunOptions=" + BOTH_COMPILERS + ",-XX:+PrintCommandLineFlags");
  }

  private static String cached(String className) {
    return className + " source: shared objects file";
  }

  private static String optionsOf(Installation here, String command) throws Exception {
    return here.script(
            "java_major=25; faultline_set_options " + command + "; echo \"$faultline_options\"")
        .output();
  }

  private static String campaignsOfWindows() throws IOException {
    return windows()
        .lines()
        .filter(line -> line.startsWith("for %%C in ("))
        .map(line -> line.substring(line.indexOf('(') + 1, line.indexOf(')')))
        .findFirst()
        .orElseThrow();
  }

  @Test
  @DisplayName("on Windows no path stands in a block, which a bracket in it would end")
  void brackets() throws IOException {
    assertThat(windows().lines())
        .noneMatch(line -> line.stripTrailing().endsWith("("))
        .anyMatch(line -> line.contains("goto old"));
  }

  private static String windows() throws IOException {
    Path root = Path.of(System.getProperty("faultline.root", "."));
    return Files.readString(root.resolve("scenarios/all/src/dist/bin/faultline.cmd"));
  }
}
