package dev.faultline.servicelevel;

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

  private final OperationTable table;
  private final int[] rows;

  private final int[] badPositions;

  /** For each position, and for the end, how many earlier operations were bad. */
  private final int[] badBefore;

  private final ArrivalWindows arrivals;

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
    long[] elapsed = new long[rows.length + 1];
    for (int i = 0; i < rows.length; i++) {
      badBefore[i + 1] += badBefore[i];
      long next = rows[i] + 1 < table.size() ? table.scheduled(rows[i] + 1) : until;
      elapsed[i + 1] = elapsed[i] + Math.max(0, next - table.scheduled(rows[i]));
    }
    this.arrivals = ArrivalWindows.of(elapsed);
  }

  /** Returns the segments with a constant arrival rate. */
  List<Segment> byLoad() {
    return arrivals.segments((first, end) -> 0);
  }

  /** Returns the segments in which the share of bad operations is constant too. */
  List<Segment> byLoadAndOutcome() {
    return arrivals.segments(this::logLikelihoodOfOutcomes);
  }

  private double logLikelihoodOfOutcomes(int first, int end) {
    return ChangePoints.binomial(badBefore[end] - badBefore[first], end - first) / DISPERSION;
  }

  int bad(Segment segment) {
    return badBefore[segment.end()] - badBefore[segment.first()];
  }

  /** Returns how many independent operations would be the same evidence. */
  double trials(Segment segment) {
    return segment.size() / arrivals.dispersion();
  }

  long length(Segment segment) {
    return arrivals.between(segment.first(), segment.end());
  }

  /** Returns the longest time in which no bad operation arrived or was open. */
  long longestWithoutBad(Segment segment) {
    long longest = 0;
    for (Segment good : goodSeries(segment)) {
      int bad = good.first() - 1;
      longest =
          Math.max(
              longest,
              bad < segment.first()
                  ? length(good)
                  : arrivals.between(bad, good.end()) - table.latency(rows[bad]));
    }
    return longest;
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
