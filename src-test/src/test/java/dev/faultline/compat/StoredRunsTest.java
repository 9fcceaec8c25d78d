package dev.faultline.compat;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.cli.InProcess;
import dev.faultline.cli.InProcess.Done;
import dev.faultline.sweep.RunSummary;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.json.JsonMapper;

/** What the release wrote, and what was written against it, works with this build. */
class StoredRunsTest {
  private static final String SAME_RUN = "the same run: the fingerprint is the recorded one";

  @TempDir private Path folder;

  static List<String> recordings() throws IOException {
    return namesIn("recordings");
  }

  static List<String> failures() throws IOException {
    return namesIn("failures");
  }

  private static List<String> namesIn(String name) throws IOException {
    try (Stream<Path> files = Files.list(Release.FIRST.file(name))) {
      return files.map(file -> file.getFileName().toString()).sorted().toList();
    }
  }

  private static String stored(String name) {
    return Release.FIRST.file(name).toString();
  }

  @Test
  void everyProtocolOfTheReleaseHasARecordingAndAFailure() throws IOException {
    List<String> protocols =
        PinnedFingerprints.read(Release.FIRST.file(PinnedFingerprints.FILE)).keySet().stream()
            .map(scenario -> scenario.substring(0, scenario.indexOf('/')))
            .distinct()
            .toList();
    assertThat(recordings()).containsAll(protocols);
    assertThat(failures()).map(name -> name.replace(".yaml", "")).containsAll(protocols);
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("recordings")
  void aRecordingReplaysWithItsFingerprint(String name) {
    Done done = InProcess.run("replay", stored("recordings/" + name));

    assertThat(done.output()).contains(SAME_RUN);
    assertThat(done.exit()).as(done.output()).isZero();
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("failures")
  void aMinimalFailureIsTheSameRunAndStillFails(String name) {
    String fingerprint =
        Release.lines(Release.FIRST.file("failure-fingerprints.txt")).stream()
            .filter(line -> line.startsWith(name + " "))
            .map(line -> line.substring(name.length() + 1))
            .findFirst()
            .orElseThrow();
    Done done = InProcess.run("replay", stored("failures/" + name));

    assertThat(done.output()).containsIgnoringWhitespaces("is broken, as it was found");
    assertThat(done.output()).contains(fingerprint);
    assertThat(done.exit()).as(done.output()).isEqualTo(1);
  }

  @Test
  void theEntriesOfASweepJournalCanBeRead() {
    List<RunSummary> runs =
        Release.lines(Release.FIRST.file("sweep/runs.journal")).stream()
            .map(line -> JsonMapper.shared().readValue(line.split(" ", 3)[2], RunSummary.class))
            .toList();

    assertThat(runs).hasSize(2).allSatisfy(run -> assertThat(run.succeeded()).isPositive());
  }

  /** A journal's keys include a digest of the code, so another build repeats the runs. */
  @Test
  void aSweepContinuesInTheFolderOfTheReleaseAndKeepsItsEntries() throws IOException {
    Path sweep = Files.createDirectories(folder.resolve("balancer-calm/sweep-policy"));
    for (String journal : namesIn("sweep")) {
      Files.copy(Path.of(stored("sweep/" + journal)), sweep.resolve(journal));
    }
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

  @Test
  void theExampleCompilesAndReplaysItsRecordings() throws IOException {
    assertThat(Javac.errors(Release.FIRST.file("example/src"), folder)).isEmpty();
    String classPath = folder + File.pathSeparator + stored("example/src/main/resources");

    for (String name : List.of("crashes", "hasty")) {
      Done done =
          InProcess.run("replay", stored("example/recordings/" + name), "--classpath", classPath);
      assertThat(done.output()).contains(SAME_RUN);
      assertThat(done.exit()).as(done.output()).isZero();
    }
  }
}
