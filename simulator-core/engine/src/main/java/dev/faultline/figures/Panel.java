package dev.faultline.figures;

import java.util.List;

/** The data of one chart. Times are virtual nanoseconds. */
public sealed interface Panel {
  String title();

  /** Values over the time of the run; each point holds until the next, and NaN is a gap. */
  record TimeSeries(String title, MetricUnit unit, List<Line> lines) implements Panel {}

  /**
   * Intervals of the run in lanes, as a Gantt chart. Lanes are in the order of first mention.
   *
   * @param kinds includes the kind of every interval; the position of a kind decides its colour
   */
  record Timeline(String title, List<Interval> intervals, List<String> kinds) implements Panel {
    public Timeline(String title, List<Interval> intervals) {
      this(title, intervals, intervals.stream().map(Interval::kind).distinct().toList());
    }
  }

  /** One value for each of several things, such as the requests of each node. */
  record Bars(String title, MetricUnit unit, List<Bar> bars) implements Panel {}

  /** A function of something other than the run's time. Comparisons and sweeps overlay these. */
  record Curve(String title, String xLabel, MetricUnit xUnit, MetricUnit unit, List<Point> points)
      implements Panel {
    public Curve withPoints(List<Point> others) {
      return new Curve(title, xLabel, xUnit, unit, others);
    }
  }

  record Line(String name, List<Point> points) {}

  record Point(double x, double y) {}

  /** An interval in a lane, where it may overlap others. The page shows its label on hover. */
  record Interval(String lane, String kind, long from, long to, String label) {
    public Interval(String lane, String kind, long from, long to) {
      this(lane, kind, from, to, kind);
    }
  }

  record Bar(String name, double value) {}
}
