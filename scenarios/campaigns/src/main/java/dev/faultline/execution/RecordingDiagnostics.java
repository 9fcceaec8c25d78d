package dev.faultline.execution;

import dev.faultline.diagnostic.CommonDiagnostics;
import dev.faultline.diagnostic.Diagnostic;
import dev.faultline.simulation.RunResult;
import java.util.Optional;

/** Finds out whether a recording's faults may have missed the leader, from one run alone. */
public final class RecordingDiagnostics {
  private RecordingDiagnostics() {}

  /** Returns a warning if the run is that of a recording, but with another seed or setting. */
  public static Optional<Diagnostic> ofChanged(CompletedRun run) {
    RunResult result = run.result();
    // A recording may end at a safety violation, so a run that goes on always differs from it.
    boolean isUnsafe =
        result.violations().stream()
            .anyMatch(each -> DiagnosticRelevance.isSafetyCheck(each.check(), run.scenario()));
    if (isUnsafe || result.leaders().isEmpty() || result.faults().isEmpty()) {
      return Optional.empty();
    }
    return run.scenario()
        .recorded()
        .filter(recording -> recording.fingerprint() != result.fingerprint())
        .map(recording ->
            CommonDiagnostics.OTHER_LEADER
                .of(
                    "recorded faults name nodes, so with another seed or setting one that hit the"
                        + " leader may miss it")
                .withRemedy(
                    "use the original scenario, which resolves roles such as leader in each run"));
  }
}
