package dev.faultline.servicelevel;

import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.function.BiPredicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Decides whether a gap between successes is an outage, or what an error rate or a slowdown
 * produces by chance. The gap's longest streak of bad operations has a length <i>k</i>, and nearby
 * operations are as bad with a probability <i>p</i>. It is an outage if so many operations would
 * hardly have a streak of probability <i>p<sup>k</sup></i>.
 */
final class OutageSignificance {
  /** Losses at a higher rate are outages, even if a few operations succeed between them. */
  private static final double MAX_ERROR_RATE = 0.9;

  /** The numbers of good neighbours at which the probability is estimated: 4, 16, and so on. */
  private static final int FIRST_SCALE = 4;

  private static final int SCALE_FACTOR = 4;
  private static final int MAX_NEIGHBOURS = 2048;
  private static final int MAX_CONCURRENT = 512;

  /** What the subjects of a sample have in common with the tested one: nothing, or a component. */
  private static final List<BiPredicate<OperationSubject, OperationSubject>> SHARED =
      List.of(
          (one, other) -> true,
          (one, other) -> one.operation().equals(other.operation()),
          (one, other) -> one.part().equals(other.part()),
          (one, other) -> one.place().equals(other.place()));

  private final OperationTable table;
  private final LatencyObjective objective;
  private final FaultTimeline faults;
  private final SubjectPartition partition;
  private final BitSet explained;
  private final boolean isClosedLoop;

  /** For each row, the previous one of the same subject, or -1. */
  private final int[] previous;

  /**
   * The evidence in a gap.
   *
   * @param length the number of consecutive bad operations
   * @param time when the middle one of them was scheduled
   * @param shortestLoss the lowest response time among the lost ones, at most the gap's length
   * @param longestWait the highest response time among the successful ones, or else the gap's
   *     length
   */
  private record Streak(
      SuccessGap gap, int length, long time, long shortestLoss, long longestWait) {}

  /** Counts the operations from which a probability is estimated. */
  private static final class Sample {
    private int good;
    private int lost;
    private int slow;

    /** Returns an upper confidence bound, since a small sample may understate the probability. */
    double probability() {
      int bad = lost + slow;
      if (bad == 0) {
        return 0;
      }
      double most = bad + StrictMath.sqrt(bad);
      double upper = most / (most + good + 1);
      return Math.min(MAX_ERROR_RATE, upper * lost / bad) + upper * slow / bad;
    }
  }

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
      BitSet explained,
      boolean isClosedLoop) {
    this.table = table;
    this.objective = objective;
    this.faults = faults;
    this.partition = partition;
    this.explained = explained;
    this.isClosedLoop = isClosedLoop;
    this.previous = new int[table.size()];
    Arrays.fill(previous, -1);
    for (int[] rows : rowsBySubject) {
      for (int i = 1; i < rows.length; i++) {
        previous[rows[i]] = rows[i - 1];
      }
    }
  }

  /** Returns whether chance does not explain the bad operations of a gap. */
  boolean isImprobable(int[] rows, SuccessGap gap) {
    Streak streak = longestStreak(rows, gap);
    long sinceChange =
        Math.max(0, table.rowAt(gap.from()) - table.rowAt(faults.changeUpTo(streak.time())));
    double limit =
        StrictMath.pow(
            Significance.LEVEL / (double) (partition.size() + sinceChange),
            1.0 / Math.max(1, streak.length()));
    return streak.length() > 0
        && Significance.MIN_PROBABILITY < limit
        && amongNeighbours(rows, gap.first() - 1, -1, streak) < limit
        && amongNeighbours(rows, gap.end(), 1, streak) < limit
        && isRareAmongOtherSubjects(partition.subjectOf(table, rows[0]), streak, limit);
  }

  private Streak longestStreak(int[] rows, SuccessGap gap) {
    int longest = 0;
    int middle = gap.first();
    int length = 0;
    int first = gap.first();
    long shortestLoss = gap.length();
    long longestWait = 0;
    for (int i = gap.first(); i < gap.end(); i++) {
      int row = rows[i];
      if (explained.get(row) || !table.wasSent(row) || table.started(row) >= gap.nextSuccess()) {
        continue;
      }
      boolean isLoss = objective.isLoss(table, row);
      shortestLoss = isLoss ? Math.min(shortestLoss, table.responseTime(row)) : shortestLoss;
      boolean hasWaited = !isLoss && waited(row, gap.length() / 2);
      longestWait = hasWaited ? Math.max(longestWait, table.responseTime(row)) : longestWait;
      first = length == 0 ? i : first;
      length = isLoss || hasWaited ? length + 1 : 0;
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
    long wait = longestWait == 0 ? gap.length() : Math.min(longestWait, gap.length());
    return new Streak(gap, longest, time, shortestLoss, wait);
  }

  private boolean waited(int row, long nanos) {
    return table.responseTime(row) >= nanos && objective.isMissedBy(table.responseTime(row));
  }

  private boolean isLostAlike(int row, Streak streak) {
    return table.isLost(row) && table.responseTime(row) >= streak.shortestLoss() / 2;
  }

  /** If other operations wait as long as those of the gap, the system is slow and not down. */
  private boolean isSlowAlike(int row, Streak streak) {
    return waited(row, streak.longestWait() - streak.longestWait() / 10);
  }

  /**
   * Estimates the probability on one side of a gap, from its nearest neighbours and those under the
   * same faults. It takes the highest of several scales, since the rate may have been high only
   * briefly.
   */
  private double amongNeighbours(int[] rows, int start, int step, Streak streak) {
    long from = faults.changeUpTo(streak.time());
    long to = faults.changeAfter(streak.time());
    int end = start + step * Math.max(MAX_NEIGHBOURS, SCALE_FACTOR * streak.length());
    double highest = 0;
    Sample sample = new Sample();
    int consecutive = 0;
    int scale = FIRST_SCALE;
    for (int i = start; i != end && i >= 0 && i < rows.length; i += step) {
      int row = rows[i];
      if (sample.good >= FIRST_SCALE
          && (table.scheduled(row) < from || table.scheduled(row) >= to)) {
        break;
      }
      if (explained.get(row) || !table.wasSent(row)) {
        continue;
      }
      boolean isLost = isLostAlike(row, streak);
      // In an open loop, waits that outlast the fault are the backlog of its outage, and no
      // slowdown.
      boolean isBacklog = !isClosedLoop && table.scheduled(row) >= to && !faults.startsAt(to);
      if (isLost || (isSlowAlike(row, streak) && !isBacklog)) {
        // A long outage nearby must not hide a short one.
        if (++consecutive <= streak.length()) {
          sample.lost += isLost ? 1 : 0;
          sample.slow += isLost ? 0 : 1;
        }
      } else {
        consecutive = 0;
        if (++sample.good == scale) {
          highest = Math.max(highest, sample.probability());
          scale *= SCALE_FACTOR;
        }
      }
    }
    return Math.max(highest, sample.probability());
  }

  /** Tests the other subjects during a gap, and for as long before and after it. */
  private boolean isRareAmongOtherSubjects(int subject, Streak streak, double limit) {
    if (partition.size() == 1) {
      return true;
    }
    SuccessGap gap = streak.gap();
    int first = table.rowAt(gap.from());
    int end = table.rowAt(gap.to());
    int earliest =
        table.rowAt(Math.max(gap.from() - gap.length(), faults.changeUpTo(streak.time())));
    int latest = table.rowAt(Math.min(gap.to() + gap.length(), faults.changeAfter(streak.time())));
    // The first operation of a subject in a period may begin an outage of its own.
    IntStream during = evenlySpaced(first, end).filter(row -> previous[row] >= first);
    IntStream around =
        IntStream.concat(
            evenlySpaced(earliest, first)
                .filter(row -> previous[row] >= earliest && table.ended(row) <= gap.from()),
            evenlySpaced(end, latest));
    return amongOtherSubjects(subject, during, streak) < limit
        && amongOtherSubjects(subject, around, streak) < limit;
  }

  private static IntStream evenlySpaced(int first, int end) {
    return IntStream.iterate(
        first, row -> row < end, row -> row + Math.ceilDiv(end - first, MAX_CONCURRENT));
  }

  /**
   * Estimates the probability among all other subjects and among those that share a component with
   * this one, since an error rate may concern only writes, for example. Operations that continue a
   * streak are left out, so that subjects that are down at the same time do not hide each other.
   */
  private double amongOtherSubjects(int subject, IntStream rows, Streak streak) {
    OperationSubject own = partition.subject(subject);
    List<Sample> samples = Stream.generate(Sample::new).limit(SHARED.size()).toList();
    rows.filter(row -> table.wasSent(row) && !explained.get(row) && !continuesStreak(row, streak))
        .forEach(row -> {
          int other = partition.subjectOf(table, row);
          if (other == subject || other == SubjectPartition.NONE) {
            return;
          }
          for (int i = 0; i < SHARED.size(); i++) {
            if (SHARED.get(i).test(own, partition.subject(other))) {
              add(samples.get(i), row, streak);
            }
          }
        });
    return samples.stream().mapToDouble(Sample::probability).max().orElseThrow();
  }

  private boolean continuesStreak(int row, Streak streak) {
    int before = previous[row];
    return before >= 0
        && (table.isLost(before)
            || (table.ended(before) > table.started(row) && isSlowAlike(before, streak)));
  }

  private void add(Sample sample, int row, Streak streak) {
    if (isLostAlike(row, streak)) {
      sample.lost++;
    } else if (isSlowAlike(row, streak)) {
      sample.slow++;
    } else {
      sample.good++;
    }
  }
}
