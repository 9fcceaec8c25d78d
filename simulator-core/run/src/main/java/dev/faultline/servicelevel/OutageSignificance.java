package dev.faultline.servicelevel;

import java.util.Arrays;
import java.util.BitSet;

/**
 * Decides whether a gap between successes is an outage, or what an error rate or a slowdown
 * produces by chance. The gap's longest streak of bad operations has a length <i>k</i>, and nearby
 * operations are as bad with a probability <i>p</i>. It is an outage if so many operations would
 * hardly have a streak of probability <i>p<sup>k</sup></i>.
 */
final class OutageSignificance {
  /** The significance level, after correcting for the number of places where a streak can begin. */
  static final double LEVEL = 1e-3;

  /** The probability of a bad operation where none was seen. */
  static final double MIN_PROBABILITY = 5e-6;

  /** An outage spans at least this many arrivals; a shorter one cannot be measured. */
  private static final int MIN_ARRIVALS = 4;

  /** Or it is as long as this many take on average, since a closed loop omits them. */
  private static final int MIN_OMITTED = 10;

  /** Losses at a higher rate are outages, even if a few operations succeed between them. */
  private static final double MAX_ERROR_RATE = 0.9;

  /** The numbers of good neighbours at which the probability is estimated: 16, 64, and so on. */
  private static final int FIRST_SCALE = 16;

  private static final int SCALE_FACTOR = 4;
  private static final int MAX_NEIGHBOURS = 2048;
  private static final int MAX_CONCURRENT = 512;

  private final OperationTable table;
  private final LatencyObjective objective;
  private final FaultTimeline faults;
  private final SubjectPartition partition;
  private final BitSet explained;

  /** For each row, the previous one of the same subject, or -1. */
  private final int[] previous;

  /**
   * The evidence in a gap.
   *
   * @param length the number of consecutive bad operations
   * @param time when the middle one of them was scheduled
   * @param shortestLoss the lowest response time among the lost ones, at most the gap's length
   */
  private record Streak(SuccessGap gap, int length, long time, long shortestLoss) {}

  /**
   * Creates the test for the subjects of a partition.
   *
   * @param explained the rows in outages of coarser subjects, which are no evidence
   */
  OutageSignificance(
      OperationTable table,
      LatencyObjective objective,
      FaultTimeline faults,
      SubjectPartition partition,
      int[][] rowsBySubject,
      BitSet explained) {
    this.table = table;
    this.objective = objective;
    this.faults = faults;
    this.partition = partition;
    this.explained = explained;
    this.previous = new int[table.size()];
    Arrays.fill(previous, -1);
    for (int[] rows : rowsBySubject) {
      for (int i = 1; i < rows.length; i++) {
        previous[rows[i]] = rows[i - 1];
      }
    }
  }

  /** Tests a gap among the rows of a subject. */
  boolean isOutage(int[] rows, SuccessGap gap) {
    if (!isMeasurable(rows, gap)) {
      return false;
    }
    Streak streak = longestStreak(rows, gap);
    long sinceChange =
        Math.max(0, table.rowAt(gap.from()) - table.rowAt(faults.changeUpTo(gap.to())));
    double limit =
        StrictMath.pow(
            LEVEL / (double) (partition.size() + sinceChange), 1.0 / Math.max(1, streak.length()));
    return streak.length() > 0
        && MIN_PROBABILITY < limit
        && amongNeighbours(rows, gap.first() - 1, -1, streak) < limit
        && amongNeighbours(rows, gap.end(), 1, streak) < limit
        && amongOtherSubjects(partition.subjectOf(table, rows[0]), streak) < limit;
  }

  /** Closed loops send nothing while they wait, so the subject's mean rate counts too. */
  private boolean isMeasurable(int[] rows, SuccessGap gap) {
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
        partition.size() == 1
            && faults.startUpTo(gap.to()) >= Math.max(faults.first(), gap.previousSuccess())
            && table.ended(rows[gap.first()]) >= gap.to();
    // The last operation may be the success that ends the gap.
    return isLongEnough && (isObserved || own - 1 >= MIN_ARRIVALS || expected >= MIN_OMITTED);
  }

  private Streak longestStreak(int[] rows, SuccessGap gap) {
    int longest = 0;
    int middle = gap.first();
    int length = 0;
    int first = gap.first();
    long shortestLoss = gap.length();
    for (int i = gap.first(); i < gap.end(); i++) {
      int row = rows[i];
      if (explained.get(row) || !table.wasSent(row) || table.started(row) >= gap.nextSuccess()) {
        continue;
      }
      boolean isLoss = objective.isLoss(table, row);
      shortestLoss = isLoss ? Math.min(shortestLoss, table.responseTime(row)) : shortestLoss;
      first = length == 0 ? i : first;
      length = isLoss || waited(row, gap.length() / 2) ? length + 1 : 0;
      if (length > longest) {
        longest = length;
        middle = (first + i) / 2;
      }
    }
    // A fault also hits the operations in progress, which were scheduled before it.
    long time =
        Math.max(
            table.scheduled(rows[middle]),
            faults.startUpTo(Math.min(gap.to(), gap.from() + gap.length() / 2)));
    return new Streak(gap, longest, time, shortestLoss);
  }

  private boolean waited(int row, long nanos) {
    return table.responseTime(row) >= nanos && objective.isMissedBy(table.responseTime(row));
  }

  private boolean isLostAlike(int row, Streak streak) {
    return table.isLost(row) && table.responseTime(row) >= streak.shortestLoss() / 2;
  }

  /** If later operations wait as long as the gap lasted, the system is slow and not down. */
  private boolean isSlowAlike(int row, Streak streak) {
    return waited(row, streak.gap().length() - streak.gap().length() / 10);
  }

  /**
   * Estimates the probability on one side of a gap, under the same faults. It takes the highest of
   * several scales, since the rate may have been high only briefly.
   */
  private double amongNeighbours(int[] rows, int start, int step, Streak streak) {
    long from = faults.changeUpTo(streak.time());
    long to = faults.changeAfter(streak.time());
    int end = start + step * Math.max(MAX_NEIGHBOURS, SCALE_FACTOR * streak.length());
    double highest = 0;
    int good = 0;
    int lost = 0;
    int slow = 0;
    int consecutive = 0;
    int scale = FIRST_SCALE;
    for (int i = start; i != end && i >= 0 && i < rows.length; i += step) {
      int row = rows[i];
      if (table.scheduled(row) < from || table.scheduled(row) >= to) {
        break;
      }
      if (explained.get(row) || !table.wasSent(row)) {
        continue;
      }
      boolean isLost = isLostAlike(row, streak);
      if (isLost || isSlowAlike(row, streak)) {
        // A long outage nearby must not hide a short one.
        if (++consecutive <= streak.length()) {
          lost += isLost ? 1 : 0;
          slow += isLost ? 0 : 1;
        }
      } else {
        consecutive = 0;
        if (++good == scale) {
          highest = Math.max(highest, probability(good, lost, slow));
          scale *= SCALE_FACTOR;
        }
      }
    }
    return Math.max(highest, probability(good, lost, slow));
  }

  /**
   * Estimates the probability among the other subjects during a gap. It counts only operations that
   * follow a good one, so that subjects that are down at the same time do not hide each other.
   */
  private double amongOtherSubjects(int subject, Streak streak) {
    int first = table.rowAt(streak.gap().from());
    int end = table.rowAt(streak.gap().to());
    int good = 0;
    int lost = 0;
    int slow = 0;
    for (int row = first; row < end; row += Math.ceilDiv(end - first, MAX_CONCURRENT)) {
      int before = previous[row];
      if (partition.subjectOf(table, row) == subject
          || before < first
          || explained.get(row)
          || !table.wasSent(row)
          || table.isLost(before)
          || isSlowAlike(before, streak)) {
        continue;
      }
      if (isLostAlike(row, streak)) {
        lost++;
      } else if (isSlowAlike(row, streak)) {
        slow++;
      } else {
        good++;
      }
    }
    return probability(good, lost, slow);
  }

  private static double probability(int good, int lost, int slow) {
    double all = good + lost + slow + 1;
    return Math.min(MAX_ERROR_RATE, lost / all) + slow / all;
  }
}
