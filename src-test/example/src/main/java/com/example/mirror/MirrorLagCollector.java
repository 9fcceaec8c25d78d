package com.example.mirror;

import com.example.mirror.MirrorFact.Stored;
import dev.faultline.figures.Measurements;
import dev.faultline.figures.Metric;
import dev.faultline.figures.MetricCollector;
import dev.faultline.figures.MetricSubject;
import dev.faultline.figures.MetricUnit;
import dev.faultline.figures.MetricValue;
import dev.faultline.figures.Panel;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Measures how long each mirror's disk stays behind the primary's, over the whole run. */
final class MirrorLagCollector implements MetricCollector {
  private static final Metric LAG =
      new Metric("mirrorLag", "longest time behind the primary", MetricUnit.NANOSECONDS);

  private final NodeId primary;
  private final List<MirrorLag> mirrors;
  private final Map<NodeId, Long> stored = new TreeMap<>();

  MirrorLagCollector(List<NodeId> servers) {
    this.primary = servers.getFirst();
    this.mirrors = servers.stream().skip(1).map(MirrorLag::new).toList();
  }

  @Override
  public List<Metric> metrics() {
    return mirrors.stream().map(mirror -> mirror.metric).toList();
  }

  @Override
  public void on(Fact fact, NodeId node, long time) {
    if (fact instanceof Stored(long version)) {
      stored.merge(node, version, Math::max);
      for (MirrorLag mirror : mirrors) {
        long behind = stored.getOrDefault(primary, 0L) - stored.getOrDefault(mirror.node, 0L);
        mirror.update(time, Math.max(0, behind));
      }
    }
  }

  @Override
  public Measurements measure(long end) {
    List<Panel.Line> lines =
        mirrors.stream().map(mirror -> new Panel.Line(mirror.node.name(), mirror.points)).toList();
    return new Measurements(
        mirrors.stream().map(mirror -> mirror.value(end)).toList(),
        List.of(new Panel.TimeSeries("Versions behind the primary", MetricUnit.COUNT, lines)),
        List.of());
  }

  private static final class MirrorLag {
    final NodeId node;
    final Metric metric;
    final List<Panel.Point> points = new ArrayList<>(List.of(new Panel.Point(0, 0)));
    private long versionsBehind;
    private long behindSince;
    private long longest;

    MirrorLag(NodeId node) {
      this.node = node;
      this.metric = LAG.about(MetricSubject.of("mirror", node.name()));
    }

    void update(long time, long versions) {
      if (versionsBehind == 0) {
        behindSince = time;
      }
      longest = Math.max(longest, time - behindSince);
      if (versions != versionsBehind) {
        points.add(new Panel.Point((double) time, (double) versions));
        versionsBehind = versions;
      }
    }

    MetricValue value(long end) {
      return versionsBehind == 0
          ? metric.exactly(longest)
          : metric.atLeast(Math.max(longest, end - behindSince), "still behind when the run ended");
    }
  }
}
