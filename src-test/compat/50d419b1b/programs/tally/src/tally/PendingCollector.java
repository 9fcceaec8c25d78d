package tally;

import dev.faultline.figures.Measurements;
import dev.faultline.figures.Metric;
import dev.faultline.figures.MetricCollector;
import dev.faultline.figures.MetricUnit;
import dev.faultline.figures.Panel;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.ArrayList;
import java.util.List;

final class PendingCollector implements MetricCollector {
  private static final Metric PEAK = new Metric("peakPending", "most pending replies", MetricUnit.COUNT);
  private final List<Panel.Point> points = new ArrayList<>();

  @Override public List<Metric> metrics() {
    return List.of(PEAK);
  }

  @Override public void on(Fact fact, NodeId node, long time) {
    if (fact instanceof Pending pending) {
      points.add(new Panel.Point(time, pending.value()));
    }
  }

  @Override public Measurements measure(long end) {
    var peak = points.stream().map(Panel.Point::y).max(Double::compare);
    Panel chart = new Panel.TimeSeries("Pending replies", MetricUnit.COUNT, List.of(new Panel.Line("server", points)));
    return new Measurements(
        List.of(peak.map(PEAK::exactly).orElse(PEAK.unmeasured("no request arrived"))), List.of(chart), /* notes= */ List.of());
  }
}
