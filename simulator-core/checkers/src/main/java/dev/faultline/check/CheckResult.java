package dev.faultline.check;

import java.util.List;
import java.util.Optional;

/**
 * The result of one check in a run.
 *
 * @param name {@code raft/election-safety}, {@code linearizable}, {@code availability}
 * @param evaluations how many facts, operations or samples it evaluated
 * @param why one sentence that explains a verdict other than pass, what a gate measured, or which
 *     anomalies a consistency model allowed
 * @param worst the time interval that decided the verdict of a per-window or per-fault gate
 * @param warnings the sentences on what limits a pass
 */
public record CheckResult(
    String name,
    Verdict verdict,
    long evaluations,
    Optional<String> why,
    Optional<WorstSpan> worst,
    List<String> warnings) {
  /** Creates a result without a {@link WorstSpan}, as for a check on the whole run. */
  public CheckResult(String name, Verdict verdict, long evaluations, Optional<String> why) {
    this(name, verdict, evaluations, why, Optional.empty(), List.of());
  }
}
