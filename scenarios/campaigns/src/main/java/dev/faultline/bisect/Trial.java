package dev.faultline.bisect;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * One test of a bisection: it builds the checked-out revision and runs the failing scenario on it.
 *
 * @param failure the scenario file
 * @param folder the working directory of the build and the run
 * @param program the command that starts Faultline
 * @param build a shell command; empty when nothing has to be built
 * @param classPath the class path of custom protocols
 */
public record Trial(
    Path failure,
    Path folder,
    List<String> program,
    Optional<String> build,
    Optional<String> classPath) {
  /** Exit codes up to this one mean pass, violation or undecided; others carry no result. */
  private static final int MAX_VERDICT_CODE = 2;

  public Trial {
    program = List.copyOf(program);
  }

  public Outcome outcome() {
    if (!Files.isDirectory(folder)) {
      return new Outcome.Skipped("has no folder " + folder.getFileName());
    }
    try {
      if (build.isPresent()) {
        ProcessResult built = ProcessResult.of(folder, List.of("sh", "-c", build.get()));
        if (built.code() != 0) {
          return new Outcome.Skipped("does not build: " + built.lastLine());
        }
      }
      return run();
    } catch (IOException e) {
      return new Outcome.Skipped("cannot be run: " + e.getMessage());
    }
  }

  private Outcome run() throws IOException {
    List<String> command = new ArrayList<>(program);
    command.addAll(List.of("run", failure.toString(), "--no-files", "--json"));
    classPath.ifPresent(path -> command.addAll(List.of("--classpath", path)));
    ProcessResult ran = ProcessResult.of(folder, command);
    return ran.code() <= MAX_VERDICT_CODE
        ? Outcome.of(ran.output())
        : new Outcome.Skipped(ran.lastLine());
  }
}
