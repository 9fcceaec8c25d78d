package dev.faultline.figures;

import java.util.List;
import java.util.Optional;

/**
 * A value of a figure that users would not expect of a run that passes, though it violates no
 * invariant. It is shown beside the verdict unless the scenario has a gate on the figure.
 *
 * @param summary a short clause in the user's terms: {@code 3 jobs failed}
 * @param cause a sentence that explains it, with the settings involved
 * @param limit of the suggested gate, which this run has to violate: {@code <= 0}
 * @param equivalentChecks the names of other gates on the same loss, such as {@code availability}.
 *     Each covers this problem too, and this problem replaces the one that would suggest it
 */
public record Problem(
    Metric metric,
    String summary,
    Optional<String> cause,
    String limit,
    List<String> equivalentChecks) {
  public Problem {
    equivalentChecks = List.copyOf(equivalentChecks);
  }

  public Problem withCause(String sentence) {
    return new Problem(metric, summary, Optional.of(sentence), limit, equivalentChecks);
  }

  public Problem withLimit(String comparison) {
    return new Problem(metric, summary, cause, comparison, equivalentChecks);
  }

  /** Suggests a round limit well below the measured amount, which must be positive. */
  public Problem withLimitBelow(double amount) {
    return withLimit(SuggestedLimit.below(amount, metric.unit()));
  }

  public Problem withEquivalentChecks(String... names) {
    return new Problem(metric, summary, cause, limit, List.of(names));
  }
}
