package dev.faultline.distribution;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** No process of a Maelstrom node outlives the command, however that ends. */
@Tag("system")
class NodeProcessLifetimeTest {
  private static final Duration TIMEOUT = Duration.ofMinutes(2);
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

  @TempDir private Path folder;
  private Process command;
  private List<ProcessHandle> descendants = List.of();

  @AfterEach
  void killWhatIsLeft() {
    descendants.forEach(ProcessHandle::destroyForcibly);
    if (command != null) {
      command.destroyForcibly();
    }
  }

  @Test
  void afterAHang() throws Exception {
    startUntilTheNodeLoops("1s");

    assertThat(exitCode()).as(output()).isEqualTo(1);
    assertThat(output()).contains("VIOLATION", "maelstrom/hang", "seed 1");
    assertThat(descendants).noneMatch(NodeProcessLifetimeTest::isRunning);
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

    await(() -> {
      descendants = command.descendants().toList();
      return hasDescendantWith(LOOP) || !command.isAlive();
    });
    assertThat(hasDescendantWith(LOOP) && hasDescendantWith(SLEEP)).as(output()).isTrue();
  }

  private boolean hasDescendantWith(String argument) {
    return descendants.stream()
        .flatMap(process -> process.info().arguments().stream())
        .anyMatch(arguments -> List.of(arguments).contains(argument));
  }

  private int exitCode() throws InterruptedException {
    assertThat(command.waitFor(TIMEOUT.toSeconds(), TimeUnit.SECONDS)).as("ended").isTrue();
    return command.exitValue();
  }

  private String output() throws IOException {
    return Files.readString(folder.resolve("output"));
  }

  private void awaitTheEndOfAllDescendants() throws InterruptedException {
    await(() -> descendants.stream().noneMatch(NodeProcessLifetimeTest::isRunning));
    assertThat(descendants).noneMatch(NodeProcessLifetimeTest::isRunning);
  }

  /** A container may never reap an orphan. Such a zombie counts as alive, but has no program. */
  private static boolean isRunning(ProcessHandle process) {
    return process.isAlive() && process.info().command().isPresent();
  }

  /** Polls, because nothing announces the start or the end of another process's child. */
  private static void await(BooleanSupplier condition) throws InterruptedException {
    long start = System.nanoTime();
    while (!condition.getAsBoolean() && System.nanoTime() - start < TIMEOUT.toNanos()) {
      Thread.sleep(50);
    }
  }
}
