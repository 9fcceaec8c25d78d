package dev.faultline.library;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.check.Verdict;
import dev.faultline.compat.PinnedFingerprints;
import dev.faultline.execution.UntestedRuns;
import dev.faultline.scenario.PreparedRun;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.file.ScenarioLoader;
import dev.faultline.simulation.Options;
import dev.faultline.simulation.RunResult;
import dev.faultline.simulation.Simulation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

@Execution(ExecutionMode.CONCURRENT)
class LibraryTest {
  private static final Path LIBRARY =
      Path.of(System.getProperty("faultline.root", ".")).resolve("scenarios/library");
  static final Protocols PROTOCOLS = Protocols.installed();
  private static final PinnedFingerprints PINNED = PinnedFingerprints.committed();

  /** Several tests read the whole library, and loading it takes seconds. */
  private static final Map<Path, Scenario> LOADED = new ConcurrentHashMap<>();

  static List<Path> scenarios() throws IOException {
    try (Stream<Path> files = Files.walk(LIBRARY)) {
      return files.filter(file -> file.toString().endsWith(".yaml")).sorted().toList();
    }
  }

  /** The scenarios whose names begin with a match of {@code faultline.library.only}, or all. */
  static List<Path> selected() throws IOException {
    Pattern only = Pattern.compile(System.getProperty("faultline.library.only", ""));
    return scenarios().stream().filter(file -> only.matcher(name(file)).lookingAt()).toList();
  }

  private static String name(Path file) {
    return file.getParent().getFileName()
        + "/"
        + file.getFileName().toString().replace(".yaml", "");
  }

  static Scenario load(Path file) {
    return LOADED.computeIfAbsent(file, key -> new ScenarioLoader(PROTOCOLS).load(key, List.of()));
  }

  static RunResult run(PreparedRun run) {
    Options options = Options.DEFAULT.checking(Optional.of(run.invariants()), run.validations());
    return new Simulation(run.deployment(), run.settings(), options).run();
  }

  @Tag("system")
  @ParameterizedTest(name = "{0}")
  @MethodSource("selected")
  void endsAsItSays(Path file) throws IOException {
    PreparedRun prepared = load(file).prepare(PROTOCOLS);
    RunResult result = UntestedRuns.judge(load(file), run(prepared), prepared.deployment().names());
    if (Boolean.getBoolean("faultline.compat.update")) {
      PINNED.update(
          name(file), result.fingerprint(), System.getProperty("faultline.compat.reason", ""));
    }
    assertThat(prepared.expectation().metBy(result))
        .as(() -> result.verdict() + " " + result.violations() + " " + result.undecided())
        .isTrue();
    assertThat(result.verdict()).isNotEqualTo(Verdict.UNDECIDED);
    assertThat(result.traffic().outcomes().total()).isPositive();
    assertThat(result.violations())
        .allSatisfy(violation -> Subjects.assertShared(prepared.invariants(), violation));
    PINNED.check(name(file), result.fingerprint());
  }

  @Test
  void everyPinnedScenarioIsStillThere() throws IOException {
    assertThat(PINNED.scenarios()).hasSizeGreaterThanOrEqualTo(410);
    assertThat(scenarios()).map(LibraryTest::name).containsAll(PINNED.scenarios());
  }

  @Test
  @DisplayName("the names of scenarios are different, and each says what it is about")
  void namesAndSubjects() throws IOException {
    List<Scenario> all = scenarios().stream().map(LibraryTest::load).toList();
    assertThat(all).hasSizeGreaterThanOrEqualTo(14);
    assertThat(all).extracting(Scenario::name).doesNotHaveDuplicates();
    assertThat(all).allSatisfy(scenario -> assertThat(scenario.about()).hasSizeGreaterThan(30));
  }
}
