package dev.faultline.reports.plot;

import dev.faultline.check.Violation;
import dev.faultline.history.Operation;
import dev.faultline.history.Outcome;
import dev.faultline.simulation.RunResult;
import java.awt.geom.Rectangle2D;
import java.util.List;
import java.util.stream.LongStream;

/** The time axis of a run, from 0 to {@code end} (virtual nanoseconds, at least 1). */
public record TimeAxisScale(String unit, long nanosPerUnit, long end) {
  private static final long MILLIS = 1_000_000L;
  private static final long SECONDS = 1_000 * MILLIS;
  private static final long MINUTES = 60 * SECONDS;
  private static final int MAX_STEPS = 12;

  /** The axis is extended by its length divided by this, so that the last event stays visible. */
  private static final int MARGIN_DIVISOR = 50;

  /** An idle period at a run's end is cut off if it exceeds the active period divided by this. */
  private static final int IDLE_DIVISOR = 2;

  /** Returns the time axis for a run, leaving out a long idle period at its end. */
  public static TimeAxisScale of(RunResult result) {
    long visibleEnd = visibleEnd(result);
    long last = lastActivity(result);
    boolean hasIdleTail = last > result.duration() && visibleEnd - last > last / IDLE_DIVISOR;
    return until(hasIdleTail ? last : visibleEnd);
  }

  /**
   * Returns the latest time that the axis may show. Under load, the recovery phase may be many
   * times as long as the fault phase, so only its start is shown. A run without an operation
   * history has no data for the recovery phase, and shows just a sliver of it.
   */
  private static long visibleEnd(RunResult result) {
    if (result.hasHistory() && result.readings().servers().isEmpty()) {
      return result.end();
    }
    long recovery = result.duration() / (result.hasHistory() ? 2 : MARGIN_DIVISOR);
    return Math.min(beforeCutOff(result), result.duration() + recovery);
  }

  /**
   * Returns the time just before the first recovery-phase operation that was still open when the
   * run ended, or else the run's end. Such operations would look like failures in a chart.
   */
  private static long beforeCutOff(RunResult result) {
    return result.history().stream()
        .filter(operation -> operation.intended() >= result.duration())
        .filter(operation -> operation.completed() == result.end())
        .filter(operation -> operation.outcome() instanceof Outcome.Unknown<?>)
        .mapToLong(operation -> operation.intended() - 1)
        .min()
        .orElse(result.end());
  }

  /** Returns the end of the run, or of its last activity if a long quiescent period follows. */
  public static long lastActivity(RunResult result) {
    long operations = result.history().stream().mapToLong(Operation::completed).max().orElse(0);
    long levels =
        result.levels().stream()
            .filter(level -> !level.changes().isEmpty())
            .mapToLong(level -> level.changes().getLast().time())
            .max()
            .orElse(0);
    long violations = result.violations().stream().mapToLong(Violation::time).max().orElse(0);
    long last = LongStream.of(result.measured(), operations, levels, violations).max().orElse(0);
    return Math.min(visibleEnd(result), last + last / MARGIN_DIVISOR);
  }

  /** Returns the axis from 0 to the given time, in virtual nanoseconds. */
  public static TimeAxisScale until(long last) {
    // The axis needs a length even if the run ended immediately.
    long end = last > 0 ? last : MILLIS;
    if (end < 2 * MILLIS) {
      return new TimeAxisScale("µs", 1_000, end);
    }
    if (end < 2 * SECONDS) {
      return new TimeAxisScale("ms", MILLIS, end);
    }
    if (end < 10 * MINUTES) {
      return new TimeAxisScale("s", SECONDS, end);
    }
    return end < 600 * MINUTES
        ? new TimeAxisScale("min", MINUTES, end)
        : new TimeAxisScale("h", 60 * MINUTES, end);
  }

  /** Converts a time to the unit of this axis. */
  public double at(long nanos) {
    return (double) nanos / nanosPerUnit;
  }

  public double max() {
    return at(end);
  }

  /** Converts a time to pixels from the left edge of a plot, clamped to the plot. */
  public double pixel(long nanos) {
    return ChartStyle.PLOT_WIDTH * (double) Math.clamp(nanos, 0, end) / end;
  }

  /** Converts a pixel position to a time in the unit of this axis. */
  public double atPixel(double pixel) {
    return max() * pixel / ChartStyle.PLOT_WIDTH;
  }

  public List<AxisTicks.Tick> ticks() {
    return AxisTicks.upTo(max(), MAX_STEPS);
  }

  /** Returns the part of a plot's area that an interval covers; it is wide enough to be seen. */
  public Rectangle2D span(Rectangle2D area, long from, long to) {
    double stretch = area.getWidth() / ChartStyle.PLOT_WIDTH;
    double width = Math.max(2, stretch * (pixel(to) - pixel(from)));
    return new Rectangle2D.Double(
        area.getX() + stretch * pixel(from), area.getY(), width, area.getHeight());
  }
}
