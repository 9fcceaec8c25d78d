package dev.faultline.metrics;

import dev.faultline.check.Ending;
import dev.faultline.check.Validation;
import dev.faultline.check.Validation.Judgement;
import dev.faultline.figures.MetricUnit;
import dev.faultline.figures.MetricValue;
import dev.faultline.values.About;
import java.math.MathContext;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** A gate on one of a system's own figures, which has to meet all the limits. */
@About("A limit on a figure that the system measures itself, such as bytesMoved.")
public record FigureThreshold(String key, List<FigureLimit> limits) implements Validation {
  private static final MathContext SHORT = new MathContext(4);

  public FigureThreshold {
    limits = List.copyOf(limits);
  }

  @Override
  public String name() {
    return "figure." + key;
  }

  @Override
  public boolean readsHistory() {
    return false;
  }

  @Override
  public Judgement judge(Ending ending) {
    return judgeAs(name(), ending);
  }

  /** Evaluates the gate, and reports a violation under the given name. */
  Judgement judgeAs(String check, Ending ending) {
    if (ending.end() < ending.readings().period().until()) {
      return ThresholdResults.undecided("the run stopped early");
    }
    return ending
        .readings()
        .measurements()
        .value(key)
        .map(value -> evaluate(check, value, ending))
        .orElseGet(() -> ThresholdResults.undecided("the system does not measure " + key));
  }

  private Judgement evaluate(String check, MetricValue value, Ending ending) {
    if (value instanceof MetricValue.Unmeasured none) {
      return ThresholdResults.undecided(none.reason());
    }
    double amount = value.knownAmount().orElseThrow();
    MetricUnit unit = value.figure().unit();
    List<FigureLimit> missed =
        limits.stream().filter(limit -> !limit.admits(amount, unit)).toList();
    String text = text(amount, unit);
    String words =
        value.figure().description()
            + ": "
            + value.caveat().map(why -> "at least " + text + " (" + why + ")").orElse(text);
    if (value instanceof MetricValue.AtLeast && !holdsForLargerValues(missed)) {
      return ThresholdResults.undecided(words);
    }
    String expected =
        limits.stream().map(FigureLimit::toString).collect(Collectors.joining(" and "));
    return PassVerdictDowngrader.downgradeIf(
        ThresholdResults.judgement(check, missed.isEmpty(), 1, words, expected, ending),
        () ->
            value instanceof MetricValue.Exact exact
                ? exact.sample().flatMap(sample -> shortfall(sample, ending))
                : Optional.empty());
  }

  private Optional<String> shortfall(MetricValue.Sample sample, Ending ending) {
    return limits.stream()
        .map(limit -> SampleSize.tolerating(tolerated(limit, sample)))
        .max(Comparator.comparingLong(SampleSize::required))
        .flatMap(size -> size.shortfall(sample.size(), "samples", ending));
  }

  private static double tolerated(FigureLimit limit, MetricValue.Sample sample) {
    if (sample.percentile().isPresent()) {
      return 1 - sample.percentile().getAsInt() / 100.0;
    }
    double share = limit.in(MetricUnit.SHARE);
    return limit.isUpper() ? share : 1 - share;
  }

  /**
   * Returns whether the verdict on an amount that misses these limits holds for all larger ones.
   */
  private boolean holdsForLargerValues(List<FigureLimit> missed) {
    return missed.isEmpty()
        ? limits.stream().noneMatch(FigureLimit::isUpper)
        : missed.stream().anyMatch(FigureLimit::isUpper);
  }

  /** Formats the amount, with all its digits if it would otherwise read the same as a limit. */
  private String text(double amount, MetricUnit unit) {
    String text = unit.format(amount, SHORT);
    boolean isClose =
        limits.stream().anyMatch(limit -> unit.format(limit.in(unit), SHORT).equals(text));
    return isClose ? unit.format(amount, MathContext.DECIMAL64) : text;
  }
}
