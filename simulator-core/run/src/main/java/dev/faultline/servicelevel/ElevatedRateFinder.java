package dev.faultline.servicelevel;

import static dev.faultline.servicelevel.Significance.CONCLUSIVE;

import dev.faultline.values.BinarySearch;
import dev.faultline.values.Lazy;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * Finds the periods after the first fault in which more operations were bad than at the same time
 * of the baseline. A period is a range of the bad operations; those of outages are left out.
 */
final class ElevatedRateFinder {
  /** What counts as bad, and how much of it is needed. */
  record Rule(Badness badness, double minExcess, int minOperations) {}

  /** Tests a row of the run or of its baseline. */
  interface Badness {
    boolean test(OperationTable table, int row);
  }

  /** A rate is elevated if it is this share above normal, or at least {@link #MAX_EXCESS} above. */
  private static final double RELATIVE_EXCESS = 0.5;

  private static final double MAX_EXCESS = 0.1;

  /** The search for the end of a period stops when this many bad operations are missing. */
  private static final int MAX_DEFICIT = 5;

  /** One success after a few losses is not yet a recovery. */
  private static final double MAX_RATE = 0.63;

  /** The bounds on the good operations before a period that count towards its rate. */
  private static final int MIN_LEAD_IN = 4;

  private static final int MAX_LEAD_IN = 30;

  private static final long SECOND = 1_000_000_000;

  private final OperationTable table;
  private final LatencyObjective objective;
  private final FaultTimeline faults;
  private final Rule rule;
  private final BaselineRate baseline;
  private final Lazy<SlowTail> slowTail;

  /** The rows that count, and the positions of the bad ones among them. */
  private final int[] judged;

  private final int[] bad;

  /** In a sampled log, how many more operations a bad row stands for than a good one. */
  private final double badWeight;

  /** The least probability of a bad operation without the faults. */
  private final double leastRate;

  private record Period(int first, int last) {}

  private ElevatedRateFinder(
      ServiceLevels levels, BaselineRate baseline, Rule rule, int[] judged, int[] bad) {
    this.table = levels.table();
    this.objective = levels.objective();
    this.faults = levels.faults();
    this.rule = rule;
    this.baseline = baseline;
    this.slowTail = new Lazy<>(() -> new SlowTail(levels.baseline().table(), objective));
    this.judged = judged;
    this.bad = bad;
    this.badWeight =
        Arrays.stream(bad).mapToDouble(i -> table.weight(judged[i])).average().orElseThrow()
            / table.successWeight();
    // On a lossy network, a baseline without a bad operation may just have been lucky.
    double unseen = levels.hasLossyNetwork() ? 1 / (table.size() * table.successWeight()) : 0;
    this.leastRate = Math.clamp(unseen, Significance.MIN_PROBABILITY, rule.minExcess());
  }

  /** Returns the periods in time order. The baseline is needed only if an operation was bad. */
  static List<Dip> find(
      ServiceLevels levels, Supplier<BaselineRate> baseline, int[] judged, Rule rule) {
    OperationTable table = levels.table();
    int[] bad =
        IntStream.range(0, judged.length)
            .filter(i -> rule.badness().test(table, judged[i]))
            .toArray();
    return bad.length < rule.minOperations()
        ? List.of()
        : new ElevatedRateFinder(levels, baseline.get(), rule, judged, bad).dips(levels.outages());
  }

  /** A period continues an outage or the period before it, unless service recovered in between. */
  private List<Dip> dips(List<SubjectOutage> outages) {
    NavigableSet<Long> ends = new TreeSet<>(List.of(0L));
    outages.forEach(outage -> ends.add(outage.to()));
    List<Dip> dips = new ArrayList<>();
    long lastEnd = 0;
    for (int first = 0; first < bad.length; ) {
      Period period =
          cutAtOnset(cutAtNextFault(mostLikely(first, extend(first)), lastEnd), lastEnd);
      if (isSignificant(period, lastEnd)) {
        long from = time(first);
        long previous = Math.max(lastEnd, Objects.requireNonNull(ends.floor(from)));
        boolean continues =
            previous > faults.startUpTo(from)
                && (double) table.succeeded(previous, from) / table.successWeight() * rate(period)
                    < CONCLUSIVE;
        long to = isOver(period) ? endOfWaits(judged[bad[period.last]]) : Dip.NO_END;
        dips.add(new Dip(continues ? previous : from, to, false, lost(period)));
        lastEnd = time(period.last);
      }
      first = period.last + 1;
    }
    return dips;
  }

  /**
   * A period is over if the operations after it are clearly better, or succeed after all faults.
   */
  private boolean isOver(Period period) {
    return improves(period, bad.length)
        || endsBefore(period, faults.healedAt())
        || endsBefore(period, faults.settledAt());
  }

  private boolean endsBefore(Period period, long healed) {
    return healed > time(period.last) && table.succeeded(healed, faults.until()) > 0;
  }

  private Period cutAtNextFault(Period period, long lastEnd) {
    long fault = faults.startAfter(time(period.first));
    if (fault > time(period.last)) {
      return period;
    }
    return cut(period, BinarySearch.countWhile(period.last, i -> time(i) < fault), lastEnd);
  }

  /**
   * Cuts a period where the rate most likely rose, because the search may have begun at a normal
   * error or an earlier burst. The next search finds the rest.
   */
  private Period cutAtOnset(Period period, long lastEnd) {
    double normal = normalRate(period);
    Period best = period;
    double most = netEvidence(period, normal, lastEnd);
    for (int first = period.first + 1; first <= period.last; first++) {
      Period shorter = new Period(first, period.last);
      double net = netEvidence(shorter, normal, lastEnd);
      if (net > most) {
        best = shorter;
        most = net;
      }
    }
    return best.first > period.first && isSignificant(best, lastEnd)
        ? cut(period, best.first, lastEnd)
        : period;
  }

  /** Returns the first period before a cut, or the whole if that is significant and not over. */
  private Period cut(Period period, int firstAfter, long lastEnd) {
    Period before = cutAtOnset(mostLikely(period.first, firstAfter - 1), lastEnd);
    return isSignificant(before, lastEnd) && !improves(before, firstAfter) ? period : before;
  }

  private long time(int index) {
    return table.scheduled(judged[bad[index]]);
  }

  private int count(Period period) {
    return period.last - period.first + 1;
  }

  /** Counts the good rows between the first and the last bad one. */
  private int good(Period period) {
    return bad[period.last] - bad[period.first] + 1 - count(period);
  }

  private long lost(Period period) {
    return Math.round(
        Arrays.stream(bad, period.first, period.last + 1)
            .map(i -> judged[i])
            .filter(table::isLost)
            .mapToDouble(table::weight)
            .sum());
  }

  /** Converts a share of the operations to one of the rows, which alone are evidence. */
  private double ofRows(double rate) {
    return rate / (rate + (1 - rate) * badWeight);
  }

  /** Returns the last bad operation up to which the rate stays elevated, as a CUSUM test does. */
  private int extend(int first) {
    int last = first;
    double surplus = 0;
    for (int next = first + 1; next < bad.length && surplus > -MAX_DEFICIT; next++) {
      if (faults.changeAfter(time(next - 1)) <= time(next)
          && (bad[next] - bad[next - 1] - 1) * cautiousRate(new Period(first, last))
              >= CONCLUSIVE) {
        break;
      }
      double normal = baseline.around(time(next), time(next));
      double excess = Math.max(minExcess(), Math.min(RELATIVE_EXCESS * normal, MAX_EXCESS));
      surplus += 1 - (bad[next] - bad[next - 1]) * ofRows(normal + excess);
      if (surplus > 0) {
        last = next;
        surplus = 0;
      }
    }
    return last;
  }

  /** A baseline without any bad operation shows even a small excess. */
  private double minExcess() {
    boolean isClean = rule.minOperations() == 1 && baseline.overall() == 0;
    return isClean
        ? Math.min(rule.minExcess(), CONCLUSIVE / (double) table.size() / table.successWeight())
        : rule.minExcess();
  }

  /**
   * Ends a period at the change point of maximum likelihood, without the normal errors after it.
   */
  private Period mostLikely(int first, int limit) {
    double normal = normalRate(new Period(first, limit));
    Period best = new Period(first, first);
    for (int last = first + 1; last <= limit; last++) {
      Period longer = new Period(first, last);
      best = evidence(longer, normal) >= evidence(best, normal) ? longer : best;
    }
    return best;
  }

  /** Allows for errors that the baseline happens to lack at this time. */
  private double normalRate(Period period) {
    long from = time(period.first);
    long to = time(period.last);
    double rare = Math.clamp(baseline.overall(), leastRate, rule.minExcess());
    // A stretch without errors can be too short for a change point.
    double least = baseline.isErrorFreeAround(from, to) ? rare : Math.max(rare, baseline.lowest());
    return ofRows(Math.max(least, baseline.around(from, to)));
  }

  private double evidence(Period period, double normal) {
    return rate(period) <= normal
        ? 0
        : Significance.logLikelihoodRatio(count(period), good(period), normal);
  }

  /** Corrects the evidence for the places since the last cause where the period could begin. */
  private double netEvidence(Period period, double normal, long lastEnd) {
    long from = time(period.first);
    long places = 1 + table.succeeded(Math.max(lastEnd, faults.changeUpTo(from)), from);
    return evidence(period, normal) - StrictMath.log((double) places);
  }

  /**
   * Tests the Chernoff bound on the binomial tail. That assumes independent errors, so a burst must
   * also exceed what the baseline has at that very time.
   */
  private boolean isSignificant(Period period, long lastEnd) {
    long operations = Math.round(count(period) * badWeight * table.successWeight());
    return count(period) >= rule.minOperations()
        && netEvidence(period, normalRate(period), lastEnd) > -StrictMath.log(Significance.LEVEL)
        && Significance.exceeds(operations, baseline.count(time(period.first), time(period.last)));
  }

  private double rate(Period period) {
    return (double) count(period) / (count(period) + good(period));
  }

  /** A few bad operations in a row overstate the rate, so the good ones before them count too. */
  private double cautiousRate(Period period) {
    long before = table.succeeded(faults.changeUpTo(time(period.first)), time(period.first));
    int leadIn = Math.clamp(before, MIN_LEAD_IN, MAX_LEAD_IN);
    return (double) count(period) / (count(period) + good(period) + leadIn);
  }

  /** Returns whether the operations after a period are clearly better, up to a later bad one. */
  private boolean improves(Period period, int limit) {
    // If most operations are bad anyway, as under a strict objective, the bound must be higher.
    double rate = Math.min(rate(period), Math.max(MAX_RATE, (1 + normalRate(period)) / 2));
    for (int next = period.last + 1; next <= limit; next++) {
      int all = (next < bad.length ? bad[next] : judged.length) - bad[period.last] - 1;
      int badAfter = next - period.last - 1;
      if (badAfter < rate * all
          && Significance.logLikelihoodRatio(badAfter, all - badAfter, rate) >= CONCLUSIVE) {
        return true;
      }
    }
    return false;
  }

  /**
   * If operations time out on a part of the system, they stop failing one timeout before that part
   * is back. The dip lasts until those that waited at least half as long have succeeded, unless as
   * many are that slow without the faults.
   */
  private long endOfWaits(int last) {
    long end = table.scheduled(last) + 1;
    long waited = table.responseTime(last);
    if (table.isLost(last) && objective.isMissedBy(waited)) {
      long nextFault = faults.startAfter(end);
      long limit = Math.min(end + SECOND, nextFault);
      long lastWaitEnd = end;
      int waits = 0;
      int row = last + 1;
      for (; row < table.size() && table.scheduled(row) < limit; row++) {
        long time = Math.min(table.ended(row), nextFault) - table.started(row);
        if (!table.isLost(row) && time >= waited / 2 && objective.isMissedBy(time)) {
          lastWaitEnd = Math.max(lastWaitEnd, table.ended(row));
          waits++;
        }
      }
      if (waits > 0 && !slowTail.get().explains(waits, row - last - 1, waited / 2)) {
        end = lastWaitEnd;
      }
    }
    return end;
  }
}
