package dev.faultline.metrics;

import dev.faultline.check.Ending;
import dev.faultline.check.Validation.Judgement;
import dev.faultline.check.Verdict;
import dev.faultline.figures.Metric;
import dev.faultline.figures.MetricAlias;
import dev.faultline.figures.MetricSubject;
import dev.faultline.figures.MetricUnit;
import dev.faultline.figures.MetricValue;
import dev.faultline.values.About;
import java.math.MathContext;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * A gate on one of a system's own figures, which has to meet all the limits.
 *
 * @param alias the spelling of the gate; empty for {@code figure}
 * @param subject the names of the metric's subject; empty for the whole system
 */
@About("A limit on a figure that the system measures itself, such as bytesMoved.")
public record MetricThreshold(
    Optional<MetricThresholdAlias> alias,
    List<String> subject,
    String key,
    List<MetricLimit> limits)
    implements Gate, StatedLimit {
  private static final MathContext SHORT = new MathContext(4);

  public MetricThreshold {
    subject = List.copyOf(subject);
    limits = List.copyOf(limits);
  }

  @Override
  public String name() {
    return Metric.name(
        Optional.of(alias.map(MetricThresholdAlias::key).orElse(Metric.GATE)), subject, key);
  }

  /** Returns a gate on a metric as users write it; {@code limit} is like {@code < 5s}. */
  public static String yaml(Metric metric, String limit) {
    String entry = metric.key() + ": \"" + limit + "\"";
    MetricSubject subject = metric.subject();
    Optional<String> namespace = metric.alias().map(MetricAlias::namespace);
    if (namespace.isEmpty()) {
      String of = subject.isSystem() ? "" : ", of: " + quoted(subject.toString());
      return "{ " + Metric.GATE + ": { " + entry + of + " } }";
    }
    List<MetricThresholdAlias.SubjectKey> keys =
        MetricThresholdAlias.installed().stream()
            .filter(alias -> alias.key().equals(namespace.get()))
            .findFirst()
            .orElseThrow()
            .limitWithKey(metric.key())
            .subject();
    String names =
        IntStream.range(0, subject.names().size())
            .mapToObj(i -> keys.get(i).key() + ": " + quoted(subject.names().get(i)) + ", ")
            .collect(Collectors.joining());
    return "{ " + namespace.get() + ": { " + names + entry + " } }";
  }

  private static String quoted(String name) {
    return '"' + name.replace("\\", "\\\\").replace("\"", "\\\"") + '"';
  }

  /** Returns the name of the metric that it limits. */
  public String metricName() {
    return Metric.name(alias.map(MetricThresholdAlias::key), subject, metricKey());
  }

  public String metricKey() {
    return alias.map(it -> it.metricKey(key, limits.getFirst().comparison())).orElse(key);
  }

  @Override
  public Optional<String> describeFigure(Ending ending) {
    return judge(ending).why();
  }

  @Override
  public boolean readsHistory() {
    return alias.filter(MetricThresholdAlias::readsHistory).isPresent();
  }

  @Override
  public Judgement judge(Ending ending) {
    Judgement judgement = judge(name(), metricName(), limits, ending, Optional::empty);
    if (alias.isEmpty() || judgement.verdict() == Verdict.UNDECIDED) {
      return judgement;
    }
    Optional<String> doubt =
        judgement.verdict() == Verdict.VIOLATION
            ? alias.get().doubtOfViolation(this, ending)
            : Optional.empty();
    if (doubt.isPresent()) {
      return ThresholdResultBuilder.undecided(doubt.get());
    }
    long evaluations = alias.get().evaluations(this, ending).orElse(judgement.evaluations());
    return new Judgement(judgement.verdict(), evaluations, judgement.why(), judgement.violation());
  }

  @Override
  public Optional<String> warning(Ending ending) {
    return ending
        .readings()
        .figures()
        .flatMap(all -> all.value(metricName()))
        .flatMap(value ->
            value
                .sample()
                .flatMap(sample -> shortfall(sample, value.metric().unit(), limits, ending)));
  }

  /**
   * Evaluates limits on the metric with a name, and reports a violation as that of a check.
   *
   * @param doubt why the value is only a lower bound, which leaves an upper limit undecided
   */
  static Judgement judge(
      String check,
      String metric,
      List<MetricLimit> limits,
      Ending ending,
      Supplier<Optional<String>> doubt) {
    Optional<MetricValue> value = ending.readings().figures().flatMap(all -> all.value(metric));
    // The value of an aliased metric says itself what an early end means for it.
    if (ending.end() < ending.readings().period().until()
        && value.flatMap(it -> it.metric().alias()).isEmpty()) {
      return ThresholdResultBuilder.undecided("the run stopped early");
    }
    return value
        .map(it -> evaluate(check, it, limits, ending, doubt))
        .orElseGet(() -> ThresholdResultBuilder.undecided("the system does not measure " + metric));
  }

  private static Judgement evaluate(
      String check,
      MetricValue value,
      List<MetricLimit> limits,
      Ending ending,
      Supplier<Optional<String>> doubt) {
    if (!value.isMeasured()) {
      return ThresholdResultBuilder.undecided(value.caveat().orElseThrow());
    }
    double amount = value.knownAmount().orElseThrow();
    MetricUnit unit = value.metric().unit();
    List<MetricLimit> missed =
        limits.stream().filter(limit -> !limit.admits(amount, unit)).toList();
    String words = value.statement().orElseGet(() -> statement(value, limits));
    if (value.isLowerBound() && !holdsForLargerValues(limits, missed)) {
      return ThresholdResultBuilder.undecided(words);
    }
    long evaluations =
        value.sample().filter(it -> it.noun().isPresent()).map(MetricValue.Sample::size).orElse(1L);
    Optional<String> why =
        missed.isEmpty() && !holdsForLargerValues(limits, missed) ? doubt.get() : Optional.empty();
    return why.isPresent()
        ? ThresholdResultBuilder.undecided(words + ", but " + why.get())
        : ThresholdResultBuilder.judgement(
            check, missed.isEmpty(), evaluations, words, describe(limits), ending);
  }

  @Override
  public String describeLimit() {
    return describe(limits);
  }

  private static String describe(List<MetricLimit> limits) {
    return limits.stream().map(MetricLimit::toString).collect(Collectors.joining(" and "));
  }

  private static String statement(MetricValue value, List<MetricLimit> limits) {
    String text = text(value.knownAmount().orElseThrow(), value.metric().unit(), limits);
    return value.metric().label()
        + ": "
        + value.caveat().map(why -> "at least " + text + " (" + why + ")").orElse(text);
  }

  private static Optional<String> shortfall(
      MetricValue.Sample sample, MetricUnit unit, List<MetricLimit> limits, Ending ending) {
    return limits.stream()
        .map(limit -> RequiredSampleSize.tolerating(tolerated(limit, sample, unit)))
        .max(Comparator.comparingLong(RequiredSampleSize::required))
        .flatMap(size -> size.shortfall(sample.size(), sample.noun().orElse("samples"), ending));
  }

  private static double tolerated(MetricLimit limit, MetricValue.Sample sample, MetricUnit unit) {
    if (sample.percentile().isPresent()) {
      return 1 - sample.percentile().getAsDouble() / 100;
    }
    if (unit != MetricUnit.SHARE) {
      return 0;
    }
    double share = limit.in(MetricUnit.SHARE);
    return limit.isUpper() ? share : 1 - share;
  }

  /**
   * Returns whether the verdict on an amount that misses these limits holds for all larger ones.
   */
  private static boolean holdsForLargerValues(List<MetricLimit> limits, List<MetricLimit> missed) {
    return missed.isEmpty()
        ? limits.stream().noneMatch(MetricLimit::isUpper)
        : missed.stream().anyMatch(MetricLimit::isUpper);
  }

  /** Formats the amount, with all its digits if it would otherwise read the same as a limit. */
  private static String text(double amount, MetricUnit unit, List<MetricLimit> limits) {
    String text = unit.format(amount, SHORT);
    boolean isClose =
        limits.stream().anyMatch(limit -> unit.format(limit.in(unit), SHORT).equals(text));
    return isClose ? unit.format(amount, MathContext.DECIMAL64) : text;
  }
}
