package dev.faultline.figures;

import java.math.MathContext;
import java.math.RoundingMode;
import java.util.Optional;
import java.util.OptionalInt;

/** What one run measured for a figure. */
public sealed interface MetricValue {
  Metric figure();

  /** Returns the exact amount or the lower bound; empty if nothing was measured. */
  default Optional<Double> knownAmount() {
    return switch (this) {
      case Exact exact -> Optional.of(exact.amount());
      case AtLeast bound -> Optional.of(bound.amount());
      case Unmeasured none -> Optional.empty();
    };
  }

  /** Returns why the value is not exact; empty if it is. */
  default Optional<String> caveat() {
    return switch (this) {
      case Exact exact -> Optional.empty();
      case AtLeast bound -> Optional.of(bound.reason());
      case Unmeasured none -> Optional.of(none.reason());
    };
  }

  /** Returns the value as a table's cell: {@code 2 s}, {@code >= 2 s} or {@code -}. */
  default String text() {
    return switch (this) {
      case Exact exact -> figure().unit().format(exact.amount());
      case AtLeast bound ->
          ">= "
              + figure()
                  .unit()
                  .format(bound.amount(), new MathContext(MetricUnit.DIGITS, RoundingMode.FLOOR));
      case Unmeasured none -> "-";
    };
  }

  /**
   * A value that the run measured in full.
   *
   * @param sample what a share or a quantile was computed from; empty for other figures
   */
  record Exact(Metric figure, double amount, Optional<Sample> sample) implements MetricValue {
    public Exact(Metric figure, double amount) {
      this(figure, amount, Optional.empty());
    }
  }

  /**
   * The observations behind a share or a quantile. A gate passes only if there are enough.
   *
   * @param percentile such as 99; empty for a share
   */
  record Sample(long size, OptionalInt percentile) {}

  /** A lower bound, such as the duration of a move that had not finished when the run ended. */
  record AtLeast(Metric figure, double amount, String reason) implements MetricValue {}

  /** The run had nothing to measure, so a gate on the figure is undecided. */
  record Unmeasured(Metric figure, String reason) implements MetricValue {}
}
