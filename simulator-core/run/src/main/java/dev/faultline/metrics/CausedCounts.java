package dev.faultline.metrics;

import dev.faultline.fault.FaultSpan;
import dev.faultline.history.FaultObservations;
import dev.faultline.servicelevel.Dip;
import dev.faultline.servicelevel.ServiceLevels;
import dev.faultline.servicelevel.Significance;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;

/** Counts the bad operations of each fault, by its index, net of the run without it. */
final class CausedCounts {
  private static final Counter UNPAIRED = (run, from, to) -> 0;

  private final List<FaultSpan> faults;
  private final long[] periodEnds;
  private final long[] ends;
  private final ServiceLevels levels;
  private final EarlierFaults earlier;
  private final DipAttribution dips;

  /** For each start of a fault, since when the operations that are open then count for it. */
  private final Map<Long, Long> openSince = new HashMap<>();

  CausedCounts(
      List<FaultSpan> faults,
      long[] periodEnds,
      ServiceLevels levels,
      EarlierFaults earlier,
      DipAttribution dips,
      RecoveryTimes recoveries) {
    this.faults = faults;
    this.periodEnds = periodEnds;
    this.levels = levels;
    this.earlier = earlier;
    this.dips = dips;
    this.ends = IntStream.range(0, faults.size()).mapToLong(i -> findEnd(i, recoveries)).toArray();
    findOpenSince();
  }

  /**
   * Returns until when operations count for a fault. Later faults are net of its dip in the run
   * without them, so it keeps the rest of that dip if they cut its impact period short.
   */
  long end(int fault) {
    return ends[fault];
  }

  private long findEnd(int fault, RecoveryTimes recoveries) {
    long end = periodEnds[fault];
    if (recoveries.of(fault).kind() != TimeSinceFault.Kind.CUT_SHORT
        || earlier.withoutLater(fault) == levels
        // A next fault without a rerun is not net of this one, and has those losses itself.
        || faults.get(earlier.nextWithRerun(fault).orElseThrow()).from()
            > recoveries.nextFault(fault)) {
      return end;
    }
    return dips.dipsOf(fault)
        .getLast()
        .partIn(earlier.withoutLater(fault).dips(), 0)
        .map(dip -> Math.max(end, Math.min(dip.to(), levels.faults().until())))
        .orElse(end);
  }

  /** Like the losses, it leaves out the harm that later faults do. */
  long served(int fault) {
    long from = faults.get(fault).from();
    long until = periodEnds[fault];
    ServiceLevels withoutLater = earlier.withoutLater(fault);
    return Math.max(levels.succeeded(from, until), withoutLater.succeeded(from, until))
        + withoutLater.succeeded(until, ends[fault]);
  }

  /**
   * Counts the losses of the faults from one to another, which start together, as those of one
   * fault. A loss that is open when a fault starts counts from that start.
   */
  long lost(int first, int last) {
    long start = faults.get(first).from();
    // A rerun shows which of the open operations would have been lost anyway.
    boolean isSeparated =
        levels.lostWhileOpenAt(0, start) > 0 && earlier.hasOwnRerun(earlier.group(first));
    long since = isSeparated ? 0 : openSince(start);
    // Even a fault without a duration has the operations that it interrupted.
    return caused(
        first,
        last,
        Math.max(lastEnd(first, last), start + 1),
        (run, from, to) ->
            run.lost(from, to)
                + run.lostWhileOpenAt(from == start ? since : openSince(from), from)
                - run.lostWhileOpenAt(openSince(to), to),
        (other, from, to) -> earlier.withoutLater(last).lostInBoth(other, from, to));
  }

  long slow(int fault) {
    return caused(fault, fault, ends[fault], levels::slowIn, UNPAIRED);
  }

  /** Counts also the successes that became slow because the faults began while they were open. */
  long slowOrDelayed(int first, int last) {
    long start = faults.get(first).from();
    long since = Math.max(openSince(start), start - levels.objective().nanos());
    return caused(
        first,
        last,
        lastEnd(first, last),
        (run, from, to) -> levels.slowIn(run, from == start ? since : from, to),
        UNPAIRED);
  }

  private long lastEnd(int first, int last) {
    return Arrays.stream(ends, first, last + 1).max().orElseThrow();
  }

  /** Counts until the next fault, or to the end if a rerun tells the later duplicates apart. */
  long executedTwice(int fault, long next, FaultObservations.Counts inRun) {
    Counter counter =
        (run, from, to) -> (run == levels ? inRun : run.duplicates()).between(from, to);
    // A paused server executes its requests just after the fault.
    long end = Math.min(next, periodEnds[fault] + Dip.BRIEF);
    boolean isSeparated =
        inRun.between(next, Long.MAX_VALUE) > 0 && earlier.ownsLateDuplicates(fault);
    // Tested together, the background of a long run would hide the duplicates of the period.
    return caused(fault, fault, end, counter, UNPAIRED)
        + excess(
            fault, fault, end, isSeparated ? Long.MAX_VALUE : next, counter, Optional.of(UNPAIRED));
  }

  /**
   * An operation stays with an earlier fault if it began in its dip or in a period that is over, or
   * if it was already late.
   */
  private void findOpenSince() {
    NavigableSet<Long> periodsOver = new TreeSet<>(List.of(-1L));
    NavigableMap<Long, Long> dipEnds = new TreeMap<>(Map.of(Long.MIN_VALUE, 0L));
    for (int i = 0; i < faults.size(); i++) {

      long from = faults.get(i).from();
      long dipEnd = Math.min(from, dipEnds.lowerEntry(from).getValue());
      long since = Math.max(dipEnd, Objects.requireNonNull(periodsOver.lower(from)));
      if (periodsOver.last() >= from && levels.lostWhileOpenAt(since, from) > 0) {
        since = Math.max(since, from - (levels.measuresOutages() ? levels.objective().nanos() : 0));
      }
      openSince.putIfAbsent(from, since);
      periodsOver.add(periodEnds[i]);
      dips.dipsOf(i).forEach(dip -> dipEnds.put(dip.from(), dip.to()));
    }
  }

  private long openSince(long time) {
    return openSince.getOrDefault(time, time);
  }

  /** Counts something in a period of a run. */
  private interface Counter {
    long count(ServiceLevels run, long from, long to);
  }

  /**
   * Returns how much of a count some faults caused until a time. Outside their dips, only a
   * significant difference counts.
   *
   * @param shared counts what another run has in common with that without later faults
   */
  private long caused(int first, int last, long until, Counter counter, Counter shared) {
    long from = faults.get(first).from();
    long dipEnd = IntStream.rangeClosed(first, last).mapToLong(dips::endOf).max().orElseThrow();
    long back = Math.clamp(dipEnd, from, until);
    return excess(first, last, from, back, counter, Optional.empty())
        + excess(first, last, back, until, counter, Optional.of(shared));
  }

  /**
   * Compares the runs with and without the faults from one to another, both without later faults.
   *
   * @param shared present if the difference must be significant
   */
  private long excess(
      int first, int last, long from, long to, Counter counter, Optional<Counter> shared) {
    // What the next fault adds in its dips must not make up for what it spares afterwards.
    long split =
        earlier
            .nextWithRerun(last)
            .map(next -> Math.max(from, Math.min(Math.min(dips.endOf(next), ends[next]), to)))
            .orElse(to);
    long count = withoutLater(last, from, split, counter) + withoutLater(last, split, to, counter);
    if (count <= 0) {
      return 0;
    }
    ServiceLevels without = earlier.before(earlier.group(first)).orElseGet(levels::baseline);
    // A run that cannot be repeated is its own baseline.
    long usual = without == levels ? 0 : counter.count(without, from, to);
    if (levels.isClosedLoop() && operations(without, from, to) > operations(levels, from, to)) {
      // Blocked clients send less, so fewer of their operations would have been bad anyway.
      usual = usual * operations(levels, from, to) / operations(without, from, to);
    }
    if (count <= usual) {
      return 0;
    }
    return shared.isEmpty() || isSignificant(count, usual, shared.get().count(without, from, to))
        ? count - usual
        : 0;
  }

  /** Counts in the run without later faults, but no more than happened. */
  private long withoutLater(int fault, long from, long to, Counter counter) {
    long count = from < to ? counter.count(levels, from, to) : 0;
    return count > 0
        ? Math.min(count, counter.count(earlier.withoutLater(fault), from, to))
        : count;
  }

  /** Both counts vary by chance, but not what they share (McNemar's test). */
  private static boolean isSignificant(long count, long usual, long shared) {
    long unshared = count + usual - 2 * Math.min(shared, usual);
    return Significance.exceedsNoise(count - usual, Math.min(2 * usual, unshared));
  }

  private static long operations(ServiceLevels run, long from, long to) {
    return run.succeeded(from, to) + run.lost(from, to);
  }
}
