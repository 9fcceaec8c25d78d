package dev.faultline.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.outside.Guest;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A library of {@code --classpath} that reads the real clock. */
@Tag("system")
class OutsideCallTest {
  private static final String LIBRARY =
      """
      package org.lib;
      public class Library {
        public static void call(int which) {
          System.nanoTime();
        }
      }
      """;

  private static final String FINDING =
      "n1 reads the real clock: org.lib.Library.call (Library.java:4) calls System.nanoTime()";

  @TempDir private Path folder;
  private Shell shell;
  private String classPath;
  private String scenario;

  @BeforeEach
  void compile() {
    Path classes = folder.resolve("classes");
    Guest.compile(classes, Map.of("org/lib/Library.java", LIBRARY));
    shell = Shell.in(folder);
    classPath = classes.toString();
    scenario = shell.write("guest.yaml", Guest.scenario(0)).toString();
  }

  @Test
  @DisplayName("every command tells the same")
  void everyCommandTellsTheSame() {
    Shell.Answer run = command("run", "--verify", "--out", folder.resolve("out").toString());
    assertThat(run.code()).as(run.err()).isEqualTo(1);
    assertThat(run.out()).contains("VIOLATION  guest", "determinism  at 0.001 s, event 2", FINDING);

    String recorded = shell.results("guest", 1).toString();
    assertThat(shell.run("replay", recorded, "--classpath", classPath).out())
        .contains(FINDING, "the same run");
    assertThat(command("explain").out())
        .contains(FINDING, "n1 has its timer call fire, and reaches out of the simulation");
    assertThat(command("compare", "--with", "network.latency=20ms", "--no-files").out())
        .containsPattern("guest .* VIOLATION");
    assertThat(
            command(
                    "fuzz",
                    "--seeds",
                    "3",
                    "--no-canary",
                    "--no-shrink",
                    "--out",
                    folder.resolve("out").toString())
                .out())
        .contains(FINDING, "seeds         1, 2, 3");
    shell = shell.typing("step");
    assertThat(command("debug").out())
        .contains("determinism: n1 reads the real clock: org.lib.Library.call (Library.java:4)");
  }

  @Test
  @DisplayName("a scenario can expect it")
  void aScenarioCanExpectIt() {
    Shell.Answer run = command("run", "--no-files", "--set", "expect={ violation: determinism }");
    assertThat(run.out()).contains("VIOLATION, as expected");
    assertThat(run.code()).isZero();
  }

  private Shell.Answer command(String command, String... more) {
    List<String> words = new ArrayList<>(List.of(command, scenario, "--classpath", classPath));
    words.addAll(List.of(more));
    return shell.run(words.toArray(String[]::new));
  }
}
