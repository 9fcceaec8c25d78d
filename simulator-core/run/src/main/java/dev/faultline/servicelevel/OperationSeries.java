package dev.faultline.servicelevel;

import dev.faultline.servicelevel.ChangePoints.Model;
import dev.faultline.servicelevel.ChangePoints.Segment;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/**
 * A series of operations, each bad or good, and the statistics of its segments. An operation has
 * the time until the next one of the run, so the time of those that are left out does not pass.
 */
final class OperationSeries {
  /**
   * A full queue rejects several operations in a row, so their outcomes vary about this much more
   * than independent ones.
   */
  static final double DISPERSION = 4;

  private static final int PARTS = 10;

  /** The order of the operations within so many nanoseconds says nothing about the load. */
  private static final long WINDOW = 100_000_000;

  /** Larger batches are evidence enough by themselves. */
  private static final int MAX_DISPERSION = 16;

  /** An operation joins a batch if its gap is this many times shorter than those around it. */
  private static final int BATCH_CONTRAST = 20;

  private static final int NEIGHBOURS = 32;

  private final OperationTable table;
  private final int[] rows;

  private final int[] badPositions;

  /** For each position, and for the end, how many earlier operations were bad. */
  private final int[] badBefore;

  private final long[] elapsed;

  /** The first position of each window, and the end. Segments consist of whole windows. */
  private final int[] windows;

  /** Where batches arrive at random, so many operations are the evidence of only one. */
  private final double arrivalDispersion;

  /**
   * @param rows the rows that count, in time order
   * @param until the time up to which the table has all operations
   */
  OperationSeries(OperationTable table, int[] rows, IntPredicate isBad, long until) {
    this.table = table;
    this.rows = rows;
    this.badPositions = IntStream.range(0, rows.length).filter(i -> isBad.test(rows[i])).toArray();
    this.badBefore = new int[rows.length + 1];
    Arrays.stream(badPositions).forEach(position -> badBefore[position + 1] = 1);
    this.elapsed = new long[rows.length + 1];
    for (int i = 0; i < rows.length; i++) {
      badBefore[i + 1] += badBefore[i];
      long next = rows[i] + 1 < table.size() ? table.scheduled(rows[i] + 1) : until;
      elapsed[i + 1] = elapsed[i] + Math.max(0, next - table.scheduled(rows[i]));
    }
    this.arrivalDispersion = estimateDispersion();
    this.windows = spreadWindows();
  }

  /**
   * Multiplies the mean size of a batch by the local variation of the gaps between batches, which
   * is 1 for random gaps and 0 for regular ones, whatever their length (Shinomoto et al., 2003).
   */
  private double estimateDispersion() {
    int all = 0;
    int batches = 0;
    double variation = 0;
    long previous = 0;
    for (int i = NEIGHBOURS; i + NEIGHBOURS < rows.length; i++, all++) {
      long around =
          Math.min(elapsed[i] - elapsed[i - NEIGHBOURS], elapsed[i + NEIGHBOURS] - elapsed[i]);
      long gap = elapsed[i + 1] - elapsed[i];
      if (gap > around / NEIGHBOURS / BATCH_CONTRAST) {
        double change = batches++ == 0 ? 0 : (gap - previous) / (double) (gap + previous);
        variation += 3 * change * change;
        previous = gap;
      }
    }
    return Math.clamp(
        all / (batches + 1.0) * Math.min(1, variation / (batches + 1)), 1, MAX_DISPERSION);
  }

  /**
   * Spreads each window evenly until the next, so that a log with whole seconds is a steady load,
   * and returns their starts and the end. A pause is a window of its own.
   */
  private int[] spreadWindows() {
    IntStream.Builder starts = IntStream.builder();
    for (int first = 0, end = 1; first < rows.length; first = end++) {
      while (end < rows.length && elapsed[end] - elapsed[first] < WINDOW) {
        end++;
      }
      long length = elapsed[end] - elapsed[first];
      boolean pauses = elapsed[end] - elapsed[end - 1] > Dip.BRIEF;
      for (int i = first + 1; i < end; i++) {
        elapsed[i] = elapsed[first] + (pauses ? WINDOW : length) * (i - first) / (end - first);
      }
      starts.add(first);
      if (pauses && end - 1 > first) {
        starts.add(end - 1);
      }
    }
    return starts.add(rows.length).build().toArray();
  }

  /** Returns the segments with a constant arrival rate, as in a Poisson process. */
  List<Segment> byLoad() {
    return segments(this::logLikelihoodOfArrivals);
  }

  /** Returns the segments in which the share of bad operations is constant too. */
  List<Segment> byLoadAndOutcome() {
    return segments(
        (first, end) -> logLikelihoodOfArrivals(first, end) + logLikelihoodOfOutcomes(first, end));
  }

  private List<Segment> segments(Model model) {
    return ChangePoints.segments(
            windows.length - 1,
            (first, end) -> model.logLikelihood(windows[first], windows[end]),
            arrivalDispersion * StrictMath.log(rows.length / Significance.LEVEL))
        .stream()
        .map(segment -> new Segment(windows[segment.first()], windows[segment.end()]))
        .toList();
  }

  private double logLikelihoodOfArrivals(int first, int end) {
    return countTimesLog(end - first, Math.max(1, elapsed[end] - elapsed[first]));
  }

  private double logLikelihoodOfOutcomes(int first, int end) {
    int all = end - first;
    int count = badBefore[end] - badBefore[first];
    return (countTimesLog(count, all) + countTimesLog(all - count, all)) / DISPERSION;
  }

  private static double countTimesLog(int count, long total) {
    return count == 0 ? 0 : count * StrictMath.log(count / (double) total);
  }

  int totalBad() {
    return badPositions.length;
  }

  int bad(Segment segment) {
    return badBefore[segment.end()] - badBefore[segment.first()];
  }

  /** Returns how many independent operations would be the same evidence. */
  double trials(Segment segment) {
    return segment.size() / arrivalDispersion;
  }

  long length(Segment segment) {
    return elapsed[segment.end()] - elapsed[segment.first()];
  }

  /** Returns the time from the end of the last operation to the end of the segment. */
  long idleAtEnd(Segment segment) {
    int last = segment.end() - 1;
    return Math.max(0, elapsed[last + 1] - elapsed[last] - table.latency(rows[last]));
  }

  /** Returns the part from the first to the last bad operation, of a segment that has one. */
  Segment trimmed(Segment segment) {
    return new Segment(
        badPositions[badBefore[segment.first()]], badPositions[badBefore[segment.end()] - 1] + 1);
  }

  /** Returns the good operations before each bad one, and after the last. Some may be empty. */
  List<Segment> goodSeries(Segment segment) {
    int first = badBefore[segment.first()];
    int end = badBefore[segment.end()];
    return IntStream.rangeClosed(first, end)
        .mapToObj(i ->
            new Segment(
                i == first ? segment.first() : badPositions[i - 1] + 1,
                i == end ? segment.end() : badPositions[i]))
        .toList();
  }

  /** Returns the share of bad operations, which in a sampled log is not that of the rows. */
  double share(Segment segment) {
    double weight = 0;
    double badWeight = 0;
    for (int i = segment.first(); i < segment.end(); i++) {
      weight += table.weight(rows[i]);
      badWeight += table.weight(rows[i]) * (badBefore[i + 1] - badBefore[i]);
    }
    return badWeight / weight;
  }

  /** Returns how far the share can be off by chance, if outcomes are independent. */
  double error(Segment segment) {
    double share = share(segment);
    double variance = share * (1 - share) * trials(segment);
    return Significance.Z_SCORE * StrictMath.sqrt(variance + 1) / trials(segment);
  }

  /** Returns the same for outcomes that come in clusters, by the method of batch means. */
  double errorOfClusters(Segment segment) {
    double share = share(segment);
    int parts = Math.min(PARTS, segment.size());
    double squares = 0;
    for (int i = 0; i < parts; i++) {
      int first = segment.first() + segment.size() * i / parts;
      int end = segment.first() + segment.size() * (i + 1) / parts;
      double deviation = share(new Segment(first, end)) - share;
      squares += deviation * deviation;
    }
    return Significance.Z_SCORE * StrictMath.sqrt(squares) / parts;
  }

  Dip dip(Segment segment, boolean hasEnded) {
    long from = table.scheduled(rows[segment.first()]);
    long to = hasEnded ? table.scheduled(rows[segment.end() - 1]) + 1 : Dip.NO_END;
    return new Dip(from, to, false, table.lost(from, to));
  }
}
