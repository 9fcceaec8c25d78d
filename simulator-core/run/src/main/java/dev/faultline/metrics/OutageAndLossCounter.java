package dev.faultline.metrics;

import dev.faultline.history.BlockedTime;
import dev.faultline.history.Disruptions;
import dev.faultline.history.FaultTimes;
import dev.faultline.history.Latencies;
import dev.faultline.history.LedgerEntry;
import dev.faultline.history.Operation;
import dev.faultline.history.Tally;
import dev.faultline.work.Period;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Computes the outages and per-second losses ({@link Disruptions}) of a run from its operations, in
 * order of completion. Normal latency is learned only before the first fault, so neither later
 * events nor the length of the run change it. Times are virtual nanoseconds.
 */
final class OutageAndLossCounter {
  private static final long SECOND = 1_000_000_000;
  private static final long MIN_THRESHOLD = SECOND / 10;
  private static final long THRESHOLD_WITHOUT_BASELINE = SECOND;

  /** The maximum number of buckets; longer runs get longer buckets, to bound memory. */
  private static final long MAX_BUCKETS = 20_000;

  /** Maps a time to its index in the bucket cache; each index covers about a quarter second. */
  private static final int RECENT_SHIFT = 28;

  /** With fewer successes than this after the warm-up, the baseline p99 includes the warm-up. */
  private static final int MIN_BASELINE = 100;

  private final FaultTimes faults;
  private final long planned;
  private final long timeout;
  private final boolean closedLoop;
  private final NavigableMap<Long, Long> blocking = new TreeMap<>();
  private final long bucketLength;
  private final OutageFinder outages = new OutageFinder(MIN_THRESHOLD);
  private final RejectionPeriodFinder refusals;
  private final long warmUp;
  private final Latencies baseline = Latencies.coarse();
  private final Latencies baselineOfWarmUp = Latencies.coarse();
  private final NavigableMap<Long, Count> buckets = new TreeMap<>();
  private final NavigableMap<Long, Long> servedAfter = new TreeMap<>();
  private long lastResumed;

  /** A cache of recent buckets, which avoids a tree lookup for every operation. */
  private final @Nullable Count[] recent = new Count[64];

  private long firstSuccess = Long.MAX_VALUE;
  private long fastest = Long.MAX_VALUE;
  private long oldestCutOff;
  private long fastestAtStart;
  private long finalThreshold;

  private static final class Count {
    private final long from;
    private long succeeded;
    private long lost;
    private long interrupted;
    private long firstLost = Long.MAX_VALUE;
    private long lastLost;
    private long briefErrorNanos;
    private long slow;
    private long slowNanos;
    private long slowest;
    private long waitedUntil;

    Count(long from) {
      this.from = from;
    }
  }

  /** Creates a counter for a fault phase that is planned to end with the given period. */
  OutageAndLossCounter(FaultTimes faults, Period period, long timeout, boolean closedLoop) {
    this.warmUp = period.from();
    this.planned = period.until();
    this.closedLoop = closedLoop;
    this.timeout = Math.min(timeout, planned);
    this.faults = faults;
    this.refusals = new RejectionPeriodFinder(planned);
    this.bucketLength = SECOND * Math.max(1, Math.ceilDiv(planned, MAX_BUCKETS * SECOND));
  }

  void ignoreOutages() {
    finalThreshold = Disruptions.NO_THRESHOLD;
  }

  private boolean measuresOutages() {
    return finalThreshold != Disruptions.NO_THRESHOLD;
  }

  /**
   * Adds an operation of the fault phase. Operations that the end of the phase or run cut off must
   * be added last.
   */
  void add(LedgerEntry entry) {
    refusals.add(entry);
    if (!entry.counted()) {
      return;
    }
    Operation operation = entry.operation();
    if (outages.add(entry, faults.first())) {
      lastResumed = operation.completed();
      servedAfter.put(lastResumed, 0L);
      // An operation ends within two timeouts: one in its client's queue, and one from its start.
      long settled = Math.min(lastResumed, planned) - timeout - timeout;
      outages.forgetShort(settled, threshold(), servedAfter::remove);
    }
    if (closedLoop && measuresOutages()) {
      noteBlocking(entry);
    }
    if (entry.succeeded()) {
      addToBaseline(operation);
      Count bucket = bucketOf(operation.intended());
      bucket.succeeded++;
      if (lastResumed > bucket.from) {
        servedAfter
            .subMap(bucket.from, false, operation.intended(), true)
            .replaceAll((time, count) -> count + 1);
      }
      if (operation.intended() >= faults.first() && entry.latency() >= threshold()) {
        bucket.slow++;
        bucket.slowNanos += entry.latency();
        // Time spent waiting after a later fault has started is attributed to that fault.
        long until = Math.min(operation.completed(), faults.startAfter(operation.intended()));
        if (until - operation.invoked() >= Math.max(threshold(), timeout / 2)) {
          bucket.waitedUntil = Math.max(bucket.waitedUntil, operation.completed());
        }
      }
      bucket.slowest = Math.max(bucket.slowest, operation.completed() - operation.invoked());
    } else if (!wasMerelyInProgress(entry)) {
      Count bucket = bucketOf(operation.intended());
      oldestCutOff = Math.max(oldestCutOff, entry.cutOffAfter().orElse(0));
      bucket.lost++;
      boolean isBrief = !entry.isUnanswered() && entry.latency() < MIN_THRESHOLD;
      bucket.briefErrorNanos += isBrief ? entry.latency() : 0;
      bucket.interrupted +=
          faults.startAfter(operation.intended()) <= operation.completed() ? 1 : 0;
      bucket.firstLost = Math.min(bucket.firstLost, operation.intended());
      bucket.lastLost = Math.max(bucket.lastLost, operation.intended());
    }
  }

  /** Adds a success before the first fault to the latency baseline, unless it began in start-up. */
  private void addToBaseline(Operation success) {
    firstSuccess = Math.min(firstSuccess, success.completed());
    long took = success.completed() - success.invoked();
    fastest = Math.min(fastest, took);
    if (success.completed() >= Math.min(faults.first(), planned)) {
      return;
    }
    if (success.invoked() >= firstSuccess && success.completed() > firstSuccess) {
      (success.intended() < warmUp ? baselineOfWarmUp : baseline).add(took);
    } else {
      fastestAtStart = fastestAtStart == 0 ? took : Math.min(fastestAtStart, took);
    }
  }

  private boolean wasMerelyInProgress(LedgerEntry entry) {
    return measuresOutages()
        && entry.cutOffAfter().isPresent()
        && entry.cutOffAfter().getAsLong() < threshold();
  }

  /** Records when an operation blocked its closed-loop client; rounded, to bound memory. */
  private void noteBlocking(LedgerEntry entry) {
    long due = entry.operation().intended();
    long from = entry.isLost() ? due : Math.max(due, faults.first());
    long to = Math.min(entry.operation().completed(), planned);
    if (from < to && (entry.isUnanswered() || to - from >= longWait(entry))) {
      long step = bucketLength / 100;
      blocking.merge(from - from % step, 1L, OutageAndLossCounter::sumOrNone);
      blocking.merge(to - to % step, -1L, OutageAndLossCounter::sumOrNone);
    }
  }

  /** Returns the minimum wait that blocks a client; it is shorter for errors than for successes. */
  private long longWait(LedgerEntry answered) {
    return answered.isLost() ? MIN_THRESHOLD : Disruptions.hang(threshold());
  }

  private static @Nullable Long sumOrNone(Long one, Long other) {
    return one + other == 0 ? null : one + other;
  }

  /**
   * Returns the minimum time without a success that counts as an outage. Call it only after the
   * first fault has begun or the fault phase has ended.
   */
  private long threshold() {
    if (finalThreshold == 0) {
      if (baseline.count() < MIN_BASELINE) {
        baseline.addAll(baselineOfWarmUp);
      }
      finalThreshold =
          baseline.count() == 0
              ? Math.max(THRESHOLD_WITHOUT_BASELINE, 2 * fastestAtStart)
              : Math.max(MIN_THRESHOLD, 2 * baseline.percentile(99));
    }
    return finalThreshold;
  }

  private Count bucketOf(long due) {
    long from = Math.max(roundDown(due), faults.changeUpTo(due));
    int place = (int) (from >>> RECENT_SHIFT) & (recent.length - 1);
    Count bucket = recent[place];
    if (bucket == null || bucket.from != from) {
      bucket = buckets.computeIfAbsent(from, Count::new);
      recent[place] = bucket;
    }
    return bucket;
  }

  /** Rounds a time down to its bucket; the usual constant divisor avoids a slow division. */
  private long roundDown(long time) {
    return time - (bucketLength == SECOND ? time % SECOND : time % bucketLength);
  }

  /**
   * Returns the result; call it after every operation has ended.
   *
   * @param firstEffectiveFault when the first fault began that had an effect
   * @param until the end of the fault phase, as far as the run came
   */
  Disruptions disruptions(long firstEffectiveFault, long until) {
    List<Disruptions.Bucket> all =
        buckets.values().stream().map(count -> bucket(count, until)).toList();
    List<Tally.Span> found =
        measuresOutages()
            ? outages.outages(firstEffectiveFault, until, threshold(), this::mayBeTail)
            : List.of();
    Map<Long, Long> afterOutages = new TreeMap<>(servedAfter);
    afterOutages.keySet().retainAll(found.stream().map(Tally.Span::to).collect(Collectors.toSet()));
    boolean steadilySlow =
        faults.first() <= firstSuccess
            && firstSuccess < until
            && fastest >= threshold()
            && oldestCutOff < 2 * fastest
            && all.stream().allMatch(bucket -> bucket.slowest() < 2 * fastest);
    return new Disruptions(
        threshold(),
        steadilySlow,
        outages.lastSuccess(),
        found,
        all,
        afterOutages,
        BlockedTime.of(blocking),
        refusals.first());
  }

  /**
   * Returns whether a gap between successes may be ordinary tail latency instead of an outage. It
   * is false for a closed loop, which has too few samples to tell.
   */
  private boolean mayBeTail(long lastSuccess, Tally.Span gap) {
    // The end of the fault phase ends every fault, and disturbs nothing that is measured.
    long change = faults.changeUpTo(Math.min(gap.to(), planned - 1));
    return !closedLoop
        && (gap.from() - change >= Disruptions.QUIET || lastSuccess - change >= SECOND);
  }

  private Disruptions.Bucket bucket(Count count, long until) {
    long to = roundDown(count.from) + bucketLength;
    return new Disruptions.Bucket(
        count.from,
        Math.min(Math.min(to, faults.changeAfter(count.from)), until),
        count.succeeded,
        count.lost,
        count.interrupted,
        count.firstLost,
        count.lastLost,
        count.briefErrorNanos,
        count.slow,
        count.slowNanos,
        count.slowest,
        count.waitedUntil);
  }
}
