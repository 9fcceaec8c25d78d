package dev.faultline.reports;

import dev.faultline.figures.Measurements;
import dev.faultline.figures.Metric;
import dev.faultline.figures.MetricValue;
import dev.faultline.reports.plot.SeedSpread;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.DoubleStream;

/** One figure over several seeds. It is exact only if every seed measured it exactly. */
public record MetricSpreadOverSeeds(Metric figure, List<MetricValue> seeds) {
  /** Returns a figure over these runs; a run without the figure has not measured it. */
  public static MetricSpreadOverSeeds of(Metric figure, List<Measurements> runs) {
    return new MetricSpreadOverSeeds(
        figure,
        runs.stream()
            .map(run ->
                run.value(figure.name())
                    .filter(value -> value.metric().unit() == figure.unit())
                    .orElseGet(() -> figure.unmeasured("the system has no such figure")))
            .toList());
  }

  /** Returns the figures of these runs, each key and unit once. */
  public static List<Metric> figuresOf(List<Measurements> runs) {
    Map<List<?>, Metric> figures = new LinkedHashMap<>();
    runs.stream()
        .flatMap(run -> run.values().stream())
        .map(MetricValue::metric)
        .forEach(figure -> figures.putIfAbsent(List.of(figure.name(), figure.unit()), figure));
    return List.copyOf(figures.values());
  }

  /** Returns the measured figures, except those that are zero in all runs. */
  public static List<Metric> worthShowing(List<Measurements> runs) {
    return figuresOf(runs).stream()
        .map(figure -> of(figure, runs))
        .filter(all -> all.range().isPresent() && !all.isZero())
        .map(MetricSpreadOverSeeds::figure)
        .toList();
  }

  public boolean isZero() {
    return isExact() && amounts().allMatch(amount -> amount == 0);
  }

  /** Returns the mean and the extremes of the seeds that have an amount. */
  public Optional<SeedSpread> range() {
    return amounts().findAny().isPresent()
        ? Optional.of(SeedSpread.aroundMean(amounts()))
        : Optional.empty();
  }

  public boolean isExact() {
    return seeds.stream().allMatch(MetricValue::isExact);
  }

  /** Returns the mean as a table's cell; {@code (2/3)} says that two of three seeds measured it. */
  public String text() {
    return range()
        .map(range -> mean(range).text() + coverage(amounts().count(), seeds.size()))
        .orElse("-");
  }

  public static String coverage(long measured, int seeds) {
    return measured == seeds ? "" : " (" + measured + "/" + seeds + ")";
  }

  private MetricValue mean(SeedSpread range) {
    // Floating-point error must not move the mean of equal amounts.
    double mean = Math.clamp(range.middle(), range.low(), range.high());
    return seeds.stream().anyMatch(MetricValue::isLowerBound)
        ? figure.atLeast(mean, "for at least one seed only a lower bound is known")
        : figure.exactly(mean);
  }

  private DoubleStream amounts() {
    return seeds.stream().flatMap(value -> value.knownAmount().stream()).mapToDouble(each -> each);
  }
}
