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
 * What the charts of a sweep show. Times are virtual nanoseconds.
 *
 * @param facts what all runs have in common, a few words each
 * @param along the setting that lines run along; empty where there are only points
 * @param lines the best first; none without {@code along}
 * @param compared each line's point at one value, the best first; or the points of the only line
 * @param at that value with its setting, or how busy servers are at all points
 * @param limits what checks allow, by percentile
 * @param availabilityLimit the least share of all operations that checks allow
 * @param gates those of which every point has a figure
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

  /** One without scoped gates. */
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

  /** One without a limit of availability. */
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
   * @param heading {@code p99 in the worst 10 s}
   * @param limit a share in [0, 1], or nanoseconds
   */
  public record Gate(String key, WorstSpan.Measure measure, String heading, double limit) {}

  /** A setting with at least two values, ascending. */
  public record Along(String name, List<Stop> stops) {}

  /**
   * A value of the setting.
   *
   * @param remark stands below its label
   */
  public record Stop(double position, String label, String remark) {}

  /**
   * @param number decides colour and symbol, below {@link SweepCharts#MOST_LINES}
   * @param holding where its checks hold, in words
   */
  public record Line(String name, int number, List<Measured> points, String holding) {}

  /**
   * A point with a name.
   *
   * @param number as for a line
   * @param checks how they ended, in words
   * @param load of its servers under one seed
   * @param flow of the same run, if it had faults
   */
  public record Entry(
      String name,
      int number,
      Measured point,
      String checks,
      Optional<HeatGrid> load,
      Optional<Flow> flow) {
    /** One without faults. */
    public Entry(String name, int number, Measured point, String checks, Optional<HeatGrid> load) {
      this(name, number, point, checks, load, Optional.empty());
    }
  }

  /**
   * What was measured at a point.
   *
   * @param place the index of its stop
   * @param latency of all operations by percentile, with 50, 99 and 99.9; infinite where they
   *     failed
   * @param operations of the run that had the fewest
   * @param holds did no check fail or stay undecided?
   * @param isBroken did a rule fail that is no threshold?
   * @param judged by the key of each gate, around the worst seed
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
    /** One without scoped gates. */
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

  /** Are the compared points those of one line, in its order? */
  boolean isOneLine() {
    return along.isPresent() && at.isEmpty();
  }

  /** To follow a heading about the compared points. */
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
   * For a title: {@code from 12 ms to 3 s}, or the one value that all points have. A percentile is
   * infinite where too few operations succeeded to reach it.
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
