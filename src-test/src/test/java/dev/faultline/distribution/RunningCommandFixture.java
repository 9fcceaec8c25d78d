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
import org.junit.jupiter.api.io.TempDir;

/** A command that runs in the background, and the processes that it has started. */
abstract class RunningCommandFixture {
  private static final Duration TIMEOUT = Duration.ofMinutes(2);

  @TempDir Path folder;
  Process command;
  List<ProcessHandle> descendants = List.of();

  @AfterEach
  void killWhatIsLeft() {
    descendants.forEach(ProcessHandle::destroyForcibly);
    if (command != null) {
      command.destroyForcibly();
    }
  }

  int exitCode() throws InterruptedException {
    assertThat(command.waitFor(TIMEOUT.toSeconds(), TimeUnit.SECONDS)).as("ended").isTrue();
    return command.exitValue();
  }

  String output() throws IOException {
    return Files.readString(folder.resolve("output"));
  }

  void awaitTheEndOfAllDescendants() throws InterruptedException {
    await(() -> descendants.stream().noneMatch(RunningCommandFixture::isRunning));
    assertThat(descendants).noneMatch(RunningCommandFixture::isRunning);
  }

  /** A container may never reap an orphan. Such a zombie counts as alive, but has no program. */
  static boolean isRunning(ProcessHandle process) {
    return process.isAlive() && process.info().command().isPresent();
  }

  /** Polls, because nothing announces the start or the end of another process's child. */
  static void await(BooleanSupplier condition) throws InterruptedException {
    long start = System.nanoTime();
    while (!condition.getAsBoolean() && System.nanoTime() - start < TIMEOUT.toNanos()) {
      Thread.sleep(50);
    }
  }
}
