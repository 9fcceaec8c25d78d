package dev.faultline.cli;

import static dev.faultline.testkit.ProbeProtocol.Behaviour.LOOPING;
import static dev.faultline.testkit.ProbeProtocol.Behaviour.SOUND;
import static dev.faultline.testkit.ProbeProtocol.Behaviour.STARTING;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.cli.Shell.Answer;
import dev.faultline.output.support.ExitCode;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("system")
class DebugCommandTest {
  @TempDir private Path folder;
  private Shell shell;

  @BeforeEach
  void open() {
    shell = Shell.in(folder);
  }

  @Test
  @DisplayName("commands from a pipe are seen with their answers, and quit ends them")
  void piped() {
    Answer answer = shell.typing("step", "quit", "step").probe("debug", shell.scenario(SOUND));

    assertThat(answer.code()).isZero();
    assertThat(answer.err()).isEmpty();
    assertThat(answer.out())
        .matches("(?s)sound, seed 1; .*commands\n#4 0\\.000 s> step\n#5  .*\n#5 .* s> quit\n");
  }

  @Test
  @DisplayName("a bad command line gets one line")
  void usageError() {
    assertThat(shell.run("debug", "nothing").code()).isEqualTo(ExitCode.BAD_INPUT);
    Answer seed = shell.probe("debug", shell.scenario(SOUND), "--seed", "x");
    assertThat(seed.code()).isEqualTo(ExitCode.BAD_INPUT);
    assertThat(seed.err()).hasLineCount(1);
  }

  @Test
  @DisplayName("a saved scenario comes with the command that runs it, and replaces only its own")
  void save() {
    Path mine = shell.write("mine.yaml", "precious");
    Path fresh = folder.resolve("fresh.yaml");
    Answer answer =
        shell
            .typing(
                "step",
                "crash n1",
                "save " + mine,
                "save " + folder,
                "save " + fresh,
                "save " + fresh)
            .probe("debug", shell.scenario(SOUND));

    assertThat(answer.out())
        .contains("cannot write " + mine + ": the file already exists")
        .contains("cannot write " + folder + ": it is a folder")
        .containsSubsequence(
            "./faultline run " + fresh + " --classpath ", "./faultline run " + fresh);
    assertThat(mine).hasContent("precious");
    assertThat(shell.probe("run", fresh, "--no-files").out()).contains("crash n1");
  }

  @Test
  @DisplayName("a handler that never returns is told, and the session goes on before it")
  void stuck() {
    Answer answer =
        shell
            .typing("run", "back")
            .probe("debug", shell.scenario(LOOPING), "--hang-after", "100ms");

    assertThat(answer.code()).isZero();
    assertThat(answer.out())
        .containsSubsequence(
            "> run\na handler of seed 1 never returned, after event ", "> back\n#");
  }

  @Test
  @DisplayName("a system that never finishes starting is a failure")
  void neverStarts() {
    Answer answer = shell.probe("debug", shell.scenario(STARTING), "--hang-after", "100ms");

    assertThat(answer.code()).isEqualTo(ExitCode.NOT_AS_EXPECTED);
    assertThat(answer.err()).contains("never returned, at the start");
  }
}
