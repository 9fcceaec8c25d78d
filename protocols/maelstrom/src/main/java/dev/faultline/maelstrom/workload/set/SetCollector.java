package dev.faultline.maelstrom.workload.set;

import dev.faultline.figures.Measurements;
import dev.faultline.figures.Metric;
import dev.faultline.figures.MetricUnit;
import dev.faultline.figures.MetricValue;
import dev.faultline.history.Operation;
import dev.faultline.maelstrom.workload.set.ElementHistory.State;
import dev.faultline.metrics.HistoryMetricCollector;
import dev.faultline.trace.Fact;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Computes the figures of Jepsen's checker {@code set-full}, over the whole run. */
final class SetCollector implements HistoryMetricCollector {
  private static final String NO_FINAL_READ = "no final read returned a result";

  private record Quantile(String suffix, String label, double point) {
    /** Returns the value that Jepsen selects from ascending ones. */
    long of(long[] sorted) {
      return sorted[Math.min(sorted.length - 1, (int) Math.floor(sorted.length * point))];
    }
  }

  private static final List<Quantile> QUANTILES =
      List.of(
          new Quantile("Min", "minimum", 0),
          new Quantile("P50", "median", 0.5),
          new Quantile("P95", "p95", 0.95),
          new Quantile("P99", "p99", 0.99),
          new Quantile("Max", "maximum", 1));

  private final long durationNanos;
  private @Nullable List<Operation> history;

  /** Takes the virtual time at which the fault phase ends. */
  SetCollector(long durationNanos) {

    this.durationNanos = durationNanos;
  }

  @Override
  public List<Metric> metrics() {
    return measure(SetAnalysis.of(List.of(), durationNanos)).values().stream()
        .map(MetricValue::metric)
        .toList();
  }

  @Override
  public List<Class<? extends Fact>> observes() {
    return List.of();
  }

  @Override
  public void onHistory(List<Operation> history) {
    this.history = history;
  }

  @Override
  public Measurements measure(long end) {
    return history == null ? Measurements.NONE : measure(SetAnalysis.of(history, durationNanos));
  }

  private Measurements measure(SetAnalysis analysis) {

    long[] stable = analysis.latenciesMillis(State.STABLE);
    // Without a final read, an element that seems lost may only be late.
    boolean hasSettled = !analysis.finalReads().isEmpty();
    long[] lost = hasSettled ? analysis.latenciesMillis(State.LOST) : new long[0];
    Metric lostCount = count("lostCount", "lost elements");
    Metric missingCount = count("missingCount", "elements missing from a final read");
    List<MetricValue> values = new ArrayList<>();
    values.add(count("attemptCount", "attempted elements").exactly(analysis.elements().size()));
    values.add(count("stableCount", "stable elements").exactly(stable.length));
    values.add(
        count("staleCount", "stale elements")
            .exactly(Arrays.stream(stable).filter(millis -> millis > 0).count()));
    values.add(
        count("neverReadCount", "elements never read")
            .exactly(analysis.in(State.NEVER_READ).size()));
    values.add(hasSettled ? lostCount.exactly(lost.length) : lostCount.unmeasured(NO_FINAL_READ));
    values.add(
        hasSettled
            ? missingCount.exactly(analysis.missing().size())
            : missingCount.unmeasured(NO_FINAL_READ));
    values.add(
        count("duplicatedCount", "elements duplicated in a read")
            .exactly(analysis.duplicatedCount()));
    values.addAll(latencies("stable", stable, "no element was stable"));
    List<MetricValue> ofLost =
        latencies("lost", lost, hasSettled ? "no element was lost" : NO_FINAL_READ);
    values.addAll(ofLost);
    return new Measurements(values, List.of())
        .withInapplicable(
            lost.length == 0 ? ofLost.stream().map(MetricValue::metric).toList() : List.of());
  }

  private static Metric count(String key, String description) {
    return new Metric(key, description, MetricUnit.COUNT);
  }

  private static List<MetricValue> latencies(
      String state, long[] sortedMillis, String reasonIfNone) {
    List<MetricValue> values = new ArrayList<>();
    for (Quantile quantile : QUANTILES) {
      Metric metric =
          new Metric(
              state + "Latency" + quantile.suffix(),
              // Reads only sample the nodes, so the true latency is longer.
              quantile.label() + " sampled " + state + " latency",
              MetricUnit.NANOSECONDS);
      // Not a percentile(), whose gate would need more elements than Maelstrom asks for.
      values.add(
          sortedMillis.length == 0
              ? metric.unmeasured(reasonIfNone)
              : metric.exactly(Duration.ofMillis(quantile.of(sortedMillis)).toNanos()));
    }
    return values;
  }
}
