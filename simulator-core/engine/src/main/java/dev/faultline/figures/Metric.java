package dev.faultline.figures;

import dev.faultline.values.NumberFormats;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * The definition of a number that a system measures in a run.
 *
 * @param key the name in scenarios and files, such as {@code bytesMoved}
 * @param description a short phrase for tables, such as {@code bytes moved}
 */
public record Metric(String key, String description, MetricUnit unit) {
  public MetricValue exactly(Number amount) {
    return new MetricValue.Exact(this, amount.doubleValue());
  }

  public MetricValue atLeast(Number amount, String reason) {
    return new MetricValue.AtLeast(this, amount.doubleValue(), reason);
  }

  public MetricValue unmeasured(String reason) {
    return new MetricValue.Unmeasured(this, reason);
  }

  /** Returns a problem with this figure, whose suggested gate requires it to be zero. */
  public Problem problem(String summary) {
    return new Problem(this, summary, Optional.empty(), "<= 0", List.of());
  }

  /**
   * Returns the problem that a count is above zero, such as {@code 3 results were lost}.
   *
   * @param noun in the singular; its plural ends in s
   * @param fate follows "was" or "were"
   */
  public Optional<Problem> problemIfAny(long count, String noun, String fate) {

    return count == 0
        ? Optional.empty()
        : Optional.of(problem(NumberFormats.countWithVerb(count, noun) + " " + fate));
  }

  /** Returns the quotient, which is unmeasured if the denominator is zero. */
  public MetricValue ratio(long numerator, long denominator, String reasonIfZero) {
    if (denominator == 0) {
      return unmeasured(reasonIfZero);
    }
    return new MetricValue.Exact(
        this,
        (double) numerator / denominator,
        Optional.of(new MetricValue.Sample(denominator, OptionalInt.empty()))
            .filter(sample -> unit == MetricUnit.SHARE));
  }

  /** Returns the value of a percentile, such as 99, of this many observations. */
  public MetricValue percentile(int percent, Number amount, long observations) {
    return new MetricValue.Exact(
        this,
        amount.doubleValue(),
        Optional.of(new MetricValue.Sample(observations, OptionalInt.of(percent))));
  }
}
