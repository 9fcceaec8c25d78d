package dev.faultline.output.record;

import dev.faultline.check.Verdict;
import dev.faultline.diagnostic.Diagnostic;
import dev.faultline.execution.Checkpoint;
import dev.faultline.execution.CompletedRun;
import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The checkpoints and the trace of a recorded run, where those files exist. */
public final class RecordedRun {
  private final @Nullable CheckpointFile checkpoints;
  private final List<String> trace;

  private RecordedRun(@Nullable CheckpointFile checkpoints, List<String> trace) {
    this.checkpoints = checkpoints;
    this.trace = trace;
  }

  /** Reads the files next to a recorded scenario; throws if one is unreadable or malformed. */
  public static RecordedRun beside(Path scenario) throws IOException {
    Path checkpoints = scenario.resolveSibling(RunFolder.CHECKPOINTS);
    Path trace = scenario.resolveSibling(RunFolder.TRACE);
    return new RecordedRun(
        Files.exists(checkpoints) ? CheckpointFile.read(checkpoints) : null,
        Files.exists(trace) ? lines(trace) : List.of());
  }

  /**
   * Adds the diagnostics that the first run of a recording had, and its replay lacks: those about
   * its files and its stated settings.
   */
  public static CompletedRun withStoredDiagnostics(CompletedRun replayed, Path scenario) {
    List<String> found = replayed.diagnostics().all().stream().map(Diagnostic::id).toList();
    List<Diagnostic> stored =
        DiagnosticsJson.read(scenario.resolveSibling(RunFolder.RESULT)).stream()
            .filter(each -> !found.contains(each.id()))
            .toList();
    return replayed.withScenarioDiagnostics(replayed.ofScenario().get().and(stored));
  }

  /**
   * Keeps a run undecided that was so because its faults did not happen. Its recording does not
   * list them, so the replay alone would pass.
   */
  public static CompletedRun withStoredDoubts(CompletedRun replayed, Path scenario) {
    List<String> reasons = ResultJson.readUndecided(scenario.resolveSibling(RunFolder.RESULT));
    return replayed.result().verdict() == Verdict.PASS && !reasons.isEmpty()
        ? replayed.asUndecided(reasons)
        : replayed;
  }

  /** Returns the verdict in the result beside a recording, if there is one. */
  public static Optional<String> storedVerdict(Path scenario) {
    return ResultJson.readVerdict(scenario.resolveSibling(RunFolder.RESULT));
  }

  /** The lines of a file that a run wrote in ASCII. */
  static List<String> lines(Path file) throws IOException {
    try {
      return Files.readAllLines(file, StandardCharsets.US_ASCII);
    } catch (CharacterCodingException e) {
      throw new IOException(
          file + " is not ASCII text, so it cannot be the file that a run wrote", e);
    }
  }

  /** Returns whether the run continued after violations. */
  public boolean keptGoing() {
    return checkpoints != null && checkpoints.keepGoing();
  }

  /** Returns a step-by-step comparator for the recorded trace, or empty if there is none. */
  public Optional<TraceComparison> traceComparison() {
    return trace.isEmpty() ? Optional.empty() : Optional.of(new TraceComparison(trace));
  }

  /** Finds the two checkpoints between which another run first differs, if there are such. */
  public Optional<Parting> parting(CompletedRun other) {
    if (checkpoints == null) {
      return Optional.empty();
    }
    List<Checkpoint> here = checkpoints.checkpoints();
    List<Checkpoint> there = other.checkpoints();
    Checkpoint common = new Checkpoint(0, 0, 0);
    for (int i = 0; i < Math.min(here.size(), there.size()); i++) {
      if (!here.get(i).equals(there.get(i))) {
        return Optional.of(new Parting(common, here.get(i)));
      }
      common = here.get(i);
    }
    return Optional.empty();
  }

  /** The last checkpoint at which another run matches the recording, and the first that differs. */
  public record Parting(Checkpoint same, Checkpoint different) {}
}
