package dev.faultline.figures;

import java.util.Optional;

/**
 * A value of a figure that users would not expect of a run that passes, though it violates no
 * invariant. It is shown beside the verdict unless the scenario has a gate on the figure.
 *
 * @param summary a short phrase in the user's terms: {@code 3 jobs never finished}
 * @param cause a sentence that explains it, with the settings involved
 * @param limit of the suggested gate, which this run has to violate: {@code <= 0}
 */
public record Problem(Figure figure, String summary, Optional<String> cause, String limit) {
  public Problem withCause(String sentence) {
    return new Problem(figure, summary, Optional.of(sentence), limit);
  }

  public Problem withLimit(String comparison) {
    return new Problem(figure, summary, cause, comparison);
  }
}
