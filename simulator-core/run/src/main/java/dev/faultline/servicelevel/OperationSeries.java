package dev.faultline.servicelevel;

import dev.faultline.servicelevel.ChangePoints.Segment;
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
  private static final double DISPERSION = 4;

  private static final int BATCHES = 10;

  /** Operations can arrive together, so no arrival rate is measured over fewer nanoseconds. */
  private static final long RESOLUTION = 1_000_000;

  private final OperationTable table;
  private final int[] rows;

  /** The positions of the bad operations. */
  private final int[] bad;

  /** For each position, and for the end, how many earlier operations were bad. */
  private final int[] badBefore;

  private final long[] elapsed;

  /**
   * @param rows the rows that count, in time order
   * @param until the time up to which the table has all operations
   */
  OperationSeries(OperationTable table, int[] rows, IntPredicate isBad, long until) {
    this.table = table;
    this.rows = rows;
    this.bad = IntStream.range(0, rows.length).filter(i -> isBad.test(rows[i])).toArray();
    this.badBefore = new int[rows.length + 1];
    this.elapsed = new long[rows.length + 1];
    for (int i = 0; i < rows.length; i++) {
      badBefore[i + 1] = badBefore[i] + (isBad.test(rows[i]) ? 1 : 0);
      long next = rows[i] + 1 < table.size() ? table.scheduled(rows[i] + 1) : until;
      elapsed[i + 1] = elapsed[i] + Math.max(0, next - table.scheduled(rows[i]));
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

  private List<Segment> segments(ChangePoints.Model model) {
    return ChangePoints.segments(
        rows.length, model, StrictMath.log(rows.length / Significance.LEVEL));
  }

  private double logLikelihoodOfArrivals(int first, int end) {
    return countTimesLog(end - first, Math.max(RESOLUTION, elapsed[end] - elapsed[first]));
  }

  private double logLikelihoodOfOutcomes(int first, int end) {
    int all = end - first;
    int count = badBefore[end] - badBefore[first];
    return (countTimesLog(count, all) + countTimesLog(all - count, all)) / DISPERSION;
  }

  private static double countTimesLog(int count, long total) {
    return count == 0 ? 0 : count * StrictMath.log(count / (double) total);
  }

  int bad() {
    return bad.length;
  }

  int bad(Segment segment) {
    return badBefore[segment.end()] - badBefore[segment.first()];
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
    return new Segment(bad[badBefore[segment.first()]], bad[badBefore[segment.end()] - 1] + 1);
  }

  /** Returns the good operations before each bad one, and after the last. Some may be empty. */
  List<Segment> goodSeries(Segment segment) {
    int first = badBefore[segment.first()];
    int end = badBefore[segment.end()];
    return IntStream.rangeClosed(first, end)
        .mapToObj(i ->
            new Segment(
                i == first ? segment.first() : bad[i - 1] + 1, i == end ? segment.end() : bad[i]))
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
    double variance = share * (1 - share) * segment.size();
    return Significance.Z_SCORE * StrictMath.sqrt(variance + 1) / segment.size();
  }

  /** Returns the same for outcomes that come in clusters, by the method of batch means. */
  double errorOfClusters(Segment segment) {
    double share = share(segment);
    int batches = Math.min(BATCHES, segment.size());
    double squares = 0;
    for (int i = 0; i < batches; i++) {
      int first = segment.first() + segment.size() * i / batches;
      int end = segment.first() + segment.size() * (i + 1) / batches;
      double deviation = share(new Segment(first, end)) - share;
      squares += deviation * deviation;
    }
    return Significance.Z_SCORE * StrictMath.sqrt(squares) / batches;
  }

  Dip dip(Segment segment, boolean hasEnded) {
    long from = table.scheduled(rows[segment.first()]);
    long to = hasEnded ? table.scheduled(rows[segment.end() - 1]) + 1 : Dip.NO_END;
    return new Dip(from, to, false, table.lost(from, to));
  }
}
