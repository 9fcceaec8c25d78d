package dev.faultline.check;

import java.util.Optional;
import org.apiguardian.api.API;

/**
 * The result of one check in a run.
 *
 * @param name {@code raft/election-safety}, {@code linearizable}, {@code availability}
 * @param evaluations how many facts, operations or samples it evaluated
 * @param why one sentence for a verdict other than pass; also what a threshold measured
 * @param worst the span that decided a gate with {@code window} or {@code during}
 */
@API(status = API.Status.STABLE)
public record CheckResult(
    String name,
    Verdict verdict,
    long evaluations,
    Optional<String> why,
    Optional<WorstSpan> worst) {
  /** Creates the result of a check that has no worst span. */
  public CheckResult(String name, Verdict verdict, long evaluations, Optional<String> why) {
    this(name, verdict, evaluations, why, Optional.empty());
  }
}
