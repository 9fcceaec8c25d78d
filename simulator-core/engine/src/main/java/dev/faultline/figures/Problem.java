package dev.faultline.figures;

import dev.faultline.values.NumberFormats;
import java.util.List;
import java.util.Optional;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/**
 * A value of a metric that users would not expect of a run that passes, though it violates no
 * invariant. It is shown beside the verdict unless the scenario has a gate on the metric. {@link
 * Metric#problem} creates it.
 */
@API(status = API.Status.STABLE)
public final class Problem {
  private final Metric metric;
  private final String summary;
  private final Optional<String> cause;
  private final String limit;
  private final List<String> equivalentChecks;
  private final Optional<Count> count;
  private final Optional<UnseenLoss> unseenLoss;

  /** The parts of a summary such as {@code 3 results were lost}. */
  record Count(long amount, String noun, String fate) {
    String summary() {
      return NumberFormats.countWithVerb(amount, noun) + " " + fate;
    }
  }

  Problem(Metric metric, String summary, Optional<Count> count) {
    this(metric, summary, Optional.empty(), "<= 0", List.of(), count, Optional.empty());
  }

  private Problem(
      Metric metric,
      String summary,
      Optional<String> cause,
      String limit,
      List<String> equivalentChecks,
      Optional<Count> count,
      Optional<UnseenLoss> unseenLoss) {
    this.unseenLoss = unseenLoss;
    this.metric = metric;
    this.summary = summary;
    this.cause = cause;
    this.limit = limit;
    this.equivalentChecks = equivalentChecks;
    this.count = count;
  }

  /** Returns a copy with a sentence that explains it, with the settings involved. */
  public Problem withCause(String sentence) {
    return new Problem(
        metric, summary, Optional.of(sentence), limit, equivalentChecks, count, unseenLoss);
  }

  /** Returns a copy that suggests a limit such as {@code < 5s}, which this run has to violate. */
  public Problem withLimit(String comparison) {
    return new Problem(metric, summary, cause, comparison, equivalentChecks, count, unseenLoss);
  }

  /** Suggests a round limit well below the measured count or duration, which must be positive. */
  public Problem withLimitBelow(double amount) {
    return withLimit(SuggestedThreshold.below(amount, metric.unit()));
  }

  /**
   * Returns a copy with the names of other gates on the same loss, such as {@code availability}.
   * Each covers this problem too, and this problem replaces the one that would suggest it.
   */
  public Problem withEquivalentChecks(String... names) {
    return new Problem(metric, summary, cause, limit, List.of(names), count, unseenLoss);
  }

  /** Returns the number in the summary, if {@link Metric#problemIfAny} created this problem. */
  @API(status = API.Status.INTERNAL)
  public Optional<Long> count() {
    return count.map(Count::amount);
  }

  /** Returns a copy of a problem that has a {@link #count}, with another number. */
  @API(status = API.Status.INTERNAL)
  public Problem withCount(long amount) {
    Count old = count.orElseThrow();
    Count part = new Count(amount, old.noun(), old.fate());
    return new Problem(
        metric, part.summary(), cause, limit, equivalentChecks, Optional.of(part), unseenLoss);
  }

  /**
   * Returns a copy with which gates on the clients' operations cannot pass a limit that it exceeds.
   */
  @API(status = API.Status.INTERNAL)
  public Problem withUnseenLoss(UnseenLoss loss) {
    return new Problem(metric, summary, cause, limit, equivalentChecks, count, Optional.of(loss));
  }

  @API(status = API.Status.INTERNAL)
  public Optional<UnseenLoss> unseenLoss() {
    return unseenLoss;
  }

  public Metric metric() {
    return metric;
  }

  /** Returns a short clause in the user's terms: {@code 3 jobs failed}. */
  public String summary() {
    return summary;
  }

  public Optional<String> cause() {
    return cause;
  }

  public String limit() {
    return limit;
  }

  public List<String> equivalentChecks() {
    return equivalentChecks;
  }

  private List<Object> content() {
    return List.of(metric, summary, cause, limit, equivalentChecks);
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof Problem that && content().equals(that.content());
  }

  @Override
  public int hashCode() {
    return content().hashCode();
  }

  @Override
  public String toString() {
    return content().toString();
  }
}
