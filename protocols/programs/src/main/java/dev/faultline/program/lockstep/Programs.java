package dev.faultline.program.lockstep;

import dev.faultline.simulation.external.HangTimer;
import java.io.File;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Finds, runs and watches programs of this machine, in real time. */
public final class Programs {
  private static final Duration LIMIT = Duration.ofMinutes(5);

  private Programs() {}

  /** Ignores relative entries, because a worker has another working directory. */
  public static Optional<Path> onPath(String name) {
    return Stream.of(System.getenv().getOrDefault("PATH", "").split(File.pathSeparator))
        .map(folder -> Path.of(folder, name))
        .filter(file -> file.isAbsolute() && Files.isRegularFile(file) && Files.isExecutable(file))
        .findFirst();
  }

  /** Runs a command to its end, and throws with its output if it fails. */
  public static void run(ProcessBuilder command, Path log, Runnable heartbeat) throws IOException {
    Process process = command.redirectErrorStream(true).redirectOutput(log.toFile()).start();
    try {
      for (long polls = LIMIT.dividedBy(HangTimer.POLL_INTERVAL);
          polls > 0 && !process.waitFor(HangTimer.POLL_INTERVAL.toMillis(), TimeUnit.MILLISECONDS);
          polls--) {
        heartbeat.run();
      }
      if (process.destroyForcibly().waitFor() != 0) {
        String output = new String(Files.readAllBytes(log), StandardCharsets.UTF_8);
        throw new IOException(command.command().getFirst() + " failed: " + output.strip());
      }
    } catch (InterruptedException e) {
      process.destroyForcibly();
      Thread.currentThread().interrupt();
      throw new InterruptedIOException();
    }
  }

  /** Returns whether all threads sleep: none is stopped, or waits for a processor or a disk. */
  public static boolean isAsleep(long pid) {
    try (Stream<Path> threads = Files.list(Path.of("/proc/" + pid + "/task"))) {
      for (Path thread : threads.toList()) {
        if (!Files.readString(thread.resolve("stat"), StandardCharsets.ISO_8859_1)
            .contains(") S ")) {
          return false;
        }
      }
      return true;
    } catch (IOException | UncheckedIOException threadEnded) {
      return false;
    }
  }
}
