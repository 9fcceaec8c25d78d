package dev.faultline.figures;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalDouble;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/** The definition of a number that a system measures in a run. Scenarios call it a figure. */
@API(status = API.Status.STABLE)
public final class Metric {
  /** The key of the gate on a metric without an alias, which begins the name of its check. */
  @API(status = API.Status.INTERNAL)
  public static final String GATE = "figure";

  /** The key with which that gate names the subject. */
  @API(status = API.Status.INTERNAL)
  public static final String OF = "of";

  private final String key;
  private final String description;
  private final MetricUnit unit;
  private final MetricSubject subject;
  private final Optional<MetricAlias> alias;
  private final String name;

  /**
   * Defines a metric about the whole system.
   *
   * @param key the name in scenarios and files, such as {@code bytesMoved}
   * @param description a short phrase for tables, such as {@code bytes moved}
   */
  public Metric(String key, String description, MetricUnit unit) {
    this(key, description, unit, MetricSubject.SYSTEM, Optional.empty());
    if (key.isBlank() || key.equals(OF)) {
      throw new IllegalArgumentException(
          "the key of a metric must be neither blank nor the reserved word '"
              + OF
              + "', got '"
              + key
              + "'");
    }
  }

  private Metric(
      String key,
      String description,
      MetricUnit unit,
      MetricSubject subject,
      Optional<MetricAlias> alias) {
    this.key = key;
    this.description = description;
    this.unit = unit;
    this.subject = subject;
    this.alias = alias;
    this.name = name(alias.map(MetricAlias::namespace), subject.names(), key);
  }

  /** Returns the {@link #name} of a metric with these parts. */
  @API(status = API.Status.INTERNAL)
  public static String name(Optional<String> namespace, List<String> subject, String key) {
    StringBuilder name = new StringBuilder();
    namespace.ifPresent(part -> name.append(part).append('.'));
    subject.forEach(part -> name.append(part).append('.'));
    return name.isEmpty() ? key : name.append(key).toString();
  }

  /**
   * Returns the key after the names of the subject, which is unique in a run: {@code orders.lag}.
   */
  public String name() {
    return name;
  }

  /** Returns the same metric about one part of the system. */
  public Metric about(MetricSubject part) {
    return new Metric(key, description, unit, part, alias);
  }

  /** Returns the same metric under its released spellings. */
  @API(status = API.Status.INTERNAL)
  public Metric aliased(MetricAlias spellings) {
    return new Metric(key, description, unit, subject, Optional.of(spellings));
  }

  public String key() {
    return key;
  }

  public String description() {
    return description;
  }

  public MetricUnit unit() {
    return unit;
  }

  public MetricSubject subject() {
    return subject;
  }

  @API(status = API.Status.INTERNAL)
  public Optional<MetricAlias> alias() {
    return alias;
  }

  /** Returns the description with the subject: {@code peak lag (orders)}. */
  public String label() {
    return subject.isSystem() ? description : description + " (" + subject + ")";
  }

  /** Returns the name of the check of a gate on this metric: {@code figure.orders.lag}. */
  public String checkName() {
    return alias.isPresent() ? name : GATE + "." + name;
  }

  /** Returns a value that the run measured in full. It is unmeasured unless it is finite. */
  public MetricValue exactly(Number amount) {
    return MetricValue.of(this, amount.doubleValue(), Optional.empty());
  }

  /** Returns a lower bound, such as the duration of a move that had not finished at the end. */
  public MetricValue atLeast(Number amount, String reason) {
    return MetricValue.of(this, amount.doubleValue(), Optional.of(reason));
  }

  /** Returns the value of a run that had nothing to measure. A gate on it is undecided. */
  public MetricValue unmeasured(String reason) {
    return MetricValue.unmeasured(this, reason);
  }

  /**
   * Returns the quotient, which is unmeasured if the denominator is zero. A gate on a share passes
   * only if the denominator is large enough for its limit.
   */
  public MetricValue ratio(long numerator, long denominator, String reasonIfZero) {
    if (denominator == 0) {
      return unmeasured(reasonIfZero);
    }
    MetricValue quotient = exactly((double) numerator / denominator);
    return unit == MetricUnit.SHARE
        ? quotient.sampled(denominator, OptionalDouble.empty())
        : quotient;
  }

  /**
   * Returns the value of a percentile, such as 99 or 99.9, of this many observations. A gate passes
   * only if there are enough of them.
   */
  public MetricValue percentile(double percent, Number amount, long observations) {
    if (!(percent >= 0 && percent <= 100)) {
      throw new IllegalArgumentException("a percentile must be from 0 to 100, got " + percent);
    }
    return exactly(amount).sampled(observations, OptionalDouble.of(percent));
  }

  /** Returns a problem with this metric, whose suggested gate requires it to be zero. */
  public Problem problem(String summary) {
    return new Problem(this, summary, Optional.empty());
  }

  /**
   * Returns the problem that a count is above zero, such as {@code 3 results were lost}.
   *
   * @param noun in the singular; its plural ends in s
   * @param fate follows "was" or "were"
   */
  public Optional<Problem> problemIfAny(long count, String noun, String fate) {

    Problem.Count found = new Problem.Count(count, noun, fate);
    return count == 0
        ? Optional.empty()
        : Optional.of(new Problem(this, found.summary(), Optional.of(found)));
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof Metric that
        && key.equals(that.key)
        && description.equals(that.description)
        && unit == that.unit
        && subject.equals(that.subject)
        && alias.equals(that.alias);
  }

  @Override
  public int hashCode() {
    return Objects.hash(name, description);
  }

  @Override
  public String toString() {
    return name;
  }
}
