package dev.faultline.compat;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.execution.CompletedRun;
import dev.faultline.output.support.ExitCode;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.file.ScenarioLoader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The library files, as each release wrote them, stand for the files of its users. */
@Execution(ExecutionMode.CONCURRENT)
class ReleasedLibraryTest {
  private static final Protocols PROTOCOLS = Protocols.installed();
  private static final Path LIBRARY = Release.ROOT.resolve("scenarios/library");
  private static final Path EXCEPTIONS = Release.COMPAT.resolve("exit-codes.txt");

  /** A scenario in the library of a release. */
  record Released(Release release, String name) {
    /** A release's folder has only the files that it added or changed. */
    Path file() {
      return Release.ALL.subList(0, Release.ALL.indexOf(release) + 1).reversed().stream()
          .map(each -> each.file("library/" + name + ".yaml"))
          .filter(Files::exists)
          .findFirst()
          .orElseThrow(() -> new AssertionError(this + " is not stored"));
    }

    @Override
    public String toString() {
      return release + " " + name;
    }
  }

  /** Returns the scenarios that {@code faultline.library.only} selects, latest release first. */
  private static List<Released> selected() {
    Pattern only = Pattern.compile(System.getProperty("faultline.library.only", ""));
    return all().stream().filter(each -> only.matcher(each.name()).lookingAt()).toList();
  }

  private static List<Released> all() {
    List<Released> all = new ArrayList<>();
    for (Release release : Release.ALL.reversed()) {
      PinnedFingerprints.read(release.file(PinnedFingerprints.FILE))
          .forEach((name, pin) -> all.add(new Released(release, name)));
    }
    return all;
  }

  /** Leaves out what a later release has too, or the library, which {@code LibraryTest} runs. */
  private static List<Released> distinct(List<Released> scenarios) throws IOException {
    Set<String> seen = new HashSet<>();
    List<Released> distinct = new ArrayList<>();
    for (Released each : scenarios) {
      seen.add(settings(LIBRARY.resolve(each.name() + ".yaml")));
      if (seen.add(settings(each.file()))) {
        distinct.add(each);
      }
    }
    return distinct;
  }

  private static String settings(Path file) throws IOException {
    return Files.readString(file).replaceAll("(?m)^( *#|about:).*\n", "");
  }

  static List<Released> edited() throws IOException {
    return distinct(selected());
  }

  /** The tests of each release required that its library ends as expected. */
  @Tag("nightly")
  @ParameterizedTest(name = "{0}", allowZeroInvocations = true)
  @MethodSource("edited")
  void aFileHasTheExitCodeOfItsRelease(Released scenario) {
    CompletedRun run = run(scenario);

    assertThat(ExitCode.of(run))
        .as(() ->
            run.result().violations() + " " + run.result().undecided() + "; see " + EXCEPTIONS)
        .isEqualTo(exceptions().getOrDefault(scenario.toString(), ExitCode.AS_EXPECTED));
  }

  @Test
  void everyReleasedFileIsStoredAndEveryExceptionIsOfOneThatIsRun() throws IOException {
    assertThat(distinct(all())).map(Released::toString).containsAll(exceptions().keySet());
  }

  private static Map<String, Integer> exceptions() {
    Map<String, Integer> codes = new HashMap<>();
    for (String line : Release.lines(EXCEPTIONS)) {
      String[] parts = line.strip().split(" +", 4);
      assertThat(parts).as("release, scenario, exit code and the wrong result").hasSize(4);
      codes.put(parts[0] + " " + parts[1], Integer.parseInt(parts[2]));
    }
    return codes;
  }

  private static CompletedRun run(Released released) {
    Scenario scenario = new ScenarioLoader(PROTOCOLS).load(released.file(), List.of());
    return new dev.faultline.execution.Execution(scenario, PROTOCOLS, /* keepGoing= */ false)
        .run(share -> {});
  }
}
