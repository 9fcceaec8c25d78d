package dev.faultline.reports;

import dev.faultline.check.WorstSpan;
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
 * The data that the charts of a sweep show. Times are virtual nanoseconds.
 *
 * @param facts short descriptions of what all runs have in common
 * @param along the setting on the x axis; empty if there are only points
 * @param lines sorted best first; empty without {@code along}
 * @param compared each line's point at one value, best first; or the points of the only line
 * @param at that value with its setting, or the server utilisation at all points
 * @param limits the latency limits of the checks, by percentile
 * @param availabilityLimit the minimum availability that the checks allow
 * @param gates the scoped gates for which every point has a figure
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
    List<Gate> gates) {

  /** Creates a view without scoped gates. */
  public SweepView(
      String scenario,
      List<String> facts,
      long seeds,
      Optional<Along> along,
      List<Line> lines,
      List<Entry> compared,
      Optional<String> at,
      Map<Double, Double> limits,
      Optional<Double> availabilityLimit) {
    this(scenario, facts, seeds, along, lines, compared, at, limits, availabilityLimit, List.of());
  }

  /** Creates a view without an availability limit. */
  public SweepView(
      String scenario,
      List<String> facts,
      long seeds,
      Optional<Along> along,
      List<Line> lines,
      List<Entry> compared,
      Optional<String> at,
      Map<Double, Double> limits) {
    this(scenario, facts, seeds, along, lines, compared, at, limits, Optional.empty());
  }

  /**
   * A gate with {@code window} or {@code during}.
   *
   * @param key see {@link JudgedFigure#key}
   * @param heading for example {@code p99 in the worst 10 s}
   * @param limit a fraction in [0, 1], or nanoseconds
   */
  public record Gate(String key, WorstSpan.Measure measure, String heading, double limit) {}

  /** The x axis: a setting with at least two values, ascending. */
  public record Along(String name, List<Stop> stops) {}

  /**
   * One value on the x axis.
   *
   * @param remark a note below its label
   */
  public record Stop(double position, String label, String remark) {}

  /**
   * @param number selects colour and symbol; less than {@link SweepCharts#MOST_LINES}
   * @param holding describes the range in which its checks pass
   */
  public record Line(String name, int number, List<Measured> points, String holding) {}

  /**
   * A named point.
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
      Optional<Flow> flow) {
    /** Creates an entry for a run without faults. */
    public Entry(String name, int number, Measured point, String checks, Optional<HeatGrid> load) {
      this(name, number, point, checks, load, Optional.empty());
    }
  }

  /**
   * The measurements at one point.
   *
   * @param place the index of its stop on the x axis
   * @param latency by percentile of all operations, including 50, 99 and 99.9; infinite if the
   *     operation at that rank failed
   * @param operations the smallest number of operations in any of its runs
   * @param holds whether no check failed or stayed undecided
   * @param isBroken whether a check other than a threshold failed
   * @param judged each gate's figure by its key, with the worst seed as the centre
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
    /** Creates measurements without scoped gates. */
    public Measured(
        int place,
        SortedMap<Double, SeedSpread> latency,
        long operations,
        SeedSpread availability,
        SeedSpread outage,
        boolean holds,
        boolean isBroken) {
      this(place, latency, operations, availability, outage, holds, isBroken, Map.of());
    }

    SeedSpread percentile(double percent) {
      return Objects.requireNonNull(latency.get(percent));
    }
  }

  /** Returns whether the compared points are the points of a single line, in its order. */
  boolean isOneLine() {
    return along.isPresent() && at.isEmpty();
  }

  /** Returns a heading suffix that locates the compared points: "at …" or "by …". */
  String where() {
    return at.map(value -> " at " + value)
        .or(() -> along.map(axis -> " by " + axis.name()))
        .orElse("");
  }

  Optional<Double> limit(double percent) {
    return Optional.ofNullable(limits.get(percent));
  }

  Stream<Measured> pointsOfLines() {
    return lines.stream().flatMap(line -> line.points().stream());
  }

  /**
   * Formats the range for a title: {@code from 12 ms to 3 s}, or the single value of all points. A
   * percentile is infinite if too few operations succeeded to reach it.
   */
  static String range(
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
