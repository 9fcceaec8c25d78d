package dev.faultline.reports.page;

import dev.faultline.values.NumberFormats;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * How likely a failure was after each event of its run, and the nearest run that passes. The
 * terminal and the report page show the same sentences.
 *
 * @param measure what a share counts
 * @param fixed what all forks have in common
 * @param remarks what the jumps do not show, such as that there is none
 * @param curve the measured points, in the order of their events
 */
public record Likelihood(
    String measure,
    String fixed,
    List<String> remarks,
    List<Point> curve,
    List<Jump> jumps,
    Optional<PassingRun> passing) {

  /** Returns a copy with a further remark. */
  public Likelihood withRemark(String remark) {
    List<String> all = Stream.concat(remarks.stream(), Stream.of(remark)).toList();
    return new Likelihood(measure, fixed, all, curve, jumps, passing);
  }

  /** The share of the forks after an event that failed, with its 95 % confidence interval. */
  public record Point(long event, long timeNanos, int failed, int forks, double low, double high) {
    private static final double Z = 1.96;

    /** Returns a point with the Wilson score interval, which is also valid at 0 % and 100 %. */
    public static Point of(long event, long timeNanos, int failed, int forks) {
      double center = (failed + Z * Z / 2) / (forks + Z * Z);
      double radius =
          Z * Math.sqrt((double) failed * (forks - failed) / forks + Z * Z / 4) / (forks + Z * Z);
      double low = failed == 0 ? 0 : center - radius;
      double high = failed == forks ? 1 : center + radius;
      return new Point(event, timeNanos, failed, forks, low, high);
    }

    public double share() {
      return (double) failed / forks;
    }

    /** Returns the share and its interval, which is rounded outwards: {@code 57 % (39–73)}. */
    public String text() {
      return NumberFormats.count(Math.round(100 * share()))
          + " % ("
          + (long) Math.floor(100 * low)
          + "–"
          + (long) Math.ceil(100 * high)
          + ")";
    }
  }

  /**
   * A confirmed rise of the share at the event of {@code after}.
   *
   * @param text what happened in the event
   * @param decisions the random decisions of the event that caused the rise; may be empty
   */
  public record Jump(Point before, Point after, String text, List<String> decisions) {}

  /**
   * The nearest passing run.
   *
   * @param change how it was derived from the failing run: {@code without crash n3}
   * @param removedFault the id of the removed fault; empty if something else was changed
   * @param onlyFailing the first steps that only the failing run has, up to its violation
   * @param onlyPassing the first steps that only the passing run has, up to the same time
   * @param omitted whether later differences are left out
   */
  public record PassingRun(
      String change,
      Optional<String> removedFault,
      List<Row> onlyFailing,
      List<Row> onlyPassing,
      boolean omitted) {}

  /** A step of one of the two runs, with the number of its event in that run. */
  public record Row(long event, long timeNanos, String text) {}
}
