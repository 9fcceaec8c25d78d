package dev.faultline.reports;

import dev.faultline.check.Violation;
import dev.faultline.fault.FaultSpan;
import dev.faultline.history.LeaderSpan;
import dev.faultline.metrics.Availability.Outage;
import dev.faultline.simulation.RunResult;
import dev.faultline.values.NodeId;
import dev.faultline.values.NodeNames;
import java.awt.BasicStroke;
import java.awt.Color;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jfree.chart.LegendItem;
import org.jfree.chart.plot.IntervalMarker;
import org.jfree.chart.plot.Marker;
import org.jfree.chart.plot.ValueMarker;
import org.jfree.chart.plot.XYPlot;
import org.jfree.chart.ui.Layer;

/** Annotates a chart with the run's faults, recovery phase, leaders and violations. */
final class RunAnnotations {
  private static final BasicStroke VIOLATION_STROKE = new BasicStroke(2f);
  private static final BasicStroke RECOVERY_STROKE =
      new BasicStroke(1f, BasicStroke.CAP_BUTT, BasicStroke.JOIN_MITER, 10f, new float[] {4, 3}, 0);

  private final List<FaultSpan> faults;
  private final List<Violation> violations;
  private final long warmUp;
  private final long duration;
  private final long end;
  private final boolean chartsRecovery;
  private final TimeScale scale;
  private final List<LeaderSpan> leaders;
  private final List<Outage> outages;
  private final List<GaugeLane> levels;
  private final int maxGauges;
  private final NodeNames names;

  /** Annotates a single run, with the given outages. */
  RunAnnotations(RunResult result, TimeScale scale, List<Outage> outages, NodeNames names) {
    this(
        result,
        names,
        result.violations(),
        result.end(),
        scale,
        result.leaders(),
        outages,
        Stream.concat(
                result.levels().stream()
                    .map(level -> GaugeLane.of(level, result.summary(level).greatest(), scale)),
                // The servers chart shows the request rates.
                LoadCurve.ofAll(result).stream()
                    .filter(load -> !load.isBlank() && load.measure() != LoadMeasure.REQUESTS)
                    .map(load -> GaugeLane.of(load, result, scale)))
            .filter(lane -> !lane.steps().isEmpty())
            .toList(),
        AnnotationLaneLayout.MAX_GAUGES);
  }

  private RunAnnotations(
      RunResult result,
      NodeNames names,
      List<Violation> violations,
      long end,
      TimeScale scale,
      List<LeaderSpan> leaders,
      List<Outage> outages,
      List<GaugeLane> levels,
      int maxGauges) {
    this.faults = List.copyOf(result.faults());
    this.violations = List.copyOf(violations);
    this.warmUp = result.readings().period().from();
    this.duration = result.duration();
    this.end = end;
    this.chartsRecovery = result.hasHistory();
    this.scale = scale;
    this.leaders = List.copyOf(leaders);
    this.outages = List.copyOf(outages);
    this.levels = List.copyOf(levels);
    this.maxGauges = maxGauges;
    this.names = names;
  }

  /**
   * Returns the annotations for a comparison of runs: only the faults, which all the runs share, up
   * to the end of the longest run.
   */
  static RunAnnotations common(RunResult one, TimeScale scale, NodeNames names) {
    return new RunAnnotations(
        one, names, List.of(), scale.end(), scale, List.of(), List.of(), List.of(), 0);
  }

  /**
   * Returns annotations that show the faults and the load per server group, for a chart whose
   * height grows with the number of lanes.
   */
  static RunAnnotations ofGroups(RunResult result, TimeScale scale, NodeNames names) {
    List<GaugeLane> loads =
        LoadCurve.ofGroups(result).stream()
            .filter(load -> !load.isBlank())
            .map(load -> GaugeLane.of(load, result, scale))
            .toList();
    return new RunAnnotations(
        result,
        names,
        List.of(),
        scale.end(),
        scale,
        result.leaders(),
        List.of(),
        loads,
        loads.size());
  }

  TimeScale scale() {
    return scale;
  }

  /** Returns whether the time axis includes a recovery phase. */
  private boolean hasRecovery() {
    return duration > 0 && duration < end;
  }

  /** Returns legend items for the annotations that are present. */
  List<LegendItem> legend() {
    List<LegendItem> legend = new ArrayList<>();
    if (warmUp > 0) {
      legend.add(ChartLayout.area("warm-up, not in the figures", ChartStyle.WARM_UP_BAR));
    }
    if (faults.stream().anyMatch(fault -> fault.skipped().isEmpty())) {
      legend.add(ChartLayout.area("fault active", ChartStyle.FAULT_BAR));
    }
    if (hasRecovery()) {
      legend.add(ChartLayout.area("recovery", ChartStyle.RECOVERY_BAR));
    }
    if (!violations.isEmpty()) {
      legend.add(ChartLayout.line("violation", ChartStyle.VERMILION, 2));
    }
    return legend;
  }

  /** Adds the annotations to a data plot as bands and lines. */
  void mark(XYPlot plot) {
    if (warmUp > 0) {
      behind(plot, area(0, scale.at(warmUp), ChartStyle.WARM_UP_BAND));
    }
    for (FaultBands.Band band : FaultBands.of(faults, scale)) {
      behind(
          plot,
          area(
              scale.atPixel(band.from()), scale.atPixel(band.to()), ChartStyle.band(band.depth())));
    }
    if (hasRecovery()) {
      behind(plot, area(scale.at(duration), scale.max(), ChartStyle.RECOVERY_BAND));
      behind(plot, line(duration, ChartStyle.FAULT_EDGE, RECOVERY_STROKE));
    }
    for (Outage outage : outages) {
      behind(plot, area(scale.at(outage.from()), scale.at(outage.to()), ChartStyle.OUTAGE_BAND));
    }
    long previous = -1;
    for (Violation violation : violations) {
      // Violations in the same pixel column share one line.
      long pixel = Math.round(scale.pixel(violation.time()));
      if (pixel != previous) {
        Marker line = line(violation.time(), ChartStyle.VERMILION, VIOLATION_STROKE);
        plot.addDomainMarker(0, line, Layer.FOREGROUND, false);
      }
      previous = pixel;
    }
  }

  /** Returns the labelled lanes that go above the plots. */
  AnnotationLaneLayout lanes() {
    List<AnnotationLaneLayout.Span> spans = new ArrayList<>();
    faults.forEach(fault -> spans.add(span(fault)));
    if (warmUp > 0) {
      spans.add(span(AnnotationLaneLayout.SpanType.WARM_UP, "", "warm-up", 0, warmUp));
    }
    if (hasRecovery()) {
      String label = end > scale.end() ? "recovery until " + Units.duration(end) : "recovery";
      spans.add(
          span(
              AnnotationLaneLayout.SpanType.RECOVERY,
              "",
              chartsRecovery ? label : label + ", not charted",
              duration,
              end));
    }
    spans.addAll(leaders());
    for (Outage outage : outages) {
      String length = Units.duration(outage.to() - outage.from());
      spans.add(span(AnnotationLaneLayout.SpanType.OUTAGE, "", length, outage.from(), outage.to()));
    }
    spans.addAll(violations());
    return AnnotationLaneLayout.of(
        spans, levels, maxGauges, label -> LabelTextFitter.width(label, ChartStyle.LANE_FONT));
  }

  private AnnotationLaneLayout.Span span(FaultSpan fault) {
    // A crash is labelled "crash n4", a partition only "n1 | n2 n3".
    String label = names.in(fault.label());
    String name = label.startsWith(fault.kind()) ? label : fault.kind() + " " + label;
    return fault.skipped().isEmpty()
        ? span(AnnotationLaneLayout.SpanType.FAULT, fault.kind(), name, fault.from(), fault.to())
        : span(
            AnnotationLaneLayout.SpanType.SKIPPED_FAULT,
            fault.kind(),
            name + " (skipped)",
            fault.from(),
            fault.from());
  }

  /**
   * Returns a time span for each period of leadership. A second leader in the same term, which is a
   * protocol bug, is marked so that it gets a separate lane.
   */
  private List<AnnotationLaneLayout.Span> leaders() {
    List<AnnotationLaneLayout.Span> spans = new ArrayList<>();
    Map<Long, NodeId> first = new HashMap<>();
    for (LeaderSpan leader : leaders) {
      AnnotationLaneLayout.SpanType type =
          leader.node().equals(first.computeIfAbsent(leader.term(), term -> leader.node()))
              ? AnnotationLaneLayout.SpanType.LEADER
              : AnnotationLaneLayout.SpanType.SECOND_LEADER;
      String label = leader.node() + " (" + leader.term() + ")";
      spans.add(span(type, leader.node().name(), label, leader.from(), leader.to()));
    }
    return spans;
  }

  /** Returns one span per failed check, at its first violation. */
  private List<AnnotationLaneLayout.Span> violations() {
    Map<String, List<Violation>> checks = new LinkedHashMap<>();
    for (Violation violation : violations) {
      checks.computeIfAbsent(violation.check(), check -> new ArrayList<>()).add(violation);
    }
    List<AnnotationLaneLayout.Span> spans = new ArrayList<>();
    checks.forEach((check, found) -> {
      long time = found.getFirst().time();
      String label = found.size() == 1 ? check : check + " ×" + found.size();
      spans.add(span(AnnotationLaneLayout.SpanType.VIOLATION, check, label, time, time));
    });
    return spans;
  }

  private AnnotationLaneLayout.Span span(
      AnnotationLaneLayout.SpanType type, String kind, String label, long from, long to) {
    double begin =
        Math.min(scale.pixel(from), ChartStyle.PLOT_WIDTH - AnnotationLaneLayout.MIN_WIDTH);
    return new AnnotationLaneLayout.Span(type, kind, label, begin, scale.pixel(to));
  }

  private static void behind(XYPlot plot, Marker marker) {
    plot.addDomainMarker(0, marker, Layer.BACKGROUND, false);
  }

  private static Marker area(double from, double to, Color color) {
    IntervalMarker marker = new IntervalMarker(from, to, color);
    marker.setOutlinePaint(null);
    marker.setAlpha(1f);
    return marker;
  }

  private Marker line(long time, Color color, BasicStroke stroke) {
    // At the end of the axis, half of the line would be clipped.
    double last = scale.atPixel(ChartStyle.PLOT_WIDTH - stroke.getLineWidth() / 2);
    ValueMarker marker = new ValueMarker(Math.min(scale.at(time), last), color, stroke);
    marker.setAlpha(1f);
    return marker;
  }
}
