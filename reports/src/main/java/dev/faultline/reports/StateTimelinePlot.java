package dev.faultline.reports;

import dev.faultline.figures.Panel;
import dev.faultline.reports.plot.ChartPainter;
import dev.faultline.reports.plot.ChartPanelPreparer;
import dev.faultline.reports.plot.ChartStyle;
import dev.faultline.reports.plot.TimeAxisScale;
import java.awt.Color;
import java.awt.geom.Rectangle2D;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** Draws a state timeline: each lane's name above its bars, and the labels that fit in them. */
record StateTimelinePlot(TimelineLayout rows, List<String> states, TimeAxisScale scale) {
  /** The colours by {@link ChartPanelPreparer#severity}. */
  private static final List<Color> COLORS =
      List.of(
          ChartStyle.LEADER_BAR,
          ChartStyle.GAUGE_AREA,
          ChartStyle.ORANGE,
          ChartStyle.VERMILION_TEXT);

  /** Sizes in pixels. */
  private static final int NAME_HEIGHT = 15;

  private static final int BAR_HEIGHT = 16;
  private static final int ROW_HEIGHT = NAME_HEIGHT + BAR_HEIGHT + 3;
  private static final int INSET = 5;

  int height() {
    return rows.rows() * ROW_HEIGHT;
  }

  Color color(int state) {
    return COLORS.get(ChartPanelPreparer.severity(state, states.size()));
  }

  void draw(ChartPainter painter, Rectangle2D area) {
    ChartPainter pen = painter.in(ChartStyle.LANE_FONT).in(ChartStyle.BLACK);
    double pitch = area.getHeight() / rows.rows();
    for (TimelineLayout.Lane lane : rows.lanes()) {
      double y = area.getY() + lane.firstRow() * pitch + NAME_HEIGHT / 2.0;
      pen.text(lane.name(), area.getX() + INSET, y, area.getWidth() - 2 * INSET);
    }
    List<TimelineLayout.Bar> bars =
        rows.bars().stream().filter(bar -> bar.interval().from() < scale.end()).toList();
    // The worst states come last, so that their neighbours do not cover short ones.
    bars.stream()
        .sorted(Comparator.comparingInt(this::state))
        .forEachOrdered(bar -> pen.in(color(state(bar))).fill(box(bar, bar.interval().to(), area)));
    for (int i = 0; i < bars.size(); i++) {
      TimelineLayout.Bar bar = bars.get(i);
      boolean isDark = color(state(bar)).equals(COLORS.getLast());
      // A dark label may extend over a gap to the next interval of its row.
      long until =
          isDark
              ? bar.interval().to()
              : bars.subList(i + 1, bars.size()).stream()
                  .filter(next -> next.row() == bar.row())
                  .findFirst()
                  .map(next -> next.interval().from())
                  .orElse(scale.end());
      label(isDark ? pen.in(ChartStyle.BACKGROUND) : pen, bar.interval(), box(bar, until, area));
    }
  }

  private int state(TimelineLayout.Bar bar) {
    return states.indexOf(bar.interval().kind());
  }

  /** The last pixel stays empty, which shows a change between two states of the same colour. */
  private Rectangle2D box(TimelineLayout.Bar bar, long to, Rectangle2D area) {
    Rectangle2D span = scale.span(area, bar.interval().from(), Math.min(to, scale.end()));
    return new Rectangle2D.Double(
        span.getX(),
        area.getY() + bar.row() * area.getHeight() / rows.rows() + NAME_HEIGHT,
        Math.max(2, span.getWidth() - 1),
        BAR_HEIGHT);
  }

  private static void label(ChartPainter pen, Panel.Interval interval, Rectangle2D room) {
    Stream.of(interval.label(), interval.label().split(ChartStyle.DOT, -1)[0])
        .filter(text -> pen.width(text) + INSET + 2 <= room.getWidth())
        .findFirst()
        .ifPresent(text -> pen.text(text, room.getX() + INSET, room.getCenterY()));
  }
}
