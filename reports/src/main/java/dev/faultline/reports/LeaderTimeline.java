package dev.faultline.reports;

import static dev.faultline.reports.AnnotationLaneLayout.GAP;

import dev.faultline.reports.AnnotationLaneLayout.Bar;
import dev.faultline.reports.AnnotationLaneLayout.Span;
import dev.faultline.reports.plot.ChartStyle;
import java.util.ArrayList;
import java.util.List;
import java.util.function.ToDoubleFunction;

/**
 * Lays out successive leaders in one lane, labelled with node and term where there is room.
 *
 * <p>Leadership can change many times within a few pixels, so bars that earlier ones cover are
 * dropped. Labels go inside the bars, because one between two bars would be ambiguous; only the
 * last bar may have its label beside it.
 */
final class LeaderTimeline {
  private final ToDoubleFunction<String> widthOf;
  private final int lane;
  private final List<Bar> bars = new ArrayList<>();

  private LeaderTimeline(int lane, ToDoubleFunction<String> widthOf) {
    this.lane = lane;
    this.widthOf = widthOf;
  }

  /** Places spans, in time order; a span's kind is the node, and its label adds the term. */
  static List<Bar> of(List<Span> spans, int lane, ToDoubleFunction<String> widthOf) {
    LeaderTimeline leaders = new LeaderTimeline(lane, widthOf);
    List<Span> visible = visible(spans);
    for (int i = 0; i < visible.size(); i++) {
      leaders.add(visible.get(i), i + 1 == visible.size());
    }
    return leaders.bars;
  }

  private static List<Span> visible(List<Span> spans) {
    List<Span> visible = new ArrayList<>();
    double taken = 0;
    for (Span span : spans) {
      double from = Math.max(taken, span.from());
      if (span.to() > from) {
        Span shown = new Span(span.type(), span.kind(), span.label(), from, span.to(), span.run());
        visible.add(shown);
        taken = shown.to();
      }
    }
    return visible;
  }

  private void add(Span span, boolean isLast) {
    for (String text : List.of(span.label(), span.kind())) {
      double room = widthOf.applyAsDouble(text) + 2 * GAP;
      if (room <= span.to() - span.from()) {
        bars.add(new Bar(lane, span, text, span.from() + GAP));
        return;
      }
      if (isLast && span.to() + room <= ChartStyle.PLOT_WIDTH) {
        bars.add(new Bar(lane, span, text, span.to() + GAP));
        return;
      }
      if (isLast && taken() + room <= span.from()) {
        bars.add(new Bar(lane, span, text, span.from() - room + GAP));
        return;
      }
    }
    bars.add(new Bar(lane, span, "", 0));
  }

  private double taken() {
    return bars.isEmpty() ? 0 : bars.getLast().span().to();
  }
}
