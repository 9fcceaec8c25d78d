package dev.faultline.compat;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.cli.InProcess;
import dev.faultline.cli.InProcess.Done;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The programs that the manual of 1.1.0 shows compile unedited, and do what it says. */
@Tag("system")
class ReleasedProgramsTest {
  private static final Path PROGRAMS = Release.of("50d419b1b").file("programs");

  @TempDir private Path classes;

  @ParameterizedTest(name = "{0} {2}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          store    | store.yaml             |                                         | 0 | store/never-goes-back
          leased   | leased.yaml            |                                         | 0 | leased/exclusive-lease
          tally    | tally.yaml             |                                         | 0 | tally/nothing-pending
          tally    | tally.yaml             | system.flaw=T01                         | 1 | Applied twice
          wary     | balancer/fast-failures | system.config.policy=wary expect=pass   | 0 | PASS
          visits   | job.yaml               | system.config.job.function=first-page   | 1 | VIOLATION
          my-store | scenarios/crashes.yaml |                                         | 0 | linearizable
          my-store | scenarios/crashes.yaml | system.config.properties.skipFsync=true | 1 | (linearizable)
          """)
  void aProgramEndsAsTheManualSays(
      String program, String scenario, @Nullable String settings, int exit, String text)
      throws IOException {
    Path folder = PROGRAMS.resolve(program);
    assertThat(Javac.errors(folder.resolve("src"), classes)).isEmpty();
    Path services = folder.resolve("classes");
    List<String> command = new ArrayList<>(List.of("run", "--no-files"));
    command.add(scenario.endsWith(".yaml") ? folder.resolve(scenario).toString() : scenario);
    command.add(
        "--classpath=" + classes + (Files.exists(services) ? File.pathSeparator + services : ""));
    if (settings != null) {
      Stream.of(settings.split(" ", -1)).forEach(setting -> command.add("--set=" + setting));
    }

    Done done = InProcess.runConcise(command.toArray(String[]::new));

    assertThat(done.exit()).as(done.output()).isEqualTo(exit);
    assertThat(done.output()).containsIgnoringWhitespaces(text);
  }

  @ParameterizedTest
  @ValueSource(strings = {"single-files", "store-maven"})
  void sourcesWithoutACommandCompile(String program) throws IOException {
    assertThat(Javac.errors(PROGRAMS.resolve(program).resolve("src"), classes)).isEmpty();
  }

  @Test
  void theTemplatesOfScenariosPass() {
    Done done =
        InProcess.runConcise(
            "run",
            PROGRAMS.resolve("my-partition.yaml").toString(),
            PROGRAMS.resolve("shop.yaml").toString(),
            "--no-files");

    assertThat(done.exit()).as(done.output()).isZero();
  }
}
