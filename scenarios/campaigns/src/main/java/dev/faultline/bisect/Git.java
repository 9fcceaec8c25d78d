package dev.faultline.bisect;

import dev.faultline.scenario.ScenarioException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** Runs the Git commands that a bisection needs, with {@code folder} as working directory. */
public record Git(Path folder) {
  /** Finds the repository that contains a folder, or throws {@link ScenarioException}. */
  public static Git around(Path folder) throws IOException {
    ProcessResult root = new Git(folder).run("rev-parse", "--show-toplevel");
    if (root.code() != 0) {
      throw new ScenarioException("bisect: " + folder + " is not in a git repository");
    }
    return new Git(Path.of(root.output().strip()).toRealPath());
  }

  /** Resolves a revision to its full commit hash, or throws {@link ScenarioException}. */
  public String commit(String revision) throws IOException {
    ProcessResult found = run("rev-parse", "--verify", "--quiet", revision + "^{commit}");
    if (found.code() != 0) {
      throw new ScenarioException("bisect: there is no revision '" + revision + "'");
    }
    return found.output().strip();
  }

  /** Returns the first-parent history of a commit, newest first. */
  List<String> firstParents(String commit) throws IOException {
    return require("rev-list", "--first-parent", commit).lines().toList();
  }

  /** Returns the commits that may still be the first bad one, newest first. */
  List<String> candidates() throws IOException {
    return require("rev-list", "refs/bisect/bad", "--not", "--glob=refs/bisect/good-*")
        .lines()
        .toList();
  }

  /** Returns a one-line description of a commit. */
  String describe(String commit) throws IOException {
    return require("show", "-s", "--format=%h %ad %an: %s", "--date=short", commit).strip();
  }

  /** Returns whether tracked files have uncommitted changes. */
  public boolean isChanged() throws IOException {
    return !require("status", "--porcelain", "--untracked-files=no").isBlank();
  }

  /** Runs a command and returns its output; throws if its exit code is not 0. */
  String require(String... arguments) throws IOException {
    ProcessResult finished = run(arguments);
    if (finished.code() != 0) {
      throw new IOException("git " + String.join(" ", arguments) + ": " + finished.lastLine());
    }
    return finished.output();
  }

  ProcessResult run(String... arguments) throws IOException {
    return ProcessResult.of(folder, command(List.of(arguments)));
  }

  /** Runs {@code git bisect run} with the given test command. */
  ProcessResult bisect(List<String> trial, Consumer<String> lines) throws IOException {
    List<String> arguments = new ArrayList<>(List.of("bisect", "run"));
    arguments.addAll(trial);
    return ProcessResult.of(folder, command(arguments), lines);
  }

  private static List<String> command(List<String> arguments) {
    List<String> command = new ArrayList<>(List.of("git"));
    command.addAll(arguments);
    return command;
  }
}
