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

/**
 * What happened to the system, behind and above the data: faults, recovery, leaders, violations.
 */
final class Backdrop {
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
  private final List<LevelLane> levels;
  private final int mostLevels;
  private final NodeNames names;

  /**
   * Of a run.
   *
   * @param outages the ones to show
   */
  Backdrop(RunResult result, TimeScale scale, List<Outage> outages, NodeNames names) {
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
                    .map(level -> LevelLane.of(level, result.summary(level).greatest(), scale)),
                // The chart of the servers has their requests.
                LoadCurve.ofAll(result).stream()
                    .filter(load -> !load.isBlank() && load.measure() != LoadMeasure.REQUESTS)
                    .map(load -> LevelLane.of(load, result, scale)))
            .filter(lane -> !lane.steps().isEmpty())
            .toList(),
        Lanes.MOST_LEVELS);
  }

  private Backdrop(
      RunResult result,
      NodeNames names,
      List<Violation> violations,
      long end,
      TimeScale scale,
      List<LeaderSpan> leaders,
      List<Outage> outages,
      List<LevelLane> levels,
      int mostLevels) {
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
    this.mostLevels = mostLevels;
    this.names = names;
  }

  /** What several runs had in common, of which this is one: its faults, until the last one ends. */
  static Backdrop common(RunResult one, TimeScale scale, NodeNames names) {
    return new Backdrop(
        one, names, List.of(), scale.end(), scale, List.of(), List.of(), List.of(), 0);
  }

  /** The faults of a run and the load of its groups, for a chart that grows with its lanes. */
  static Backdrop ofGroups(RunResult result, TimeScale scale, NodeNames names) {
    List<LevelLane> loads =
        LoadCurve.ofGroups(result).stream()
            .filter(load -> !load.isBlank())
            .map(load -> LevelLane.of(load, result, scale))
            .toList();
    return new Backdrop(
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

  /** Is a part of the time axis the recovery? */
  private boolean hasRecovery() {
    return duration > 0 && duration < end;
  }

  /** What it looks like, of what there is to see. */
  List<LegendItem> legend() {
    List<LegendItem> legend = new ArrayList<>();
    if (warmUp > 0) {
      legend.add(Frame.area("warm-up, not in the figures", Style.WARM_UP_BAR));
    }
    if (faults.stream().anyMatch(fault -> fault.skipped().isEmpty())) {
      legend.add(Frame.area("fault active", Style.FAULT_BAR));
    }
    if (hasRecovery()) {
      legend.add(Frame.area("recovery", Style.RECOVERY_BAR));
    }
    if (!violations.isEmpty()) {
      legend.add(Frame.line("violation", Style.VERMILION, 2));
    }
    return legend;
  }

  /** Marks everything in a plot of the data. */
  void mark(XYPlot plot) {
    if (warmUp > 0) {
      behind(plot, area(0, scale.at(warmUp), Style.WARM_UP_BAND));
    }
    for (Bands.Band band : Bands.of(faults, scale)) {
      behind(
          plot,
          area(scale.atPixel(band.from()), scale.atPixel(band.to()), Style.band(band.depth())));
    }
    if (hasRecovery()) {
      behind(plot, area(scale.at(duration), scale.max(), Style.RECOVERY_BAND));
      behind(plot, line(duration, Style.FAULT_EDGE, RECOVERY_STROKE));
    }
    for (Outage outage : outages) {
      behind(plot, area(scale.at(outage.from()), scale.at(outage.to()), Style.OUTAGE_BAND));
    }
    long previous = -1;
    for (Violation violation : violations) {
      // Hundreds of violations in one column of pixels are one line.
      long pixel = Math.round(scale.pixel(violation.time()));
      if (pixel != previous) {
        Marker line = line(violation.time(), Style.VERMILION, VIOLATION_STROKE);
        plot.addDomainMarker(0, line, Layer.FOREGROUND, false);
      }
      previous = pixel;
    }
  }

  /** Names everything in the lanes above the plots. */
  Lanes lanes() {
    List<Lanes.Span> spans = new ArrayList<>();
    faults.forEach(fault -> spans.add(span(fault)));
    if (warmUp > 0) {
      spans.add(span(Lanes.Meaning.WARM_UP, "", "warm-up", 0, warmUp));
    }
    if (hasRecovery()) {
      String label = end > scale.end() ? "recovery until " + Units.duration(end) : "recovery";
      spans.add(
          span(
              Lanes.Meaning.RECOVERY,
              "",
              chartsRecovery ? label : label + ", not charted",
              duration,
              end));
    }
    spans.addAll(leaders());
    for (Outage outage : outages) {
      String length = Units.duration(outage.to() - outage.from());
      spans.add(span(Lanes.Meaning.OUTAGE, "", length, outage.from(), outage.to()));
    }
    spans.addAll(violations());
    return Lanes.of(spans, levels, mostLevels, label -> Labels.width(label, Style.LANE_FONT));
  }

  private Lanes.Span span(FaultSpan fault) {
    // A crash is labelled "crash n4", a partition only "n1 | n2 n3".
    String label = names.in(fault.label());
    String name = label.startsWith(fault.kind()) ? label : fault.kind() + " " + label;
    return fault.skipped().isEmpty()
        ? span(Lanes.Meaning.FAULT, fault.kind(), name, fault.from(), fault.to())
        : span(
            Lanes.Meaning.SKIPPED_FAULT,
            fault.kind(),
            name + " (skipped)",
            fault.from(),
            fault.from());
  }

  /** Those that a protocol should never have, a second one in a term, have a lane of their own. */
  private List<Lanes.Span> leaders() {
    List<Lanes.Span> spans = new ArrayList<>();
    Map<Long, NodeId> first = new HashMap<>();
    for (LeaderSpan leader : leaders) {
      Lanes.Meaning meaning =
          leader.node().equals(first.computeIfAbsent(leader.term(), term -> leader.node()))
              ? Lanes.Meaning.LEADER
              : Lanes.Meaning.SECOND_LEADER;
      String label = leader.node() + " (" + leader.term() + ")";
      spans.add(span(meaning, leader.node().name(), label, leader.from(), leader.to()));
    }
    return spans;
  }

  /** One for each check that found something, where it found the first. */
  private List<Lanes.Span> violations() {
    Map<String, List<Violation>> checks = new LinkedHashMap<>();
    for (Violation violation : violations) {
      checks.computeIfAbsent(violation.check(), check -> new ArrayList<>()).add(violation);
    }
    List<Lanes.Span> spans = new ArrayList<>();
    checks.forEach((check, found) -> {
      long time = found.getFirst().time();
      String label = found.size() == 1 ? check : check + " ×" + found.size();
      spans.add(span(Lanes.Meaning.VIOLATION, check, label, time, time));
    });
    return spans;
  }

  private Lanes.Span span(Lanes.Meaning meaning, String kind, String label, long from, long to) {
    double begin = Math.min(scale.pixel(from), Style.PLOT_WIDTH - Lanes.LEAST_WIDTH);
    return new Lanes.Span(meaning, kind, label, begin, scale.pixel(to));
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
    // At the end of the axis half of the line would be cut off.
    double last = scale.atPixel(Style.PLOT_WIDTH - stroke.getLineWidth() / 2);
    ValueMarker marker = new ValueMarker(Math.min(scale.at(time), last), color, stroke);
    marker.setAlpha(1f);
    return marker;
  }
}
