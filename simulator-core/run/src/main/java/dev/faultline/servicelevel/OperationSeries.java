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

  /** The operations that arrive within so many nanoseconds count as one batch. */
  private static final long BATCH_WINDOW = 100_000_000;

  /** Larger batches are evidence enough by themselves. */
  private static final int MAX_BATCH = 16;

  /** An operation joins a batch if its gap is this many times shorter than those around it. */
  private static final int BATCH_CONTRAST = 20;

  private static final int NEIGHBOURS = 32;

  private final OperationTable table;
  private final int[] rows;

  private final int[] badPositions;

  /** For each position, and for the end, how many earlier operations were bad. */
  private final int[] badBefore;

  private final long[] elapsed;

  /** So many operations arrive together on average, and are the evidence of only one. */
  private final double batchSize;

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
    this.batchSize = estimateBatchSize();
    spreadBatches();
  }

  private double estimateBatchSize() {
    int all = 0;
    int batches = 0;
    for (int i = NEIGHBOURS; i + NEIGHBOURS < rows.length; i++) {
      long around =
          Math.min(elapsed[i] - elapsed[i - NEIGHBOURS], elapsed[i + NEIGHBOURS] - elapsed[i]);
      all++;
      batches += elapsed[i + 1] - elapsed[i] > around / NEIGHBOURS / BATCH_CONTRAST ? 1 : 0;
    }
    return Math.clamp((double) all / (batches + 1), 1, MAX_BATCH);
  }

  /**
   * Spreads each batch evenly until the next, unless the load pauses in between. A log with whole
   * seconds is then a steady load.
   */
  private void spreadBatches() {
    for (int first = 0, end = 1; first < rows.length; first = end++) {
      while (end < rows.length && elapsed[end] - elapsed[first] < BATCH_WINDOW) {
        end++;
      }
      long length = elapsed[end] - elapsed[first];
      boolean pauses = elapsed[end] - elapsed[end - 1] > Dip.BRIEF;
      for (int i = first + 1; i < end; i++) {
        elapsed[i] =
            elapsed[first] + (pauses ? BATCH_WINDOW : length) * (i - first) / (end - first);
      }
    }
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
        rows.length, model, batchSize * StrictMath.log(rows.length / Significance.LEVEL));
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

  /** Returns the number of independent arrivals. */
  double batches(Segment segment) {
    return segment.size() / batchSize;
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
    double variance = share * (1 - share) * batches(segment);
    return Significance.Z_SCORE * StrictMath.sqrt(variance + 1) / batches(segment);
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
