package dev.faultline.servicelevel;

import dev.faultline.values.BinarySearch;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.TreeSet;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/**
 * Finds the periods after the first fault in which more operations were bad than at the same time
 * of the baseline. The operations of outages are left out.
 */
final class ElevatedRateFinder {
  /** What counts as bad, and how much of it is needed. */
  record Rule(Badness badness, double minExcess, int minOperations) {}

  /** Tests a row of the run or of its baseline. */
  interface Badness {
    boolean test(OperationTable table, int row);
  }

  /** A dip is over once service has been normal for as long as this many of its errors take. */
  private static final int CONCLUSIVE = 7;

  /** A period extends to another bad operation if the rate up to it is this share above normal. */
  private static final double RELATIVE_EXCESS = 0.5;

  private static final double MAX_EXCESS = 0.1;

  /** The search for a later bad operation stops when this many are missing to the rate. */
  private static final int MAX_DEFICIT = 5;

  /** The normal rate at a time is measured on this many more baseline operations. */
  private static final int BASELINE_MARGIN = 500;

  /** One success after a few losses is not yet a recovery. */
  private static final double MAX_RATE = 0.63;

  /** The bounds on the good operations before a period that count towards its rate. */
  private static final int MIN_LEAD_IN = 4;

  private static final int MAX_LEAD_IN = 30;

  private static final int RECENT_SUCCESSES = 100;

  private static final long SECOND = 1_000_000_000;

  private final OperationTable table;
  private final LatencyObjective objective;
  private final FaultTimeline faults;
  private final NavigableSet<Long> outageEnds = new TreeSet<>();
  private final Rule rule;

  /** The bad rows. */
  private final int[] bad;

  /** For each bad row, and for the end, the good and the bad operations before it. */
  private final double[] goodBefore;

  private final double[] badBefore;

  private final OperationTable baseline;

  /** For each row of the baseline, and for its end, the bad operations and all before it. */
  private final double[] baselineBad;

  private final double[] baselineAll;

  private ElevatedRateFinder(ServiceLevels levels, Rule rule, int[] bad, IntPredicate isJudged) {
    this.table = levels.table();
    this.baseline = levels.baseline().table();
    this.objective = levels.objective();
    this.faults = levels.faults();
    levels.outages().forEach(outage -> outageEnds.add(outage.to()));
    this.rule = rule;
    this.bad = bad;
    this.goodBefore = new double[bad.length + 1];
    this.badBefore = new double[bad.length + 1];
    double good = 0;
    for (int row = bad[0], next = 0; row < table.size(); row++) {
      if (next < bad.length && row == bad[next]) {
        badBefore[next + 1] = badBefore[next] + table.weight(row);
        goodBefore[next++] = good;
      } else if (isJudged.test(row) && !table.isLost(row)) {
        good += table.weight(row);
      }
    }
    goodBefore[bad.length] = good;
    this.baselineBad = new double[baseline.size() + 1];
    this.baselineAll = new double[baseline.size() + 1];
    for (int row = 0; row < baseline.size(); row++) {
      boolean isBad =
          baseline.scheduled(row) >= baseline.firstSuccess() && rule.badness().test(baseline, row);
      baselineBad[row + 1] = baselineBad[row] + (isBad ? baseline.weight(row) : 0);
      baselineAll[row + 1] = baselineAll[row] + baseline.weight(row);
    }
  }

  /** Returns the periods in time order. The baseline is needed only if an operation was bad. */
  static List<Dip> find(ServiceLevels levels, OutageFinder outages, Rule rule) {
    OperationTable table = levels.table();
    FaultTimeline faults = levels.faults();
    long usual = longestRecentLatency(table);
    IntPredicate isJudged =
        row ->
            !outages.isUnserved(row)
                && !isInterrupted(table, row, levels.objective(), faults)
                && !isCutOffWithin(table, row, usual);
    int[] bad =
        IntStream.range(table.rowAt(faults.first()), table.size())
            .filter(row -> rule.badness().test(table, row) && isJudged.test(row))
            .toArray();
    return bad.length < rule.minOperations()
        ? List.of()
        : new ElevatedRateFinder(levels, rule, bad, isJudged).periods();
  }

  private static boolean isCutOffWithin(OperationTable table, int row, long nanos) {
    return table.isLost(row) && table.loss(row).wasCutOff() && table.latency(row) <= nanos;
  }

  /** Returns how long the last successes took; an operation cut off sooner may only be slow. */
  private static long longestRecentLatency(OperationTable table) {
    return IntStream.iterate(table.size() - 1, row -> row >= 0, row -> row - 1)
        .filter(row -> !table.isLost(row))
        .limit(RECENT_SUCCESSES)
        .mapToLong(table::latency)
        .max()
        .orElse(0);
  }

  /** Returns whether a fault started while an operation could still have been good. */
  private static boolean isInterrupted(
      OperationTable table, int row, LatencyObjective objective, FaultTimeline faults) {
    long next = faults.startAfter(table.scheduled(row));
    return next < faults.until()
        && next <= table.ended(row)
        && !objective.isMissedBy(next - table.scheduled(row));
  }

  private List<Dip> periods() {
    List<Dip> dips = new ArrayList<>();
    long lastEnd = 0;
    for (int first = 0; first < bad.length; ) {
      int last = beforeNextFault(first, mostLikelyEnd(first, extend(first)), lastEnd);
      if (last - first + 1 >= rule.minOperations() && isSignificant(first, last, lastEnd)) {
        long lost =
            Math.round(
                IntStream.rangeClosed(first, last)
                    .map(i -> bad[i])
                    .filter(table::isLost)
                    .mapToDouble(table::weight)
                    .sum());
        dips.add(
            new Dip(
                start(first, last, lastEnd),
                isOver(first, last) ? endOfWaits(bad[last]) : Dip.NO_END,
                false,
                lost));
        lastEnd = time(last);
      }
      first = last + 1;
    }
    return dips;
  }

  /** A period continues an outage or the period before it, unless service recovered in between. */
  private long start(int first, int last, long lastEnd) {
    long from = time(first);
    long previous = Math.max(lastEnd, Objects.requireNonNullElse(outageEnds.floor(from), 0L));
    boolean continues =
        previous > faults.startUpTo(from)
            && (double) table.succeeded(previous, from) * rate(first, last) < CONCLUSIVE;
    return continues ? previous : from;
  }

  /** Cuts a period at the start of a fault, unless its part before is significant and not over. */
  private int beforeNextFault(int first, int last, long lastEnd) {
    long fault = faults.startAfter(time(first));
    if (fault > time(last)) {
      return last;
    }
    int firstAfter = BinarySearch.countWhile(last, i -> time(i) < fault);
    int before = mostLikelyEnd(first, firstAfter - 1);
    return isSignificant(first, before, lastEnd) && !improvesBy(first, before, firstAfter)
        ? last
        : before;
  }

  private long time(int index) {
    return table.scheduled(bad[index]);
  }

  /** Returns the last bad operation up to which the rate stays elevated, as a CUSUM test does. */
  private int extend(int first) {
    int last = first;
    double surplus = 0;
    for (int next = first + 1;
        next < bad.length && surplus > -MAX_DEFICIT * table.weight(bad[last]);
        next++) {
      double good = goodBefore[next] - goodBefore[next - 1];
      if (faults.changeAfter(time(next - 1)) <= time(next)
          && good * cautiousRate(first, last) >= CONCLUSIVE) {
        break;
      }
      double normal = normalRate(time(next), time(next));
      double threshold =
          normal + Math.max(minExcess(), Math.min(RELATIVE_EXCESS * normal, MAX_EXCESS));
      surplus += table.weight(bad[next]) * (1 - threshold) - good * threshold;
      if (surplus > 0) {
        last = next;
        surplus = 0;
      }
    }
    return last;
  }

  /** A baseline without any bad operation shows even a small excess. */
  private double minExcess() {
    boolean isClean = rule.minOperations() == 1 && baselineBad[baseline.size()] == 0;
    return isClean
        ? Math.min(rule.minExcess(), CONCLUSIVE / Math.max(1, baselineAll[baseline.size()]))
        : rule.minExcess();
  }

  private double count(int first, int last) {
    return badBefore[last + 1] - badBefore[first];
  }

  private double rate(int first, int last) {
    return count(first, last) / (count(first, last) + goodBefore[last] - goodBefore[first]);
  }

  /** A few bad operations in a row overstate the rate, so the good ones before them count too. */
  private double cautiousRate(int first, int last) {
    long before = table.succeeded(faults.changeUpTo(time(first)), time(first));
    double count = count(first, last);
    return count
        / (count / rate(first, last) + (double) Math.clamp(before, MIN_LEAD_IN, MAX_LEAD_IN));
  }

  /** Returns the baseline's share of bad operations around a period. */
  private double normalRate(long from, long to) {
    int first = baseline.rowAt(from);
    int end = baseline.rowAt(to + 1);
    // The load may have changed on one side.
    double around =
        Math.min(
            baselineRate(first - BASELINE_MARGIN, end), baselineRate(first, end + BASELINE_MARGIN));
    return end - first < BASELINE_MARGIN / 10 ? around : Math.max(around, baselineRate(first, end));
  }

  private double baselineRate(int first, int end) {
    int from = Math.max(0, first);
    int to = Math.min(baseline.size(), end);
    return (baselineBad[to] - baselineBad[from]) / Math.max(1, baselineAll[to] - baselineAll[from]);
  }

  /** Returns the change point of maximum likelihood, which leaves out normal errors after a dip. */
  private int mostLikelyEnd(int first, int limit) {
    double normal = expectedRate(first, limit);
    int best = first;
    double strongest = 0;
    for (int last = first; last <= limit; last++) {
      double evidence = evidence(first, last, normal);
      if (evidence >= strongest) {
        strongest = evidence;
        best = last;
      }
    }
    return best;
  }

  /** Allows for rare errors that the baseline happens to lack at this time. */
  private double expectedRate(int first, int last) {
    double overall = Math.min(rule.minExcess(), baselineRate(0, baseline.size()));
    return Math.max(
        normalRate(time(first), time(last)), Math.max(overall, OutageSignificance.MIN_PROBABILITY));
  }

  private double evidence(int first, int last, double normal) {
    return rate(first, last) <= normal
        ? 0
        : logLikelihoodRatio(
            last - first + 1,
            goodBefore[last] - goodBefore[first],
            meanWeight(first, last),
            normal);
  }

  private double meanWeight(int first, int last) {
    return count(first, last) / (last - first + 1);
  }

  /**
   * Returns how much better their own rate explains operations than another rate does. In a sampled
   * log only the rows are evidence, so that rate is converted to a share of the rows.
   */
  private double logLikelihoodRatio(int badRows, double good, double badWeight, double otherRate) {
    double rows = badRows + good / table.successWeight();
    double rate = badRows / rows;
    double other = otherRate / (otherRate + (1 - otherRate) * badWeight / table.successWeight());
    double ofBad = rate == 0 ? 0 : rate * StrictMath.log(rate / other);
    double ofGood = rate == 1 ? 0 : (1 - rate) * StrictMath.log((1 - rate) / (1 - other));
    return rows * (ofBad + ofGood);
  }

  /** Tests the Chernoff bound on the binomial tail, for each place since the last cause. */
  private boolean isSignificant(int first, int last, long lastEnd) {
    long cause = Math.max(lastEnd, faults.changeUpTo(time(first)));
    long places = 1 + table.succeeded(cause, time(first));
    return evidence(first, last, expectedRate(first, last))
        > StrictMath.log((double) places / OutageSignificance.LEVEL);
  }

  /** A dip is over if the operations after it are clearly better, or succeed after all faults. */
  private boolean isOver(int first, int last) {
    return improvesBy(first, last, bad.length)
        || (faults.healedAt() > time(last)
            && table.succeeded(faults.healedAt(), faults.until()) > 0);
  }

  /** Returns whether the operations after a period are clearly better, up to a later bad one. */
  private boolean improvesBy(int first, int last, int limit) {
    double rate = Math.min(rate(first, last), MAX_RATE);
    for (int next = last + 1; next <= limit; next++) {
      double badAfter = count(last + 1, next - 1);
      double good = goodBefore[next] - goodBefore[last];
      if (badAfter < rate * (badAfter + good)
          && logLikelihoodRatio(next - last - 1, good, meanWeight(first, last), rate)
              >= CONCLUSIVE) {
        return true;
      }
    }
    return false;
  }

  /**
   * If operations time out on a part of the system, they stop failing one timeout before that part
   * is back. The dip lasts until those that waited at least half as long have succeeded.
   */
  private long endOfWaits(int last) {
    long end = table.scheduled(last) + 1;
    long waited = table.responseTime(last);
    if (table.isLost(last) && objective.isMissedBy(waited)) {
      long nextFault = faults.startAfter(end);
      long limit = Math.min(end + SECOND, nextFault);
      for (int row = last + 1; row < table.size() && table.scheduled(row) < limit; row++) {
        long time = Math.min(table.ended(row), nextFault) - table.started(row);
        if (!table.isLost(row) && time >= waited / 2 && objective.isMissedBy(time)) {
          end = Math.max(end, table.ended(row));
        }
      }
    }
    return end;
  }
}
