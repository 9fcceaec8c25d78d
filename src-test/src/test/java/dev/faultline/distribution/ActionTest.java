package dev.faultline.distribution;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.entry;

import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.SimpleFileServer;
import dev.faultline.distribution.ActionRunner.Result;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The GitHub Action. All folders have a space in their names. */
@Tag("system")
class ActionTest {
  private static final String QUICK = " --no-canary --no-shrink --no-likelihood --jobs 1";

  @TempDir private Path folder;
  private Path project;
  private Path archive;
  private ActionRunner runner;

  /** The archive only links to the packaged program, which saves compressing its jars. */
  @BeforeEach
  void prepareProject() throws Exception {
    project = Files.createDirectory(folder.resolve("my project"));
    archive = project.resolve("an archive.tar.gz");
    String pack =
        """
        mkdir faultline-test
        ln -s "$0/lib" "$0/library" faultline-test
        tar -czf "$1" faultline-test
        rm -r faultline-test
        """;
    Installation.Done packed =
        new Installation(folder, Map.of())
            .type(List.of("sh", "-ec", pack, Installation.DIST.toString(), archive.toString()));
    assertThat(packed.exit()).as(packed.output()).isZero();
    runner = new ActionRunner(folder, project);
  }

  /** JUnit warns of each link that it deletes. */
  @AfterEach
  void deleteLinks() throws IOException {
    try (Stream<Path> files = Files.walk(folder)) {
      for (Path link : files.filter(Files::isSymbolicLink).toList()) {
        Files.delete(link);
      }
    }
  }

  @Test
  void aPassingCampaignWritesItsSummaryAndXml() throws Exception {
    Path scenarios = Files.createDirectory(project.resolve("my tests"));
    for (String name : List.of("first", "second")) {
      Files.writeString(
          scenarios.resolve(name + ".yaml"),
          "name: %s\nsystem: { protocol: link }\nworkload: { clients: 1 }\n".formatted(name));
    }

    Result result =
        run(
            Map.of(
                "scenarios",
                "my tests/*.yaml\n\n",
                "options",
                "--seeds 40\n--base-seed '$(touch ran) *'" + QUICK,
                "name",
                "my campaign",
                "sha256",
                sha256()));

    assertThat(result.exit()).as(result.log()).isZero();
    assertThat(result.summary()).contains("pass: first", "pass: second", "40 seeds");
    assertThat(result.artifact().resolve("fuzz.xml")).content().contains("first", "second");
    assertThat(result.outputs())
        .containsOnly(entry("exit-code", "0"), entry("junit-xml", "my campaign-out/fuzz.xml"));
    assertThat(folder.resolve("run 1/workspace/ran")).doesNotExist();
  }

  @Test
  void aFolderIsRunWithOneReportAndASingleScenarioIsSummarizedToo() throws Exception {
    Path scenarios = Files.createDirectories(project.resolve("my tests/gates"));
    String sound = "duration: 2s\nsystem: { protocol: raft }\nworkload: { clients: 1 }\n";
    Files.writeString(scenarios.resolveSibling("sound.yaml"), sound);
    Files.writeString(
        scenarios.resolve("slow.yaml"), sound + "checks: [{ latency: { p50: '< 1us' } }]\n");

    Result all = run(Map.of("command", "run", "scenarios", "my tests"));
    Result one = run(Map.of("command", "run", "scenarios", "my tests/sound.yaml"));

    assertThat(all.exit()).as(all.log()).isOne();
    assertThat(all.log()).containsPattern("(?m)^::error title=my tests/gates/slow.yaml::VIOLATION");
    assertThat(all.summary()).contains("1 of 2 scenarios did not end as expected");
    assertThat(all.outputs())
        .containsOnly(entry("exit-code", "1"), entry("junit-xml", "faultline-out/run.xml"));
    assertThat(all.artifact().resolve("run.xml")).content().contains("sound.yaml", "<failure");
    assertThat(all.artifact().resolve("slow/seed-1/report.html")).exists();
    assertThat(one.exit()).as(one.log()).isZero();
    assertThat(one.summary()).contains("1 scenario ended as expected");
    assertThat(one.artifact().resolve("slow")).as("results of the earlier job").doesNotExist();
  }

  @Tag("nightly")
  @Test
  void aMissedGateAndADefaultCheckBesideAGateFailBothCommands() throws Exception {
    String load = "duration: 3s\nworkload: { clients: 2, rate: 50/s }\n";
    Files.writeString(
        project.resolve("missed.yaml"),
        load + "system: { protocol: raft }\nchecks: [{ latency: { p50: '< 1us' } }]\n");
    Files.writeString(
        project.resolve("flawed.yaml"),
        load + "system: { protocol: raft, flaw: R24 }\nchecks: [{ latency: { p50: '< 1s' } }]\n");
    String both = "missed.yaml\nflawed.yaml";

    for (Map<String, String> inputs :
        List.of(
            Map.of("command", "run", "scenarios", both),
            Map.of("scenarios", both, "options", "--seeds 2..2" + QUICK))) {
      Result result = run(inputs);

      assertThat(result.exit()).as(result.log()).isOne();
      assertThat(result.summary()).contains("latency.p50", "raft/reads-current");
    }
  }

  @Test
  void theNextRunReplaysAFailureFromTheCorpus() throws Exception {
    String scenario = "raft/minority-partition";
    String flawed = "--set system.flaw=R04 --seeds 30..60 --stop-after 1" + QUICK;
    Map<String, String> otherSeed =
        Map.of("scenarios", scenario, "options", "--set system.flaw=R04 --seeds 1" + QUICK);

    Result first = run(Map.of("scenarios", scenario, "options", flawed));
    assertThat(first.exit()).as(first.log()).isOne();
    assertThat(first.outputs()).containsEntry("exit-code", "1");
    assertThat(first.log()).contains("::error title=", "replay: faultline replay faultline-out/");
    assertThat(first.artifact().resolve("fuzz.xml")).content().contains("<failure");
    Path report = Path.of("raft-minority-partition/fuzz/report.html");
    assertThat(first.artifact().resolve(report)).exists();

    Result refused = run(Map.of("scenarios", scenario, "options", "--seeds none"));
    assertThat(refused.exit()).as(refused.log()).isEqualTo(64);
    assertThat(refused.artifact().resolve("fuzz.xml")).doesNotExist();
    assertThat(refused.artifact().resolve(report)).doesNotExist();

    Result next = run(otherSeed);
    assertThat(next.exit()).as(next.log()).isOne();
    assertThat(next.summary()).contains("1 passed, 0 failed", "graveyard/");
  }

  @Tag("nightly")
  @Test
  void aCommittedFailureIsRedWithTheBugAndGreenWithoutIt() throws Exception {
    Path tests = Files.createDirectory(project.resolve("tests"));
    Files.writeString(
        tests.resolve("votes.yaml"),
        """
        name: votes
        system: { protocol: raft, nodes: 3, flaw: R04 }
        """);
    String search =
        "--seeds 200 --stop-after 1 --shrink-runs 50 --no-canary --no-likelihood --jobs 1";
    Map<String, String> everyCommit =
        Map.of("scenarios", "tests/*.yaml", "options", "--seeds 1001..1002" + QUICK);

    Result found = run(Map.of("scenarios", "tests/*.yaml", "options", search));
    assertThat(found.exit()).as(found.log()).isOne();
    try (Stream<Path> files = Files.walk(found.artifact())) {
      Files.copy(
          files.filter(file -> file.endsWith("minimal.yaml")).findFirst().orElseThrow(),
          tests.resolve("minimal.yaml"));
    }
    assertRed(run(everyCommit));

    replaceInAll(tests, "flaw: R04", "flaw: none");
    Result fixed = run(everyCommit);
    assertThat(fixed.exit()).as(fixed.log()).isZero();
    assertThat(fixed.summary()).contains("pass: votes\n", "pass: votes-minimal\n");
    assertThat(fixed.artifact().resolve("fuzz.xml")).content().doesNotContain("<failure", "<error");

    replaceInAll(tests, "flaw: none", "flaw: R04");
    assertRed(run(everyCommit));
  }

  private static void assertRed(Result result) {
    assertThat(result.exit()).as(result.log()).isOne();
    assertThat(result.log()).contains("replay: faultline run tests/minimal.yaml");
    assertThat(result.summary())
        .contains("violation: votes-minimal", "violation: votes\n", "graveyard/");
    assertThat(result.artifact().resolve("fuzz.xml")).content().contains("<failure");
  }

  private static void replaceInAll(Path scenarios, String text, String replacement)
      throws IOException {
    try (Stream<Path> files = Files.list(scenarios)) {
      for (Path file : files.toList()) {
        Files.writeString(file, Files.readString(file).replace(text, replacement));
      }
    }
  }

  @Test
  void eachLineOfTheClassPathIsAnEntry() throws Exception {
    Files.createDirectory(project.resolve("my classes"));
    Files.createFile(project.resolve("my classes/unused.txt"));

    Result result = run(Map.of("scenarios", "raft/calm", "classpath", "my classes\nno such.jar\n"));

    assertThat(result.exit()).isEqualTo(64);
    assertThat(result.log()).contains("no such.jar").doesNotContain("my classes");
  }

  @Test
  void aProgramInTheOptionsNeedsNoScenario() throws Exception {
    Result result = run(Map.of("options", "--bin node.py --help"));

    assertThat(result.exit()).as(result.log()).isZero();
    assertThat(result.log()).contains("Usage: faultline fuzz");
  }

  @Test
  void byDefaultItTakesTheReleaseOfItsOwnRepository() throws Exception {
    String version = BuildMachine.VERSION;
    String name = "faultline-" + version + "-linux-x86_64.tar.gz";
    Path release = folder.resolve("server/owner/repository/releases/download/v" + version);
    Files.copy(archive, Files.createDirectories(release).resolve(name));
    Path sums = release.resolve("SHA256SUMS");
    HttpServer server =
        SimpleFileServer.createFileServer(
            new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
            folder.resolve("server"),
            SimpleFileServer.OutputLevel.NONE);
    server.start();
    try {
      String url = "http://localhost:" + server.getAddress().getPort();
      Map<String, String> inputs = Map.of("scenarios", "raft/calm", "options", "--help");
      runner.comeFrom(url, "owner/repository");
      assertRefused(runner.run(inputs), "cannot download " + url);

      Files.writeString(sums, "0".repeat(64) + "  " + name + "\n");
      assertRefused(runner.run(inputs), name + " has " + sha256());

      Files.writeString(sums, "0".repeat(64) + "  other.zip\n" + sha256() + "  " + name + "\n");
      Result result = runner.run(inputs);
      assertThat(result.exit()).as(result.log()).isZero();
      assertThat(result.log()).contains("Usage: faultline fuzz");

      assertRefused(run(Map.of("archive", url + "/a.tar.gz")), "sha256: expected the checksum of");
    } finally {
      server.stop(0);
    }
  }

  @Test
  void aWrongChecksumStopsItBeforeUnpacking() throws Exception {
    Result result = run(Map.of("scenarios", "raft/calm", "sha256", "0".repeat(64)));

    assertRefused(result, "an archive.tar.gz has " + sha256());
    assertThat(folder.resolve("run 1/temp")).isDirectoryNotContaining(ActionTest::isUnpacked);
  }

  @Test
  void missingAndBadInputsAreNamed() throws Exception {
    assertRefused(run(Map.of()), "scenarios: expected at least one scenario");
    assertRefused(run(Map.of("command", "sweep")), "command: expected fuzz or run");
    assertRefused(run(Map.of("archive", "")), "archive: expected a path or URL");
    assertRefused(run(Map.of("archive", "absent.zip")), "there is no file 'absent.zip'");
    assertRefused(run(Map.of("sha256", "abc")), "expected 64 hexadecimal digits");
    assertRefused(run(Map.of("scenarios", "raft/calm", "options", "--set 'a")), "not closed");
  }

  private Result run(Map<String, String> inputs) throws IOException, InterruptedException {
    Map<String, String> all = new HashMap<>(inputs);
    all.putIfAbsent("archive", "an archive.tar.gz");
    return runner.run(all);
  }

  private static void assertRefused(Result result, String message) {
    assertThat(result.exit()).as(result.log()).isEqualTo(64);
    assertThat(result.log()).contains("::error title=Faultline::", message);
    assertThat(result.artifact()).doesNotExist();
  }

  private static boolean isUnpacked(Path download) {
    return Files.exists(download.resolve("faultline-test"));
  }

  private String sha256() throws Exception {
    return HexFormat.of()
        .formatHex(MessageDigest.getInstance("SHA-256").digest(Files.readAllBytes(archive)));
  }
}
