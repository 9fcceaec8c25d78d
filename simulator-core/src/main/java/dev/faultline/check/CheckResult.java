package dev.faultline.check;

import java.util.Optional;
import org.apiguardian.api.API;

/**
 * What became of one check in a run.
 *
 * @param name {@code raft/election-safety}, {@code linearizable}, {@code availability}
 * @param evaluations how many facts, operations or samples it judged
 * @param why one sentence for a verdict other than pass; also what a threshold measured
 * @param worst of a gate with {@code window} or {@code during}
 */
@API(status = API.Status.STABLE)
public record CheckResult(
    String name,
    Verdict verdict,
    long evaluations,
    Optional<String> why,
    Optional<WorstSpan> worst) {
  /** Of a check that has no worst span. */
  public CheckResult(String name, Verdict verdict, long evaluations, Optional<String> why) {
    this(name, verdict, evaluations, why, Optional.empty());
  }
}
