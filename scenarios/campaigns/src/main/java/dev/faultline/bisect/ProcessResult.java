package dev.faultline.bisect;

import dev.faultline.execution.ChildProcessKiller;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/** The exit code, standard output and standard error of a child process. */
record ProcessResult(int code, String output, String errors) {
  /** The exit codes of a process ended by SIGINT or SIGTERM. */
  private static final Set<Integer> INTERRUPTED = Set.of(130, 143);

  /** Runs a command and waits for it. */
  static ProcessResult of(Path folder, List<String> command) throws IOException {
    StringBuilder output = new StringBuilder();
    ProcessResult result = of(folder, command, line -> output.append(line).append('\n'));
    return new ProcessResult(result.code, output.toString(), result.errors);
  }

  /**
   * Runs a command and waits for it. The command is killed if this JVM exits first.
   *
   * @param lines receives the standard output line by line, instead of {@link #output}
   */
  static ProcessResult of(Path folder, List<String> command, Consumer<String> lines)
      throws IOException {
    Path errors = Files.createTempFile("faultline-bisect-", ".txt");
    try {
      ProcessBuilder builder =
          new ProcessBuilder(command).directory(folder.toFile()).redirectError(errors.toFile());
      builder.environment().put("LC_ALL", "C");
      Process process = builder.start();
      ChildProcessKiller killer = ChildProcessKiller.on(process);
      try {
        process.getOutputStream().close();
        process.inputReader(StandardCharsets.UTF_8).lines().forEach(lines);
        return new ProcessResult(
            waitFor(process), "", new String(Files.readAllBytes(errors), StandardCharsets.UTF_8));
      } finally {
        killer.cancel();
      }
    } finally {
      Files.delete(errors);
    }
  }

  private static int waitFor(Process process) throws IOException {
    try {
      return process.waitFor();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      process.destroy();
      throw new IOException("interrupted", e);
    }
  }

  boolean isInterrupted() {
    return INTERRUPTED.contains(code);
  }

  /** Returns the last line of stderr, or else of stdout, or else the exit code. */
  String lastLine() {
    return (output + "\n" + errors)
        .lines()
        .map(String::strip)
        .filter(line -> !line.isEmpty())
        .reduce((first, second) -> second)
        .orElse("exit code " + code);
  }
}
