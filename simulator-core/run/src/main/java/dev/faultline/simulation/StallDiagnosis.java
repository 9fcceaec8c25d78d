package dev.faultline.simulation;

import dev.faultline.node.RunDiagnostics;
import dev.faultline.node.RunScopedState;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * What the {@link RunDiagnostics} say about a run without progress; see {@link RunNotes#diagnosis}.
 */
final class StallDiagnosis {
  private StallDiagnosis() {}

  /** Returns the reasons why nodes have never started, which leave a run undecided. */
  static List<String> neverStarted(Simulation run) {
    return diagnostics(run).map(RunDiagnostics::neverStarted).orElse(List.of());
  }

  /**
   * Asks the nodes of a run that has ended, before they are released.
   *
   * @return only any refusals of stand-ins, unless the run has failed the liveness check or a
   *     start, or has done no work
   */
  static String of(Simulation run) {
    return diagnostics(run)
        .map(diagnostics -> diagnostics.refusals() + of(run, diagnostics))
        .orElse("");
  }

  private static String of(Simulation run, RunDiagnostics diagnostics) {
    boolean hasStalled =
        run.violations().stream().anyMatch(found -> found.check().equals(LivenessResult.NAME));
    boolean didNothing =
        !diagnostics.neverStarted().isEmpty()
            || (run.workload() != null && !run.hasSuccessfulOperation());
    if (!hasStalled && (run.isStopped() || !didNothing)) {
      return diagnostics.failedStart();
    }
    Optional<RunDiagnostics> healthy =
        run.faultFree()
            .latest()
            .filter(Simulation::hasSuccessfulOperation)
            .flatMap(StallDiagnosis::diagnostics);
    // Without a violation, these sentences are already the reasons for the verdict.
    String unstarted =
        diagnostics.neverStarted().stream()
            .filter(sentence -> hasStalled)
            .map(sentence -> sentence + "\n")
            .collect(Collectors.joining());
    return unstarted + diagnostics.unusualExceptions(healthy) + diagnostics.waitingThreads(healthy);
  }

  private static Optional<RunDiagnostics> diagnostics(Simulation run) {
    return RunScopedState.find(run.world(), RunDiagnostics.class);
  }
}
