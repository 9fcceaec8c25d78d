package dev.faultline.reports;

import dev.faultline.history.LeaderSpan;
import dev.faultline.reports.AnnotationLaneLayout.Span;
import dev.faultline.reports.AnnotationLaneLayout.SpanType;
import dev.faultline.reports.plot.ChartStyle;
import dev.faultline.reports.plot.LabelTextFitter;
import dev.faultline.reports.plot.TimeAxisScale;
import dev.faultline.servicelevel.MeasuredOutages;
import dev.faultline.servicelevel.OutageGroup;
import dev.faultline.simulation.RunResult;
import dev.faultline.values.NodeId;
import dev.faultline.values.NumberFormats;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Turns leaders and outages into the spans of a chart's lanes. */
final class LaneSpans {
  /** The leaders of more runs would take more room than the plots. */
  private static final int MAX_RUNS_WITH_LEADERS = 3;

  private LaneSpans() {}

  /** Returns the outages of each run of a comparison, and its leaders if they changed in any. */
  static List<Span> ofComparison(List<RunResult> runs, TimeAxisScale scale) {
    boolean showsLeaders =
        runs.size() <= MAX_RUNS_WITH_LEADERS
            && runs.stream().anyMatch(run -> run.leaders().size() > 1);
    List<List<Span>> outages =
        runs.stream()
            .map(run -> ofOutages(MeasuredOutages.of(run.traffic().serviceLevels()), scale))
            .toList();
    List<Span> spans = new ArrayList<>();
    for (int i = 0; i < runs.size(); i++) {
      List<Span> own = new ArrayList<>(outages.get(i));
      if (own.isEmpty() && outages.stream().anyMatch(other -> !other.isEmpty())) {
        own.add(new Span(SpanType.NO_OUTAGE, "", withoutOutage(runs.get(i)), 0, 0));
      }
      if (showsLeaders) {
        own.addAll(ofLeaders(runs.get(i).leaders(), scale));
      }
      for (Span span : own) {
        spans.add(span.inRun(i));
      }
      // The band behind the curves is the first run's.
      long from = runs.get(i).traffic().serviceLevels().measuredFrom();
      if (from > runs.getFirst().traffic().serviceLevels().measuredFrom() + scale.end() / 50) {
        String phase = new ServiceLevelFormatter(runs.get(i)).unmeasuredPhase();
        spans.add(of(scale, SpanType.WARM_UP, "", phase + " of run " + (i + 1), 0, from));
      }
    }
    return spans;
  }

  /** Scattered losses are no outage, but "none" alone would make their run look like the best. */
  private static String withoutOutage(RunResult run) {
    if (!run.traffic().serviceLevels().measuresOutages()) {
      return "not measured";
    }
    long lost = run.availability().due() - run.availability().succeeded();
    return lost == 0 ? "none" : "none, but " + NumberFormats.count(lost, "operation") + " lost";
  }

  static List<Span> ofOutages(MeasuredOutages outages, TimeAxisScale scale) {
    Stream<Span> total =
        outages.total().stream()
            .map(outage ->
                of(
                    scale,
                    SpanType.OUTAGE,
                    "",
                    NumberFormats.duration(outage.length()),
                    outage.from(),
                    outage.to()));
    Stream<Span> partial =
        OutageGroup.of(outages.partial()).stream()
            .sorted(Comparator.comparingLong(OutageGroup::from))
            .map(group ->
                of(
                    scale,
                    SpanType.PARTIAL_OUTAGE,
                    "",
                    LabelTextFitter.printable(group.label()),
                    group.from(),
                    group.to()));
    return Stream.concat(total, partial).toList();
  }

  /** Returns a span per leadership; a second leader in a term (a bug) gets a separate lane. */
  static List<Span> ofLeaders(List<LeaderSpan> leaders, TimeAxisScale scale) {
    List<Span> spans = new ArrayList<>();
    Map<Long, NodeId> first = new HashMap<>();
    for (LeaderSpan leader : leaders) {
      SpanType type =
          leader.node().equals(first.computeIfAbsent(leader.term(), term -> leader.node()))
              ? SpanType.LEADER
              : SpanType.SECOND_LEADER;
      String label = leader.node() + " (" + leader.term() + ")";
      spans.add(of(scale, type, leader.node().name(), label, leader.from(), leader.to()));
    }
    return spans;
  }

  static Span of(
      TimeAxisScale scale, SpanType type, String kind, String label, long from, long to) {
    double begin =
        Math.min(scale.pixel(from), ChartStyle.PLOT_WIDTH - AnnotationLaneLayout.MIN_WIDTH);
    return new Span(type, kind, label, begin, scale.pixel(to));
  }
}
