package dev.faultline.reports;

import dev.faultline.check.Violation;
import dev.faultline.fault.FaultSpan;
import dev.faultline.history.LeaderSpan;
import dev.faultline.reports.AnnotationLaneLayout.Span;
import dev.faultline.reports.AnnotationLaneLayout.SpanType;
import dev.faultline.reports.plot.ChartStyle;
import dev.faultline.reports.plot.LabelTextFitter;
import dev.faultline.reports.plot.TimeAxisScale;
import dev.faultline.servicelevel.MeasuredOutages;
import dev.faultline.servicelevel.SubjectOutage;
import dev.faultline.simulation.RunResult;
import dev.faultline.values.NodeNames;
import java.awt.BasicStroke;
import java.awt.Color;
import java.util.ArrayList;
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

/**
 * Annotates a chart with the run's faults, recovery phase, leaders, gauges and violations.
 *
 * @param more spans that the chart adds to the lanes
 */
record RunAnnotations(
    RunResult result,
    NodeNames names,
    List<Violation> violations,
    long end,
    TimeAxisScale scale,
    List<LeaderSpan> leaders,
    MeasuredOutages outages,
    List<GaugeSparkline> gauges,
    int maxGauges,
    boolean isRecoveryCharted,
    List<Span> more) {
  private static final BasicStroke VIOLATION_STROKE = new BasicStroke(2f);
  private static final BasicStroke RECOVERY_STROKE =
      new BasicStroke(1f, BasicStroke.CAP_BUTT, BasicStroke.JOIN_MITER, 10f, new float[] {4, 3}, 0);

  RunAnnotations(RunResult result, TimeAxisScale scale, MeasuredOutages outages, NodeNames names) {
    this(
        result,
        names,
        result.violations(),
        result.end(),
        scale,
        result.leaders(),
        outages,
        Stream.concat(
                ChartedGauges.of(result).stream()
                    .map(level -> GaugeSparkline.of(level, result, scale)),
                // The servers chart shows the request rates.
                LoadCurve.ofAll(result).stream()
                    .filter(load -> !load.isBlank() && load.measure() != LoadMeasure.REQUESTS)
                    .map(load -> GaugeSparkline.of(load, result, scale)))
            .filter(lane -> !lane.steps().isEmpty())
            .toList(),
        AnnotationLaneLayout.MAX_GAUGES,
        result.hasHistory(),
        List.of());
  }

  /** Annotates a comparison: the faults of the first run, and the leaders and outages of each. */
  static RunAnnotations ofComparison(List<RunResult> runs, TimeAxisScale scale, NodeNames names) {
    RunResult first = runs.getFirst();
    return new RunAnnotations(
        first,
        names,
        List.of(),
        scale.end(),
        scale,
        List.of(),
        MeasuredOutages.NONE,
        List.of(),
        0,
        first.hasHistory(),
        LaneSpans.ofComparison(runs, scale));
  }

  RunAnnotations with(List<Span> spans) {
    return new RunAnnotations(
        result,
        names,
        violations,
        end,
        scale,
        leaders,
        outages,
        gauges,
        maxGauges,
        isRecoveryCharted,
        spans);
  }

  /** Annotates the servers chart with the faults, the leaders and the load of each server group. */
  static RunAnnotations ofGroups(RunResult result, TimeAxisScale scale, NodeNames names) {
    List<GaugeSparkline> loads =
        LoadCurve.ofGroups(result).stream()
            .filter(load -> !load.isBlank())
            .map(load -> GaugeSparkline.of(load, result, scale))
            .toList();
    return new RunAnnotations(
        result,
        names,
        List.of(),
        scale.end(),
        scale,
        result.leaders(),
        MeasuredOutages.NONE,
        loads,
        loads.size(),
        result.hasHistory(),
        List.of());
  }

  /** Annotates panels, which cover the recovery even without a history, and show no leaders. */
  static RunAnnotations ofPanels(
      RunResult result,
      TimeAxisScale scale,
      NodeNames names,
      List<Violation> violations,
      long end) {
    return new RunAnnotations(
        result,
        names,
        violations,
        end,
        scale,
        List.of(),
        MeasuredOutages.NONE,
        List.of(),
        0,
        true,
        List.of());
  }

  private boolean hasRecovery() {
    return result.duration() > 0 && result.duration() < end && result.duration() <= scale.end();
  }

  private long measuredFrom() {
    return result.traffic().serviceLevels().measuredFrom();
  }

  private String unmeasuredPhase() {
    return new ServiceLevelFormatter(result).unmeasuredPhase();
  }

  List<LegendItem> legend() {
    List<LegendItem> legend = new ArrayList<>();
    if (measuredFrom() > 0) {
      legend.add(
          ChartLayout.area(unmeasuredPhase() + ", not in the figures", ChartStyle.WARM_UP_BAR));
    }
    if (result.faults().stream().anyMatch(fault -> fault.skipped().isEmpty())) {
      legend.add(ChartLayout.area("fault active", ChartStyle.FAULT_BAR));
    }
    if (hasRecovery()) {
      legend.add(ChartLayout.area("recovery phase", ChartStyle.RECOVERY_BAR));
    }
    if (!violations.isEmpty()) {
      legend.add(ChartLayout.line("violation", ChartStyle.VERMILION, 2));
    }
    return legend;
  }

  /** Adds the annotations to a data plot as bands and lines. */
  void mark(XYPlot plot) {
    if (measuredFrom() > 0) {
      behind(plot, area(0, scale.at(measuredFrom()), ChartStyle.WARM_UP_BAND));
    }
    for (FaultBands.Band band : FaultBands.of(result.faults(), scale)) {
      behind(
          plot,
          area(
              scale.atPixel(band.from()), scale.atPixel(band.to()), ChartStyle.band(band.depth())));
    }
    if (hasRecovery()) {
      behind(plot, area(scale.at(result.duration()), scale.max(), ChartStyle.RECOVERY_BAND));
      behind(plot, line(result.duration(), ChartStyle.FAULT_EDGE, RECOVERY_STROKE));
    }
    for (SubjectOutage outage : outages.total()) {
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

  AnnotationLaneLayout lanes() {
    List<Span> spans = new ArrayList<>();
    result.faults().forEach(fault -> spans.add(span(fault)));
    if (measuredFrom() > 0) {
      spans.add(span(SpanType.WARM_UP, "", unmeasuredPhase(), 0, measuredFrom()));
    }
    if (hasRecovery()) {
      String label = "recovery phase" + (isRecoveryCharted ? "" : ", not charted");
      spans.add(span(SpanType.RECOVERY, "", label, result.duration(), end));
    }

    spans.addAll(LaneSpans.ofLeaders(leaders, scale));
    spans.addAll(LaneSpans.ofOutages(outages, scale));
    spans.addAll(more);
    spans.addAll(violationSpans());
    return AnnotationLaneLayout.of(
        spans, gauges, maxGauges, label -> LabelTextFitter.width(label, ChartStyle.LANE_FONT));
  }

  private Span span(FaultSpan fault) {
    // A crash is labelled "crash n4", a partition only "n1 | n2 n3".
    String name = names.in(fault.title());
    return fault.skipped().isEmpty()
        ? span(SpanType.FAULT, fault.kind().word(), name, fault.from(), fault.spent())
        : span(
            SpanType.SKIPPED_FAULT,
            fault.kind().word(),
            name + " (skipped)",
            fault.from(),
            fault.from());
  }

  /** Returns one span per failed check, at its first violation. */
  private List<Span> violationSpans() {
    Map<String, List<Violation>> checks = new LinkedHashMap<>();
    for (Violation violation : violations) {
      checks.computeIfAbsent(violation.check(), check -> new ArrayList<>()).add(violation);
    }
    List<Span> spans = new ArrayList<>();
    checks.forEach((check, found) -> {
      long time = found.getFirst().time();
      String label = found.size() == 1 ? check : check + " ×" + found.size();
      spans.add(span(SpanType.VIOLATION, check, label, time, time));
    });
    return spans;
  }

  private Span span(SpanType type, String kind, String label, long from, long to) {
    return LaneSpans.of(scale, type, kind, label, from, to);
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
