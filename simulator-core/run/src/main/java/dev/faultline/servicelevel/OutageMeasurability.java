package dev.faultline.servicelevel;

import java.util.BitSet;
import java.util.stream.IntStream;

/**
 * Decides whether a gap between successes is long enough, and has enough bad operations, to be
 * measured as an outage.
 *
 * @param isTotal whether the operations are not divided into several subjects
 * @param explained the rows in outages of coarser subjects, which are no evidence
 */
record OutageMeasurability(
    OperationTable table,
    LatencyObjective objective,
    FaultTimeline faults,
    boolean isTotal,
    BitSet explained,
    boolean isClosedLoop) {
  /** An outage has at least this many bad operations; a shorter one cannot be measured. */
  private static final int MIN_BAD = 4;

  /** Among many subjects, chance finds one that fits a few errors, so a part needs more. */
  private static final int MIN_BAD_OF_PART = 8;

  /** Or it is as long as this many arrivals take on average, since a closed loop omits them. */
  private static final int MIN_OMITTED = 10;

  /** Returns whether a gap is too short to be measurable, but has more than one bad operation. */
  boolean hasSeveralBad(int[] rows, SuccessGap gap) {
    return gap.length() >= objective.shortestOutage()
        && hasBad(2, rows, gap)
        && !hasBad(MIN_BAD_OF_PART, rows, gap);
  }

  /** Closed loops send nothing while they wait, so the subject's mean rate counts too. */
  boolean isMeasurable(int[] rows, SuccessGap gap) {
    int own = 0;
    for (int i = gap.first(); i < gap.end(); i++) {
      own += explained.get(rows[i]) ? 0 : 1;
    }
    double length = (double) gap.length() * own / (gap.end() - gap.first());
    double expected = length * rows.length / (double) faults.until();
    // Subjects resume one by one after a larger outage, so its rest must be notable by itself.
    boolean isLongEnough =
        own == gap.end() - gap.first()
            ? length >= (double) objective.shortestOutage()
            : objective.isMissedBy((long) length);
    // An operation that waits from a fault on shows the whole gap, however few others arrive.
    boolean isObserved =
        isTotal
            && faults.startUpTo(gap.to()) >= Math.max(faults.first(), gap.previousSuccess())
            && table.ended(rows[gap.first()]) >= gap.to()
            && isBad(rows[gap.first()], gap);
    return isLongEnough
        && (isObserved
            || hasBad(isTotal ? MIN_BAD : MIN_BAD_OF_PART, rows, gap)
            || (expected >= MIN_OMITTED && omitsOperations(gap)));
  }

  /** An open loop omits none, but those that are never sent have no labels. */
  private boolean omitsOperations(SuccessGap gap) {
    return isClosedLoop || table.hasUnsent(gap.from(), gap.to());
  }

  /** Operations that are merely in progress during a gap do not show that the subject is down. */
  private boolean hasBad(int needed, int[] rows, SuccessGap gap) {
    return IntStream.range(gap.first(), gap.end())
            .map(i -> rows[i])
            .filter(row -> !explained.get(row))
            .filter(row -> isBad(row, gap))
            .limit(needed)
            .count()
        == needed;
  }

  /** A wait for a busy client counts only if it began in the gap, and is not an older backlog. */
  private boolean isBad(int row, SuccessGap gap) {
    boolean isNew = table.scheduled(row) >= gap.from();
    return table.isLost(row)
        ? isNew || table.wasSent(row)
        : objective.isMissedBy(isNew ? table.latency(row) : table.responseTime(row));
  }
}
