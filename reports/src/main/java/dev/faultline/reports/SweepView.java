package dev.faultline.reports;

import dev.faultline.check.WorstSpan;
import dev.faultline.reports.plot.SeedSpread;
import dev.faultline.reports.sweep.SweepCharts;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.DoubleFunction;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The data that the charts of a sweep show. A point is one combination of settings, and a line
 * joins points that differ only in the setting on the x axis. Times are virtual nanoseconds.
 *
 * @param facts short descriptions of what all runs have in common
 * @param along the setting on the x axis; empty if there are only points
 * @param lines sorted best first; empty without {@code along}
 * @param compared each line's point at one x value, best first; or the points of the only line
 * @param at where the points are compared, as text: that x value, or their common utilisation
 * @param limits the latency limits of the checks, by percentile
 * @param availabilityLimit the minimum availability that the checks allow
 * @param gates the per-window and per-fault gates that were measured at every point
 * @param cases present if the lines differ only in their faults, so that all of them must pass
 * @param worstCase describes the worst point, if only faults vary, so that none is a best choice
 * @param conclusion what the sweep shows, as its summary says; charts rank no settings themselves
 */
public record SweepView(
    String scenario,
    List<String> facts,
    long seeds,
    Optional<Along> along,
    List<Line> lines,
    List<Entry> compared,
    Optional<String> at,
    Map<Double, Double> limits,
    Optional<Double> availabilityLimit,
    List<Gate> gates,
    Optional<Cases> cases,
    Optional<String> worstCase,
    Optional<String> conclusion) {

  /**
   * An SLO gate that must hold in each time window or during each fault.
   *
   * @param key see {@link WorstSloGateMeasurement#key}
   * @param heading for example {@code p99 in the worst 10 s}
   * @param limit a fraction in [0, 1], or nanoseconds
   */
  public record Gate(String key, WorstSpan.Measure measure, String heading, double limit) {}

  /**
   * The lines of a sweep over fault cases.
   *
   * @param answer describes the x values at which the checks pass in every case
   * @param lines all lines, in the order of the command line
   */
  public record Cases(String answer, List<Line> lines) {}

  /** The x axis: a setting with at least two values, ascending. */
  public record Along(String name, List<Stop> stops) {}

  /**
   * One value on the x axis; {@code remark} is printed below its label.
   *
   * @param isRange whether the value is a range, whose upper end is the remark
   */
  public record Stop(double position, String label, String remark, boolean isRange) {

    /** Creates a stop that is not a range. */
    public Stop(double position, String label, String remark) {
      this(position, label, remark, false);
    }
  }

  /**
   * One line of a sweep chart: the points that differ only in the setting on the x axis.
   *
   * @param number selects colour and symbol; less than {@link SweepCharts#MOST_LINES}
   * @param holding describes the range of x values in which the line's checks pass
   * @param bound the same as a bound that names the setting, such as {@code rate up to 700/s} or
   *     {@code at least 3 servers}; empty if the range is no such bound
   */
  public record Line(
      String name, int number, List<Measured> points, String holding, Optional<String> bound) {}

  /**
   * A point of the sweep (one combination of settings), with the name under which charts compare it
   * with others.
   *
   * @param number selects colour and symbol, as for a line
   * @param checks describes the results of its checks
   * @param load the server load for one seed
   * @param flow the request rates of the same run, if it had faults
   */
  public record Entry(
      String name,
      int number,
      Measured point,
      String checks,
      Optional<HeatGrid> load,
      Optional<RequestRates> flow) {}

  /**
   * The measurements at one point of a sweep, over all its seeds.
   *
   * @param place the index of the point's value on the x axis
   * @param latency by percentile of all operations, including 50, 99 and 99.9; infinite if the
   *     operation at that rank failed
   * @param operations the smallest number of operations in any of its runs
   * @param holds whether no check failed or stayed undecided
   * @param isBroken whether a check other than a threshold failed
   * @param judged each gate's measurement by the gate's key, with the worst seed as the central
   *     value
   */
  public record Measured(
      int place,
      SortedMap<Double, SeedSpread> latency,
      long operations,
      SeedSpread availability,
      SeedSpread outage,
      boolean holds,
      boolean isBroken,
      Map<String, SeedSpread> judged) {

    public SeedSpread percentile(double percent) {
      return Objects.requireNonNull(latency.get(percent));
    }
  }

  /**
   * Returns whether the compared points all belong to a single line, in the order of the x axis.
   */
  public boolean isOneLine() {
    return along.isPresent() && at.isEmpty();
  }

  /** Returns the end of a heading: " at" the compared x value, " by" the x setting, or nothing. */
  public String where() {
    return at.map(value -> " at " + value)
        .or(() -> along.map(axis -> " by " + axis.name()))
        .orElse("");
  }

  public Optional<Double> limit(double percent) {
    return Optional.ofNullable(limits.get(percent));
  }

  public Stream<Measured> pointsOfLines() {
    return lines.stream().flatMap(line -> line.points().stream());
  }

  /**
   * Formats the range of a measurement over the given points, for a title: {@code from 12 ms to 3
   * s}, or one value if all points agree. A percentile is infinite if too few operations succeeded
   * to reach it.
   */
  public static String range(
      Stream<Measured> points,
      Function<Measured, SeedSpread> measure,
      DoubleFunction<String> print) {
    DoubleSummaryStatistics all =
        points.map(measure).mapToDouble(SeedSpread::middle).summaryStatistics();
    String least = print.apply(all.getMin());
    String most = print.apply(all.getMax());
    if (Double.isInfinite(all.getMax())) {
      return least.equals(most) ? "is reached by none" : "from " + least + ", not reached by all";
    }
    if (all.getCount() == 1) {
      return least;
    }
    return least.equals(most) ? least + " throughout" : "from " + least + " to " + most;
  }
}
