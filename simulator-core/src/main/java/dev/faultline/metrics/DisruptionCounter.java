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
 * Computes the {@link Disruptions} of a run from entries that arrive in the order in which they
 * ended. What is normal is learned before the first fault only, so nothing that happens later, and
 * not the length of the run, moves a figure. Times are virtual nanoseconds.
 */
final class DisruptionCounter {
  private static final long SECOND = 1_000_000_000;
  private static final long LEAST_THRESHOLD = SECOND / 10;
  private static final long THRESHOLD_WITHOUT_BASELINE = SECOND;

  /** Bounds the memory of a run of days: beyond so many seconds, buckets grow. */
  private static final long MOST_BUCKETS = 20_000;

  /** About a quarter of a second, as a power of two. */
  private static final int RECENT_SHIFT = 28;

  /** With fewer successes after it, a p99 needs those of the warm-up too. */
  private static final int LEAST_BASELINE = 100;

  private final FaultTimes faults;
  private final long planned;
  private final long timeout;
  private final boolean closedLoop;
  private final NavigableMap<Long, Long> blocking = new TreeMap<>();
  private final long bucketLength;
  private final OutageFinder outages = new OutageFinder(LEAST_THRESHOLD);
  private final RefusalStreaks refusals;
  private final long warmUp;
  private final Latencies baseline = Latencies.coarse();
  private final Latencies baselineOfWarmUp = Latencies.coarse();
  private final NavigableMap<Long, Count> buckets = new TreeMap<>();
  private final NavigableMap<Long, Long> servedAfter = new TreeMap<>();
  private long lastResumed;

  /** Operations of neighbouring buckets end in turn, and a lookup in the tree would show. */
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

  /** For a fault phase that is planned to end with a period, and operations with a timeout. */
  DisruptionCounter(FaultTimes faults, Period period, long timeout, boolean closedLoop) {
    this.warmUp = period.from();
    this.planned = period.until();
    this.closedLoop = closedLoop;
    this.timeout = Math.min(timeout, planned);
    this.faults = faults;
    this.refusals = new RefusalStreaks(planned);
    this.bucketLength = SECOND * Math.max(1, Math.ceilDiv(planned, MOST_BUCKETS * SECOND));
  }

  /** Adds an entry of the fault phase. Those that were cut off come last. */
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
    if (closedLoop) {
      noteBlocking(entry);
    }
    if (entry.succeeded()) {
      learn(operation);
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
        // What it waits from the start of a later fault on is due to that one.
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
      boolean isBrief = !entry.isUnanswered() && entry.latency() < LEAST_THRESHOLD;
      bucket.briefErrorNanos += isBrief ? entry.latency() : 0;
      bucket.interrupted +=
          faults.startAfter(operation.intended()) <= operation.completed() ? 1 : 0;
      bucket.firstLost = Math.min(bucket.firstLost, operation.intended());
      bucket.lastLost = Math.max(bucket.lastLost, operation.intended());
    }
  }

  /** Operations that began before the first success waited for the system to start. */
  private void learn(Operation success) {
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
    return entry.cutOffAfter().isPresent() && entry.cutOffAfter().getAsLong() < threshold();
  }

  /** Times are rounded down to a hundredth of a bucket, which bounds the memory. */
  private void noteBlocking(LedgerEntry entry) {
    long due = entry.operation().intended();
    long from = entry.isLost() ? due : Math.max(due, faults.first());
    long to = Math.min(entry.operation().completed(), planned);
    if (from < to && (entry.isUnanswered() || to - from >= longWait(entry))) {
      long step = bucketLength / 100;
      blocking.merge(from - from % step, 1L, DisruptionCounter::sumOrNone);
      blocking.merge(to - to % step, -1L, DisruptionCounter::sumOrNone);
    }
  }

  /** An error may come sooner than a hang, and still keep its client from sending. */
  private long longWait(LedgerEntry answered) {
    return answered.isLost() ? LEAST_THRESHOLD : Disruptions.hang(threshold());
  }

  private static @Nullable Long sumOrNone(Long one, Long other) {
    return one + other == 0 ? null : one + other;
  }

  /** Asked only when the baseline is complete: after the first fault, or the fault phase. */
  private long threshold() {
    if (finalThreshold == 0) {
      if (baseline.count() < LEAST_BASELINE) {
        baseline.addAll(baselineOfWarmUp);
      }
      finalThreshold =
          baseline.count() == 0
              ? Math.max(THRESHOLD_WITHOUT_BASELINE, 2 * fastestAtStart)
              : Math.max(LEAST_THRESHOLD, 2 * baseline.percentile(99));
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

  /** The remainder by a constant needs no division, which would show in every operation. */
  private long roundDown(long time) {
    return time - (bucketLength == SECOND ? time % SECOND : time % bucketLength);
  }

  /**
   * The result, once every operation has ended.
   *
   * @param firstActed when the first fault began that had an effect
   * @param until the end of the fault phase, as far as the run came
   */
  Disruptions disruptions(long firstActed, long until) {
    List<Disruptions.Bucket> all =
        buckets.values().stream().map(count -> bucket(count, until)).toList();
    List<Tally.Span> found = outages.outages(firstActed, until, threshold(), this::mayBeTail);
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

  /** In a closed loop few operations wait in any outage, so their number tells nothing. */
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
