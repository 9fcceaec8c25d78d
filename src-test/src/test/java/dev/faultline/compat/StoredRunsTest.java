package dev.faultline.compat;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.cli.InProcess;
import dev.faultline.cli.InProcess.Done;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.file.ScenarioLoader;
import dev.faultline.sweep.RunSummary;
import dev.faultline.values.Semantics;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.dataformat.yaml.YAMLMapper;

/** What the releases wrote, and what was written against them, works with this build. */
@Tag("system")
class StoredRunsTest {
  private static final String SAME_RUN = "the same run: the fingerprint is the recorded one";
  private static final String SAME_VERDICT = "replayed with the verdict";
  private static final ScenarioLoader LOADER = new ScenarioLoader(Protocols.installed());

  @TempDir private Path folder;

  static Stream<Arguments> recordings() {
    return entriesOf("recordings");
  }

  static Stream<Arguments> failures() {
    return entriesOf("failures");
  }

  static Stream<Arguments> regressions() {
    return entriesOf("graveyard");
  }

  static Stream<Arguments> sweeps() {
    return entriesOf("sweep");
  }

  private static Stream<Arguments> entriesOf(String folder) {
    return Release.ALL.stream()
        .flatMap(release ->
            release.files(folder).stream()
                .map(entry -> Arguments.of(release, Named.of(name(entry), entry))));
  }

  private static String name(Path entry) {
    return entry.getFileName().toString();
  }

  private static List<String> namesIn(String folder) {
    return Release.ALL.stream()
        .flatMap(release -> release.files(folder).stream())
        .map(entry -> name(entry).replace(".yaml", ""))
        .toList();
  }

  private static String stored(String name) {
    return Release.FIRST.file(name).toString();
  }

  @Test
  void everyReleasedProtocolHasARecordingAndAFailure() {
    List<String> protocols =
        PinnedFingerprints.read(Release.LATEST.file(PinnedFingerprints.FILE)).keySet().stream()
            .map(scenario -> scenario.substring(0, scenario.indexOf('/')))
            .distinct()
            .toList();
    assertThat(namesIn("recordings")).containsAll(protocols);
    assertThat(namesIn("failures")).containsAll(protocols);
  }

  /** Every pinned recording ended as its scenario expects. */
  @ParameterizedTest(name = "{0} {1}")
  @MethodSource("recordings")
  void aRecordingKeepsItsVerdict(Release release, Path recording) throws IOException {
    Done done = InProcess.run("replay", recording.toString());

    assertReplayed(release, done);
    assertThat(done.exit()).as(done.output()).isZero();
    assertLoadsWhole(release, recording.resolve("scenario.yaml"));
  }

  private static void assertReplayed(Release release, Done done) {
    assertThat(done.output().replaceAll("\\s+", " "))
        .containsAnyOf(
            SAME_RUN, release.semantics() == Semantics.CURRENT ? SAME_RUN : SAME_VERDICT);
  }

  /** The loader refuses unknown keys, so only the lists of a file could be cut short. */
  private static void assertLoadsWhole(Release release, Path file) throws IOException {
    Scenario scenario = LOADER.load(file, List.of());
    JsonNode written = YAMLMapper.shared().readTree(Files.readString(file));

    assertThat(scenario.semantics()).isEqualTo(release.semantics());
    assertThat(scenario.faults()).hasSize(written.path("faults").size());
    assertThat(scenario.operations()).hasSize(written.path("operations").size());
  }

  @ParameterizedTest(name = "{0} {1}")
  @MethodSource("failures")
  void aMinimalFailureReproducesItsCheck(Release release, Path failure) throws IOException {
    Done done = InProcess.run("replay", failure.toString());

    assertThat(done.output()).containsIgnoringWhitespaces("is broken, as it was found");
    assertThat(done.exit()).as(done.output()).isEqualTo(1);
    assertLoadsWhole(release, failure);
    if (release.semantics() == Semantics.CURRENT) {
      assertThat(done.output())
          .contains(
              PinnedFingerprints.read(release.file("failure-fingerprints.txt"))
                  .get(name(failure))
                  .fingerprint());
    }
  }

  @Test
  void anOlderFailureDoesNotPassBecauseItsTimingChanged() {
    String failure = Release.COMPAT.resolve("587f5d9e/failures/primary-backup.yaml").toString();

    Done ownSeed = InProcess.run("run", failure, "--no-files", "--set", "semantics=9");
    Done older = InProcess.run("run", failure, "--no-files");

    assertThat(ownSeed.exit()).as(ownSeed.output()).isZero();
    assertThat(older.exit()).as(older.output()).isEqualTo(1);
    assertThat(older.output()).contains("primary-backup/loss-within-lag");
    assertThat(InProcess.run("explain", failure).output()).contains("--seed 909");
  }

  @Test
  void anOlderFailureInTheCorpusDoesNotPassBecauseItsTimingChanged() throws IOException {
    String[] fuzz = {
      "fuzz", "link/calm", "--seeds=1", "--no-canary", "--jobs=1", "--out=" + folder
    };
    // The first campaign claims the folder, so that the second accepts any file in its corpus.
    InProcess.run(fuzz);
    Path corpus = Files.createDirectories(folder.resolve("link-calm/fuzz/graveyard"));
    Files.copy(Release.FIRST.file("failures/primary-backup.yaml"), corpus.resolve("older.yaml"));

    Done campaign = InProcess.run(fuzz);

    assertThat(campaign.output()).containsPattern("still fails +primary-backup/loss-within-lag");
    assertThat(campaign.exit()).as(campaign.output()).isEqualTo(1);
  }

  @Test
  void anOlderFailureThatWasOnlyRecordedDoesNotPassEither() throws IOException {
    String[] fuzz = {
      "fuzz", "link/calm", "--seeds=1", "--no-canary", "--jobs=1", "--out=" + folder
    };
    InProcess.run(fuzz);
    String minimal = Files.readString(Release.FIRST.file("failures/primary-backup.yaml"));
    String recording =
        minimal.substring(0, minimal.indexOf("found:"))
            + "recorded: { version: 0.1.0+587f5d9, fingerprint: d2064ed224f4fd69 }";
    Path entry = Files.createDirectories(folder.resolve("link-calm/fuzz/graveyard/older"));
    Path found = Files.writeString(entry.resolve("found.yaml"), recording);
    Path ofAnyRun = Files.writeString(folder.resolve("scenario.yaml"), recording);

    assertThat(InProcess.run("run", ofAnyRun.toString(), "--no-files").exit()).isZero();
    assertThat(InProcess.run("run", found.toString(), "--no-files").exit()).isEqualTo(1);
    assertThat(InProcess.run("run", ofAnyRun.toString(), "--no-files", "--seed", "909").exit())
        .isEqualTo(1);
    assertThat(InProcess.run(fuzz).output())
        .containsPattern("still fails +primary-backup/loss-within-lag")
        .contains("found.yaml --seed 909");
  }

  @Test
  void anOlderRecordingWithAnotherVerdictIsUndecided() throws IOException {
    String recording =
        Files.readString(Release.COMPAT.resolve("587f5d9e/recordings/raft/scenario.yaml"));
    // Another fingerprint stands for a run that a correction has changed.
    Files.writeString(
        folder.resolve("scenario.yaml"), recording.replace("d2064ed224f4fd69", "a2064ed224f4fd69"));
    Files.writeString(folder.resolve("result.json"), "{ \"verdict\": \"violation\" }");

    Done done = InProcess.run("replay", folder.toString());

    assertThat(done.output())
        .containsIgnoringWhitespaces("another verdict: pass, recorded as violation")
        .containsIgnoringWhitespaces("earlier 'semantics'")
        .doesNotContainIgnoringCase("nondeterminis");
    assertThat(done.exit()).isEqualTo(2);

    Files.delete(folder.resolve("result.json"));
    Path found = Files.move(folder.resolve("scenario.yaml"), folder.resolve("found.yaml"));
    assertThat(InProcess.run("replay", found.toString()).exit()).isEqualTo(2);
  }

  @ParameterizedTest(name = "{0} {1}")
  @MethodSource("regressions")
  void aCampaignRerunsTheRegressionCorpusOfARelease(Release release, Path entry)
      throws IOException {
    Path copy = folder.resolve("link-calm/fuzz/graveyard").resolve(name(entry));
    copyFiles(entry, copy);

    Done campaign =
        InProcess.run(
            "fuzz",
            "link/calm",
            "--set=system.flaw=W02",
            "--seeds=1",
            "--no-canary",
            "--jobs=1",
            "--out=" + folder);

    assertThat(campaign.output()).containsPattern("still fails +link/exactly-once-in-order");
    assertThat(campaign.exit()).as(campaign.output()).isEqualTo(1);
    assertReplayed(release, InProcess.run("replay", copy.resolve("found.yaml").toString()));
    assertThat(LOADER.load(copy.resolve("minimal.yaml"), List.of()).semantics())
        .isEqualTo(release.semantics());
  }

  private static void copyFiles(Path from, Path to) throws IOException {
    Files.createDirectories(to);
    try (Stream<Path> files = Files.list(from)) {
      for (Path file : files.toList()) {
        Files.copy(file, to.resolve(name(file)));
      }
    }
  }

  /** The JSON reader ignores unknown fields, so reading alone would not notice a lost figure. */
  @ParameterizedTest(name = "{0} {1}")
  @MethodSource("sweeps")
  void theEntriesOfASweepJournalAreReadWithAllTheirFields(Release release, Path sweep) {
    JsonMapper json = JsonMapper.shared();
    List<String> lines = Release.lines(sweep.resolve("runs.journal"));

    assertThat(lines).hasSize(2);
    for (String line : lines) {
      String stored = line.split(" ", 3)[2];
      RunSummary run = json.readValue(stored, RunSummary.class);
      assertThat(run.succeeded()).isPositive();
      assertThat(Fields.ofJson(json.writeValueAsString(run)).paths())
          .containsAll(Fields.ofJson(stored).paths());
    }
  }

  /** A journal's keys include a digest of the code, so another build repeats the runs. */
  @Test
  void aSweepContinuesInTheFolderOfTheReleaseAndKeepsItsEntries() throws IOException {
    Path sweep = folder.resolve("balancer-calm/sweep-policy");
    copyFiles(Release.FIRST.file("sweep/balancer"), sweep);
    List<String> before = Release.lines(sweep.resolve("runs.journal"));

    Done done =
        InProcess.run(
            "sweep",
            "balancer/calm",
            "--set=duration=3s",
            "--set=faults=[{ at: 1s, for: 1s, crash: { target: s1 } }]",
            "--vary=system.config.policy=random,p2c",
            "--out=" + folder);

    assertThat(done.exit()).as(done.output()).isZero();
    assertThat(Release.lines(sweep.resolve("runs.journal"))).containsAll(before).hasSize(4);
    assertThat(sweep.resolve("sweep.csv")).content().contains("random", "p2c");
  }

  /** Several of these files omit checks, and one hides a violation in that way. */
  @Test
  void aStoredRunKeepsItsResultAndItsOwnChecks() throws IOException {
    Release release = Release.of("50d419b1b");
    assertThat(Javac.errors(release.file("user-protocol/src"), folder)).isEmpty();
    String classPath = folder + File.pathSeparator + release.file("user-protocol/resources");

    for (String line : Release.lines(release.file("results.txt"))) {
      List<String> pinned = List.of(line.split(" ", -1));
      Path file = release.file(pinned.getFirst());
      Done done = InProcess.run("run", file.toString(), "-cp", classPath, "--json", "--no-files");
      String json = done.output().replaceAll("(?m)^faultline: .*\\R", "");
      JsonNode result = JsonMapper.shared().readTree(json);
      List<String> checks =
          result.get("checks").values().stream()
              .map(check -> check.get("name").asString())
              .toList();

      assertThat(done.exit()).as(line).isEqualTo(Integer.parseInt(pinned.get(1)));
      if (release.semantics() == Semantics.CURRENT) {
        assertThat(result.get("fingerprint").asString()).as(line).isEqualTo(pinned.get(2));
      }
      assertThat(checks).as(line).containsAll(pinned.subList(3, pinned.size()));
      // Nothing tells generated.yaml, or the file of a run that hung, from a user's scenario.
      if (Release.lines(file).stream().anyMatch(key -> key.matches("(recorded|found):.*"))) {
        assertThat(checks).as(line).hasSize(pinned.size() - 3);
      }
    }
  }

  @Test
  void theExampleCompilesAndReplaysItsRecordings() throws IOException {
    assertThat(Javac.errors(Release.FIRST.file("example/src"), folder)).isEmpty();
    String classPath = folder + File.pathSeparator + stored("example/src/main/resources");

    for (String name : List.of("crashes", "hasty")) {
      Done done =
          InProcess.run("replay", stored("example/recordings/" + name), "--classpath", classPath);
      assertReplayed(Release.FIRST, done);
      assertThat(done.exit()).as(done.output()).isZero();
    }
  }
}
