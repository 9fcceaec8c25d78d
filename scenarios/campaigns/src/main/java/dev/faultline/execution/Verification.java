package dev.faultline.execution;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Verifies determinism. It runs a scenario concurrently in this JVM and in a second one with other
 * settings, and compares message contents, facts, operations and the result.
 *
 * <p>At first both sides report only fingerprints and results. If those differ, both run again and
 * report every step, to find the first one that differs.
 */
public final class Verification {
  /** The option that makes the second JVM print every step. */
  public static final String STEPS = "--steps";

  private final Execution execution;
  private final List<String> twin;
  private final Function<CompletedRun, String> result;

  /** The outcome of the comparison. */
  public sealed interface Finding {
    /** Both runs were the same. */
    record Same(long events) implements Finding {}

    /**
     * The runs differed.
     *
     * @param event the number of the first event that differs
     * @param time of that event, virtual nanoseconds
     * @param what the event as text, as this JVM saw it
     * @param here the step that differs, in this JVM
     * @param there the same step in the second JVM
     */
    record Different(long event, long time, String what, String here, String there)
        implements Finding {}

    /**
     * The runs differed, but the difference did not recur in the step-by-step comparison.
     *
     * @param where describes the first difference
     */
    record Elusive(String where) implements Finding {}
  }

  /**
   * Prepares to compare a run in this JVM with the same run in a second JVM.
   *
   * @param twin the command-line arguments that make the second JVM run the same scenario and print
   *     its {@link #report}
   * @param result formats the result of a run, without the parts that may legitimately differ
   */
  public Verification(
      Execution execution, List<String> twin, Function<CompletedRun, String> result) {
    this.execution = execution;
    this.twin = List.copyOf(twin);
    this.result = result;
  }

  /** Returns what the two JVMs compare first: one checkpoint per line, then the result. */
  public static String report(CompletedRun run, String result) {
    return run.checkpoints().stream()
        .map(Verification::line)
        .collect(Collectors.joining("\n", "", "\n\n" + result));
  }

  /** Returns a listener that prints every step of a run as a line, for the other JVM to compare. */
  public static Execution.Witness teller(Consumer<String> lines) {
    return (entry, fingerprint) -> lines.accept(RunDivergenceFinder.line(entry, fingerprint));
  }

  private static String line(Checkpoint checkpoint) {
    return checkpoint.time()
        + " "
        + checkpoint.events()
        + " "
        + FingerprintFormat.text(checkpoint.fingerprint());
  }

  /**
   * Runs the scenario in this JVM and in a second one, and compares the runs.
   *
   * @throws IOException if the second JVM cannot be started or fails
   */
  public Finding verify(Progress progress) throws IOException {
    try (DeterminismCheckJvm second =
        DeterminismCheckJvm.start(twin, execution.protocols().secrets())) {
      CompletedRun run = execution.run(RunRequest.withContents(), progress);
      String mine = report(run, result.apply(run));
      String theirs = new String(second.output().readAllBytes(), StandardCharsets.UTF_8);
      second.requireSuccess();
      return mine.equals(theirs)
          ? new Finding.Same(run.result().events())
          : search(mine, theirs, progress);
    }
  }

  private Finding search(String mine, String theirs, Progress progress) throws IOException {
    List<String> arguments = new ArrayList<>(twin);
    arguments.add(STEPS);
    try (DeterminismCheckJvm second =
            DeterminismCheckJvm.start(arguments, execution.protocols().secrets());
        BufferedReader steps =
            new BufferedReader(new InputStreamReader(second.output(), StandardCharsets.UTF_8))) {
      RunDivergenceFinder comparison = new RunDivergenceFinder(steps);
      CompletedRun run = execution.run(RunRequest.witnessedBy(comparison), progress);
      Optional<Finding.Different> found = comparison.difference(run.result().end());
      return found.isPresent() ? found.get() : new Finding.Elusive(firstDifference(mine, theirs));
    }
  }

  private static String firstDifference(String mine, String theirs) {
    List<String> here = mine.lines().toList();
    List<String> there = theirs.lines().toList();
    for (int i = 0; i < Math.min(here.size(), there.size()); i++) {
      if (!here.get(i).equals(there.get(i))) {
        return here.get(i).strip() + " here, " + there.get(i).strip() + " there";
      }
    }
    return here.size() + " lines of result here, " + there.size() + " there";
  }
}
