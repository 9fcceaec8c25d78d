package dev.faultline.figures;

import java.util.List;
import java.util.Objects;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/**
 * The data of one chart: a {@link TimeSeries}, a {@link Timeline}, {@link Bars} or a {@link Curve}.
 * Comparisons match the panels of runs by their titles. Times are virtual nanoseconds.
 */
@API(status = API.Status.STABLE)
public abstract class Panel {
  private final String title;

  private Panel(String title) {
    this.title = title;
  }

  public final String title() {
    return title;
  }

  /** Returns all but the title, for {@link #equals}. */
  abstract List<Object> content();

  @Override
  public final boolean equals(@Nullable Object other) {
    return other instanceof Panel that
        && getClass() == that.getClass()
        && title.equals(that.title)
        && content().equals(that.content());
  }

  @Override
  public final int hashCode() {
    return title.hashCode();
  }

  @Override
  public final String toString() {
    return title + content();
  }

  /** Values over the time of the run; each point holds until the next, and NaN is a gap. */
  public static final class TimeSeries extends Panel {
    private final MetricUnit unit;
    private final List<Line> lines;

    public TimeSeries(String title, MetricUnit unit, List<Line> lines) {
      super(title);
      this.unit = unit;
      this.lines = List.copyOf(lines);
    }

    public MetricUnit unit() {
      return unit;
    }

    public List<Line> lines() {
      return lines;
    }

    @Override
    List<Object> content() {
      return List.of(unit, lines);
    }
  }

  /** Intervals of the run in lanes, as a Gantt chart. Lanes are in the order of first mention. */
  public static final class Timeline extends Panel {
    private final List<Interval> intervals;
    private final List<String> kinds;
    private final boolean showsStates;

    /** Creates a timeline whose kinds are coloured in the order of first mention. */
    public Timeline(String title, List<Interval> intervals) {
      this(title, intervals, intervals.stream().map(Interval::kind).distinct().toList());
    }

    /**
     * Creates a timeline with fixed colours.
     *
     * @param kinds includes the kind of every interval; the position of a kind decides its colour
     */
    public Timeline(String title, List<Interval> intervals, List<String> kinds) {
      this(title, intervals, kinds, false);
    }

    private Timeline(
        String title, List<Interval> intervals, List<String> kinds, boolean showsStates) {
      super(title);
      for (Interval interval : intervals) {
        if (!kinds.contains(interval.kind())) {
          throw new IllegalArgumentException(
              "the timeline '"
                  + title
                  + "' has an interval of the kind '"
                  + interval.kind()
                  + "', which is not among its kinds "
                  + kinds);
        }
      }
      this.intervals = List.copyOf(intervals);
      this.kinds = List.copyOf(kinds);
      this.showsStates = showsStates;
    }

    /**
     * Returns a state timeline, for up to about 20 lanes. It has the name of each lane in full, and
     * the label of each interval in its bar. A label that does not fit is cut at {@code " · "}.
     *
     * @param states the kinds from the best to the worst, coloured by severity in up to four steps
     */
    public static Timeline ofStates(String title, List<Interval> intervals, List<String> states) {
      return new Timeline(title, intervals, states, true);
    }

    public List<Interval> intervals() {
      return intervals;
    }

    public List<String> kinds() {
      return kinds;
    }

    public boolean showsStates() {
      return showsStates;
    }

    @Override
    List<Object> content() {
      return List.of(intervals, kinds, showsStates);
    }
  }

  /** One value for each of several things, such as the requests of each node. */
  public static final class Bars extends Panel {
    private final MetricUnit unit;
    private final List<Bar> bars;

    public Bars(String title, MetricUnit unit, List<Bar> bars) {
      super(title);
      this.unit = unit;
      this.bars = List.copyOf(bars);
    }

    public MetricUnit unit() {
      return unit;
    }

    public List<Bar> bars() {
      return bars;
    }

    @Override
    List<Object> content() {
      return List.of(unit, bars);
    }
  }

  /** A function of something other than the run's time. Comparisons and sweeps overlay these. */
  public static final class Curve extends Panel {
    private final String xLabel;
    private final MetricUnit xUnit;
    private final MetricUnit unit;
    private final List<Point> points;

    public Curve(
        String title, String xLabel, MetricUnit xUnit, MetricUnit unit, List<Point> points) {
      super(title);
      this.xLabel = xLabel;
      this.xUnit = xUnit;
      this.unit = unit;
      this.points = List.copyOf(points);
    }

    public Curve withPoints(List<Point> others) {
      return new Curve(title(), xLabel, xUnit, unit, others);
    }

    public String xLabel() {
      return xLabel;
    }

    public MetricUnit xUnit() {
      return xUnit;
    }

    public MetricUnit unit() {
      return unit;
    }

    public List<Point> points() {
      return points;
    }

    @Override
    List<Object> content() {
      return List.of(xLabel, xUnit, unit, points);
    }
  }

  /** A pair of coordinates; in a time series, {@code x} is the time. */
  public record Point(double x, double y) {}

  /** A named line of a time series. */
  public static final class Line {
    private final String name;
    private final List<Point> points;

    public Line(String name, List<Point> points) {
      this.name = name;
      this.points = List.copyOf(points);
    }

    public String name() {
      return name;
    }

    public List<Point> points() {
      return points;
    }

    @Override
    public boolean equals(@Nullable Object other) {
      return other instanceof Line that && name.equals(that.name) && points.equals(that.points);
    }

    @Override
    public int hashCode() {
      return name.hashCode();
    }

    @Override
    public String toString() {
      return name + points;
    }
  }

  /** An interval in a lane, where it may overlap others. The page shows its label on hover. */
  public static final class Interval {
    private final String lane;
    private final String kind;
    private final long from;
    private final long to;
    private final String label;

    /** Creates an interval whose label is its kind. */
    public Interval(String lane, String kind, long from, long to) {
      this(lane, kind, from, to, kind);
    }

    public Interval(String lane, String kind, long from, long to, String label) {
      this.lane = lane;
      this.kind = kind;
      this.from = from;
      this.to = to;
      this.label = label;
    }

    public String lane() {
      return lane;
    }

    public String kind() {
      return kind;
    }

    public long from() {
      return from;
    }

    public long to() {
      return to;
    }

    public String label() {
      return label;
    }

    private List<Object> content() {
      return List.of(lane, kind, from, to, label);
    }

    @Override
    public boolean equals(@Nullable Object other) {
      return other instanceof Interval that && content().equals(that.content());
    }

    @Override
    public int hashCode() {
      return content().hashCode();
    }

    @Override
    public String toString() {
      return content().toString();
    }
  }

  /** One of the {@link Bars}. */
  public static final class Bar {
    private final String name;
    private final double value;

    public Bar(String name, double value) {
      this.name = name;
      this.value = value;
    }

    public String name() {
      return name;
    }

    public double value() {
      return value;
    }

    @Override
    public boolean equals(@Nullable Object other) {
      return other instanceof Bar that
          && name.equals(that.name)
          && Double.compare(value, that.value) == 0;
    }

    @Override
    public int hashCode() {
      return Objects.hash(name, value);
    }

    @Override
    public String toString() {
      return name + "=" + value;
    }
  }
}
