package dev.faultline.protocols;

import dev.faultline.figures.Measurements;
import dev.faultline.figures.Metric;
import dev.faultline.figures.MetricCollector;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.List;

/** Wraps a collector in a class whose package makes it count as one of a built-in protocol. */
public record BuiltInCollector(MetricCollector delegate) implements MetricCollector {
  @Override
  public List<Metric> metrics() {
    return delegate.metrics();
  }

  @Override
  public void on(Fact fact, NodeId node, long time) {
    delegate.on(fact, node, time);
  }

  @Override
  public void onOperation(long scheduled, long ended, boolean succeeded) {
    delegate.onOperation(scheduled, ended, succeeded);
  }

  @Override
  public Measurements measure(long end) {
    return delegate.measure(end);
  }
}
