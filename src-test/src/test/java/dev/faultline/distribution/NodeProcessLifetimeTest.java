package dev.faultline.distribution;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** No process of a Maelstrom node outlives the command, however that ends. */
@Tag("system")
class NodeProcessLifetimeTest extends RunningCommandFixture {
  private static final String LOOP = "while :; do i=$((i + 1)); done";
  private static final String SLEEP = "86400";

  /** Its children ignore the signals that usually end a process, and one makes no system call. */
  private static final String WRAPPER =
      """
      #!/bin/sh
      trap '' HUP INT TERM
      sleep %s &
      sleep 1
      sh -c '%s'
      """
          .formatted(SLEEP, LOOP);

  @Test
  void afterAHang() throws Exception {
    startUntilTheNodeLoops("2s");

    assertThat(exitCode()).as(output()).isEqualTo(1);
    assertThat(output()).contains("VIOLATION", "maelstrom/hang", "seed 1");
    assertThat(descendants).noneMatch(RunningCommandFixture::isRunning);
  }

  @Test
  void afterAnInterrupt() throws Exception {
    startUntilTheNodeLoops("1h");
    new ProcessBuilder("/bin/sh", "-c", "kill -INT " + command.pid()).start().waitFor();

    assertThat(exitCode()).as(output()).isEqualTo(130);
    assertThat(output()).doesNotContain("Exception");
    awaitTheEndOfAllDescendants();
  }

  @Test
  void afterAKill() throws Exception {
    startUntilTheNodeLoops("1h");
    command.destroyForcibly();

    assertThat(exitCode()).as(output()).isEqualTo(137);
    awaitTheEndOfAllDescendants();
  }

  private void startUntilTheNodeLoops(String hangAfter) throws Exception {
    Installation here = Installation.in(folder.resolve("here"));
    Path node = Files.writeString(here.home().resolve("node"), WRAPPER);
    assertThat(node.toFile().setExecutable(true)).isTrue();
    // A build that runs in the background ignores SIGINT, and its children would inherit that.
    String line =
        "env --default-signal=INT ./faultline test -w echo --bin ./node --node-count 1 --no-files"
            + " --hang-after "
            + hangAfter;
    command = here.start(List.of(line.split(" ")), folder.resolve("output"));

    // A hang ends the loop at any moment, so a second look could miss it.
    AtomicBoolean loops = new AtomicBoolean();
    await(() -> {
      descendants = command.descendants().toList();
      loops.set(hasDescendantWith(LOOP) && hasDescendantWith(SLEEP));
      return loops.get() || !command.isAlive();
    });
    assertThat(loops).as(output()).isTrue();
  }

  private boolean hasDescendantWith(String argument) {
    return descendants.stream()
        .flatMap(process -> process.info().arguments().stream())
        .anyMatch(arguments -> List.of(arguments).contains(argument));
  }
}
