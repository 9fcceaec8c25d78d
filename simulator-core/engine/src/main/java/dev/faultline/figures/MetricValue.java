package dev.faultline.figures;

import java.math.MathContext;
import java.math.RoundingMode;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalDouble;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/**
 * What one run measured for a metric: an exact amount, a lower bound, or nothing. The methods of
 * {@link Metric} create it.
 */
@API(status = API.Status.STABLE)
public final class MetricValue {
  private final Metric metric;
  private final Optional<Double> amount;
  private final Optional<String> caveat;
  private final Optional<Sample> sample;
  private final Optional<String> statement;

  /**
   * The observations behind a value. A gate passes only if there are enough.
   *
   * @param percentile such as 99; empty for a share
   * @param noun what was observed, in the plural; if it is named, the check reports the size as its
   *     number of evaluations
   */
  @API(status = API.Status.INTERNAL)
  public record Sample(long size, OptionalDouble percentile, Optional<String> noun) {}

  private MetricValue(
      Metric metric,
      Optional<Double> amount,
      Optional<String> caveat,
      Optional<Sample> sample,
      Optional<String> statement) {
    this.metric = metric;
    this.amount = amount;
    this.caveat = caveat;
    this.sample = sample;
    this.statement = statement;
  }

  static MetricValue of(Metric metric, double amount, Optional<String> caveat) {
    return Double.isFinite(amount)
        ? new MetricValue(metric, Optional.of(amount), caveat, Optional.empty(), Optional.empty())
        : unmeasured(metric, "the result is not a finite number");
  }

  static MetricValue unmeasured(Metric metric, String reason) {
    return new MetricValue(
        metric, Optional.empty(), Optional.of(reason), Optional.empty(), Optional.empty());
  }

  MetricValue sampled(long size, OptionalDouble percentile) {
    return with(new Sample(size, percentile, Optional.empty()));
  }

  /** Returns a copy that was computed from this many observations, such as 90 "reads". */
  public MetricValue withSample(long size, String noun) {
    return with(
        new Sample(
            size,
            sample.map(Sample::percentile).orElse(OptionalDouble.empty()),
            Optional.of(noun)));
  }

  private MetricValue with(Sample observed) {
    return new MetricValue(metric, amount, caveat, Optional.of(observed), statement);
  }

  /** Returns a copy that gates report with this clause: {@code 3 of 90 reads were stale}. */
  public MetricValue withStatement(String clause) {
    return new MetricValue(metric, amount, caveat, sample, Optional.of(clause));
  }

  public Metric metric() {
    return metric;
  }

  public boolean isExact() {
    return caveat.isEmpty();
  }

  public boolean isLowerBound() {
    return isMeasured() && !isExact();
  }

  public boolean isMeasured() {
    return amount.isPresent();
  }

  /** Returns the exact amount or the lower bound; empty if nothing was measured. */
  public Optional<Double> knownAmount() {
    return amount;
  }

  /**
   * Returns the exact amount.
   *
   * @throws IllegalStateException if the value is a lower bound, or was not measured
   */
  public double amount() {
    if (!isExact()) {
      throw new IllegalStateException(
          "amount() needs an exact value, but this one is a lower bound or was not measured: "
              + this);
    }
    return amount.orElseThrow();
  }

  /** Returns why the value is not exact; empty if it is. */
  public Optional<String> caveat() {
    return caveat;
  }

  @API(status = API.Status.INTERNAL)
  public Optional<Sample> sample() {
    return sample;
  }

  @API(status = API.Status.INTERNAL)
  public Optional<String> statement() {
    return statement;
  }

  /** Returns the value as a table's cell: {@code 2 s}, {@code >= 2 s} or {@code -}. */
  public String text() {
    if (amount.isEmpty()) {
      return FormattedMetricTable.NONE;
    }
    MathContext down = new MathContext(MetricUnit.DIGITS, RoundingMode.FLOOR);
    return isExact()
        ? metric.unit().format(amount.get())
        : ">= " + metric.unit().format(amount.get(), down);
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof MetricValue that
        && metric.equals(that.metric)
        && amount.equals(that.amount)
        && caveat.equals(that.caveat)
        && sample.equals(that.sample)
        && statement.equals(that.statement);
  }

  @Override
  public int hashCode() {
    return Objects.hash(metric, amount, caveat);
  }

  @Override
  public String toString() {
    return metric + ": " + text() + caveat.map(why -> " (" + why + ")").orElse("");
  }
}
