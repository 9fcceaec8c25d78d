package dev.faultline.servicelevel;

import dev.faultline.servicelevel.ChangePoints.Model;
import dev.faultline.servicelevel.ChangePoints.Segment;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The arrivals of a series of operations, in windows within which their order says nothing about
 * the load. Each window is spread evenly until the next, so that a log with whole seconds is a
 * steady load. A pause is a window of its own.
 */
final class ArrivalWindows {
  private static final long SHORT_NANOS = 100_000_000;

  /** Just under a second, so that a batch that arrives every second always begins a window. */
  private static final long LONG_NANOS = 950_000_000;

  /** Larger batches are evidence enough by themselves. */
  private static final int MAX_DISPERSION = 16;

  /**
   * For a Poisson process: half the median of a chi-squared variable with one degree of freedom.
   */
  private static final double MEDIAN_GAIN = 0.2275;

  /** From so many pairs of windows, a dispersion is rarely too low by more than this factor. */
  private static final int MIN_PAIRS = 20;

  private static final int MAX_ERROR = 4;

  /** Among so many pairs, the changes of the load hardly raise the median. */
  private static final int MANY_PAIRS = 100;

  /** The time before each position, and before the end. */
  private final long[] elapsed;

  /** The first position of each window, and the end. */
  private final int[] starts;

  /** How much the rates of neighbours differ, as a gain in log-likelihood, in ascending order. */
  private final double[] gains;

  private final double dispersion;

  private ArrivalWindows(long[] times, long window, double leastDispersion) {
    this.elapsed = times.clone();
    this.starts = spread(window);
    this.gains =
        IntStream.range(2, starts.length)
            .filter(i -> !pausesBefore(starts[i]) && !pausesBefore(starts[i - 1]))
            .mapToDouble(i ->
                ChangePoints.gain(this::logLikelihood, starts[i - 2], starts[i - 1], starts[i]))
            .sorted()
            .toArray();
    // A window has at least one batch. That bounds the estimate where few windows have neighbours.
    long windows = Arrays.stream(starts).skip(1).filter(end -> !pausesBefore(end)).count();
    double meanSize = (times.length - 1) / (double) Math.max(1, windows);
    double median = gains.length == 0 ? 0 : gains[gains.length / 2];
    this.dispersion =
        Math.clamp(
            Math.min(Math.max(median / MEDIAN_GAIN, leastDispersion), meanSize), 1, MAX_DISPERSION);
  }

  /**
   * Returns short windows, unless the load changes within every second, as with regular batches.
   *
   * @param elapsed the time before each position, and before the end
   */
  static ArrivalWindows of(long[] elapsed) {
    ArrivalWindows coarse = new ArrivalWindows(elapsed, LONG_NANOS, 1);
    // Windows with about one batch vary less than their arrivals, because none is very short.
    ArrivalWindows fine =
        new ArrivalWindows(
            elapsed, SHORT_NANOS, coarse.gains.length >= MANY_PAIRS ? coarse.dispersion : 1);
    double change = Significance.CONCLUSIVE * coarse.dispersion();
    long changes = Arrays.stream(fine.gains).filter(gain -> gain > change).count();
    boolean isSteadier =
        coarse.gains.length >= MIN_PAIRS && fine.dispersion() > MAX_ERROR * coarse.dispersion();
    return changes >= coarse.starts.length || isSteadier ? coarse : fine;
  }

  private int[] spread(long window) {
    int size = elapsed.length - 1;
    IntStream.Builder all = IntStream.builder();
    for (int first = 0, end = 1; first < size; first = end++) {
      while (end < size && elapsed[end] - elapsed[first] < window) {
        end++;
      }
      boolean pauses = pausesBefore(end);
      long busy = Math.max(SHORT_NANOS, elapsed[end - 1] - elapsed[first]);
      long length = pauses ? busy : elapsed[end] - elapsed[first];
      for (int i = first + 1; i < end; i++) {
        elapsed[i] = elapsed[first] + length * (i - first) / (end - first);
      }
      all.add(first);
      if (pauses && end - 1 > first) {
        all.add(end - 1);
      }
    }
    return all.add(size).build().toArray();
  }

  private boolean pausesBefore(int position) {
    return between(position - 1, position) > Dip.BRIEF;
  }

  /**
   * Returns how many operations are the evidence of one, as where batches arrive at random. It
   * comes from the median, so that neither a change of the load nor a single batch affects it.
   */
  double dispersion() {
    return dispersion;
  }

  long between(int first, int end) {
    return elapsed[end] - elapsed[first];
  }

  /** Returns the segments of whole windows in which the arrival rate and a model are constant. */
  List<Segment> segments(Model alsoConstant) {
    return ChangePoints.segments(
            starts.length - 1,
            (first, end) ->
                logLikelihood(starts[first], starts[end])
                    + alsoConstant.logLikelihood(starts[first], starts[end]),
            dispersion() * StrictMath.log((elapsed.length - 1) / Significance.LEVEL))
        .stream()
        .map(segment -> new Segment(starts[segment.first()], starts[segment.end()]))
        .toList();
  }

  /** As in a Poisson process. */
  private double logLikelihood(int first, int end) {
    return ChangePoints.countTimesLog(end - first, Math.max(1, between(first, end)));
  }
}
