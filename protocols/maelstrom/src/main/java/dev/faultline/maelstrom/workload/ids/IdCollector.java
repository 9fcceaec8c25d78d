package dev.faultline.maelstrom.workload.ids;

import dev.faultline.figures.Measurements;
import dev.faultline.figures.Metric;
import dev.faultline.figures.MetricUnit;
import dev.faultline.history.Operation;
import dev.faultline.metrics.HistoryMetricCollector;
import dev.faultline.trace.Fact;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Computes the figures of Jepsen's checker {@code unique-ids}, over the whole run. */
final class IdCollector implements HistoryMetricCollector {
  private static final Metric ATTEMPTED =
      new Metric("attemptedCount", "ids requested", MetricUnit.COUNT);
  private static final Metric ACKNOWLEDGED =
      new Metric("acknowledgedCount", "ids returned", MetricUnit.COUNT);
  private static final Metric DUPLICATED =
      new Metric("duplicatedCount", "ids returned more than once", MetricUnit.COUNT);

  private @Nullable List<Operation> history;

  @Override
  public List<Metric> metrics() {
    return List.of(ATTEMPTED, ACKNOWLEDGED, DUPLICATED);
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
    if (history == null) {
      return Measurements.NONE;
    }
    IdAnalysis ids = IdAnalysis.of(history);
    return new Measurements(
        List.of(
            ATTEMPTED.exactly(ids.attempted()),
            ACKNOWLEDGED.exactly(ids.acknowledged()),
            DUPLICATED.exactly(ids.duplicates().size())),
        List.of());
  }
}
