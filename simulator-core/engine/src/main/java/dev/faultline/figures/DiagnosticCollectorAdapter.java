package dev.faultline.figures;

import dev.faultline.diagnostic.DiagnosticCollector;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.List;

/** Lets a {@link MetricCollectorGroup} pass facts to a {@link DiagnosticCollector}. */
public record DiagnosticCollectorAdapter(DiagnosticCollector collector) implements MetricCollector {
  @Override
  public List<Metric> metrics() {
    return List.of();
  }

  @Override
  public List<Class<? extends Fact>> observes() {
    return collector.observes();
  }

  @Override
  public void on(Fact fact, NodeId node, long time) {
    collector.on(fact, node, time);
  }

  @Override
  public void onOperation(long scheduled, long ended, boolean succeeded) {
    collector.onOperation(scheduled, ended, succeeded);
  }

  @Override
  public Measurements measure(long end) {
    return Measurements.NONE.withDiagnostics(collector.diagnose(end));
  }
}
