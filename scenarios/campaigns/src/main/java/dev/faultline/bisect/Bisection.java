package dev.faultline.bisect;

import dev.faultline.bisect.Outcome.Fails;
import dev.faultline.bisect.Outcome.Passes;
import dev.faultline.bisect.Outcome.Skipped;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;

/** Finds the first commit with a failure, using {@code git bisect run} in a temporary worktree. */
public final class Bisection {
  /** The exit code that aborts {@code git bisect run}; a smaller one would mark the commit bad. */
  public static final int GIVE_UP = 255;

  /** The exit code that makes {@code git bisect run} skip an untestable commit. */
  private static final int SKIP = 125;

  private static final String PREFIX = "faultline: ";

  private final WorkTree tree;
  private final Trial trial;
  private final Function<String, List<String>> step;
  private final Consumer<String> progress;
  private final BooleanSupplier interruption;

  public sealed interface Answer {
    /** This commit introduced the failure. */
    record First(String commit) implements Answer {}

    /** One of these commits introduced the failure; skipped commits prevent narrowing it down. */
    record OneOf(List<String> commits) implements Answer {}

    /** No range between a good and a bad commit was found, for the given reason. */
    record None(String why) implements Answer {}
  }

  /**
   * Creates a bisection.
   *
   * @param step maps the name of the failing check to the command that {@code git bisect run}
   *     executes for each commit
   * @param progress receives a line for each tested commit
   * @param interruption returns true when the user wants to stop with a partial result
   */
  public Bisection(
      WorkTree tree,
      Trial trial,
      Function<String, List<String>> step,
      Consumer<String> progress,
      BooleanSupplier interruption) {
    this.tree = tree;
    this.trial = trial;
    this.step = step;
    this.progress = progress;
    this.interruption = interruption;
  }

  /** Returns the progress line for the commit checked out in the working directory. */
  public static String told(Outcome outcome) throws IOException {
    return PREFIX + line(new Git(Path.of("").toAbsolutePath()), "HEAD", outcome);
  }

  private static String line(Git git, String commit, Outcome outcome) throws IOException {
    return git.require("rev-parse", "--short", commit).strip() + "  " + outcome.describe();
  }

  /** Maps an outcome to the exit code that {@code git bisect run} expects. */
  public static int code(Outcome outcome) {
    return switch (outcome) {
      case Passes passes -> 0;
      case Fails fails -> 1;
      case Skipped skipped -> SKIP;
    };
  }

  /**
   * Runs the bisection.
   *
   * @param bad a commit that shows the failure
   * @param good an ancestor that does not; if empty, the history is searched for one
   */
  public Answer find(String bad, Optional<String> good) throws IOException {
    Answer answer = search(bad, good);
    return answer instanceof Answer.None && interruption.getAsBoolean()
        ? new Answer.None("interrupted before a revision without the failure was found")
        : answer;
  }

  private Answer search(String bad, Optional<String> good) throws IOException {
    return switch (test(bad)) {
      case Passes passes -> new Answer.None("the failure does not happen at the bad revision");
      case Skipped skipped -> new Answer.None("the bad revision cannot be tested");
      case Fails(List<String> checks) ->
          good.isPresent()
              ? from(good.get(), bad, checks.getFirst())
              : searchBackwards(bad, checks.getFirst());
    };
  }

  private Outcome test(String commit) throws IOException {
    Outcome none = new Skipped("interrupted");
    if (interruption.getAsBoolean()) {
      return none;
    }
    tree.checkOut(commit);
    Outcome outcome = trial.outcome();
    if (interruption.getAsBoolean()) {
      return none;
    }
    progress.accept(line(tree.git(), commit, outcome));
    return outcome;
  }

  private Answer from(String good, String bad, String check) throws IOException {
    return switch (test(good).about(check)) {
      case Passes passes -> between(good, bad, check);
      case Skipped skipped -> new Answer.None("the good revision cannot be tested");
      case Fails fails -> new Answer.None("the failure happens at the good revision too");
    };
  }

  /** Goes back 1, 2, 4, … commits until one passes, then bisects from there. */
  private Answer searchBackwards(String bad, String check) throws IOException {
    List<String> history = tree.git().firstParents(bad);
    int last = history.size() - 1;
    for (int back = 1; back < 2 * last; back *= 2) {
      String older = history.get(Math.min(back, last));
      if (test(older).about(check) instanceof Passes) {
        return between(older, bad, check);
      }
    }
    return new Answer.None("the failure happens at every older revision that was tested");
  }

  private Answer between(String good, String bad, String check) throws IOException {
    Git git = tree.git();
    git.require("bisect", "start", bad, good);
    if (git.candidates().size() > 1 && !interruption.getAsBoolean()) {
      ProcessResult finished = git.bisect(step.apply(check), this::forwardProgress);
      // Exit code 2 means that only skipped commits are left.
      if (finished.code() != 0 && finished.code() != 2 && !finished.isInterrupted()) {
        throw new IOException("git bisect run: " + finished.lastLine());
      }
    }
    List<String> candidates = new ArrayList<>();
    for (String candidate : git.candidates()) {
      candidates.add(git.describe(candidate));
    }
    return candidates.size() == 1
        ? new Answer.First(candidates.getFirst())
        : new Answer.OneOf(candidates);
  }

  /** Passes on the progress lines that the bisection steps print, and drops git's own output. */
  private void forwardProgress(String line) {
    if (line.startsWith(PREFIX)) {
      progress.accept(line.substring(PREFIX.length()));
    }
  }
}
