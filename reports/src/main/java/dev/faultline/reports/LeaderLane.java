package dev.faultline.reports;

import java.util.ArrayList;
import java.util.List;
import java.util.function.ToDoubleFunction;

/**
 * Lays out successive leaders in one lane, labelled with node and term where there is room.
 *
 * <p>Leaders follow each other without a gap, sometimes many at once. Bars therefore keep their
 * positions, hidden ones are dropped, and labels go inside, because a label between two bars would
 * be ambiguous. Only the last bar may have its label beside it.
 */
final class LeaderLane {
  private final ToDoubleFunction<String> widthOf;
  private final int lane;
  private final List<AnnotationLaneLayout.Bar> bars = new ArrayList<>();

  private LeaderLane(int lane, ToDoubleFunction<String> widthOf) {
    this.lane = lane;
    this.widthOf = widthOf;
  }

  /**
   * Places the bars.
   *
   * @param spans in time order; the kind is the node's name, and the label includes the term
   */
  static List<AnnotationLaneLayout.Bar> of(
      List<AnnotationLaneLayout.Span> spans, int lane, ToDoubleFunction<String> widthOf) {
    LeaderLane leaders = new LeaderLane(lane, widthOf);
    List<AnnotationLaneLayout.Span> visible = visible(spans);
    for (int i = 0; i < visible.size(); i++) {
      boolean isLast = i + 1 == visible.size();
      leaders.add(visible.get(i), isLast);
    }
    return leaders.bars;
  }

  private static List<AnnotationLaneLayout.Span> visible(List<AnnotationLaneLayout.Span> spans) {
    List<AnnotationLaneLayout.Span> visible = new ArrayList<>();
    double taken = 0;
    for (AnnotationLaneLayout.Span span : spans) {
      double from = Math.max(taken, span.from());
      if (span.to() > from) {
        AnnotationLaneLayout.Span shown =
            new AnnotationLaneLayout.Span(span.type(), span.kind(), span.label(), from, span.to());
        visible.add(shown);
        taken = shown.to();
      }
    }
    return visible;
  }

  private void add(AnnotationLaneLayout.Span span, boolean isLast) {
    for (String text : List.of(span.label(), span.kind())) {
      double room = widthOf.applyAsDouble(text) + 2 * AnnotationLaneLayout.GAP;
      if (room <= span.to() - span.from()) {
        bars.add(
            new AnnotationLaneLayout.Bar(lane, span, text, span.from() + AnnotationLaneLayout.GAP));
        return;
      }
      if (isLast && span.to() + room <= ChartStyle.PLOT_WIDTH) {
        bars.add(
            new AnnotationLaneLayout.Bar(lane, span, text, span.to() + AnnotationLaneLayout.GAP));
        return;
      }
      if (isLast && taken() + room <= span.from()) {
        bars.add(
            new AnnotationLaneLayout.Bar(
                lane, span, text, span.from() - room + AnnotationLaneLayout.GAP));
        return;
      }
    }
    bars.add(new AnnotationLaneLayout.Bar(lane, span, "", 0));
  }

  private double taken() {
    return bars.isEmpty() ? 0 : bars.getLast().span().to();
  }
}
