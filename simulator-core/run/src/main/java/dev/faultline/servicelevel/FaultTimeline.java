package dev.faultline.servicelevel;

import dev.faultline.fault.FaultSpan;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** When the faults that had an effect started and ended. Either is a <em>change</em>. */
public final class FaultTimeline {
  private final NavigableSet<Long> changes = new TreeSet<>();
  private final List<FaultSpan> faults;
  private final long until;
  private long settledAt;

  /** For each start, the latest end of the faults that had started by then. */
  private final NavigableMap<Long, Long> latestEnds = new TreeMap<>();

  /** Creates the timeline of faults in a fault phase that ended at {@code until}. */
  public FaultTimeline(List<FaultSpan> faults, long until) {
    this.until = until;
    this.faults = effective(faults, until);
    for (FaultSpan fault : this.faults) {
      settledAt = Math.max(settledAt, Math.min(until, fault.settled()));
      changes.add(fault.from());
      changes.add(fault.spent());
      long earlier = latestEnds.isEmpty() ? 0 : latestEnds.lastEntry().getValue();
      latestEnds.put(fault.from(), Math.max(earlier, fault.spent()));
    }
    // The end of the fault phase ends every fault, and changes nothing that is measured.
    changes.tailSet(until).clear();
  }

  /** Returns the faults that had an effect before {@code until}, in order of their start. */
  public static List<FaultSpan> effective(List<FaultSpan> faults, long until) {
    return faults.stream()
        .filter(fault -> fault.skipped().isEmpty() && fault.from() < until)
        .sorted(Comparator.comparingLong(FaultSpan::from))
        .toList();
  }

  /** Returns the timeline without the faults that have these ids. */
  FaultTimeline without(Set<String> ids) {
    return new FaultTimeline(
        faults.stream().filter(fault -> !ids.contains(fault.id())).toList(), until);
  }

  public List<FaultSpan> faults() {
    return faults;
  }

  public boolean isEmpty() {
    return latestEnds.isEmpty();
  }

  /** Returns when the first fault started, or else when the fault phase ended. */
  public long first() {
    return startAfter(-1);
  }

  /** Returns the first start after a time, or else the end of the fault phase. */
  public long startAfter(long time) {
    return Objects.requireNonNullElse(latestEnds.higherKey(time), until);
  }

  /** Returns the first later start once a fault has ended, or else the end of the fault phase. */
  public long startAfterEndOf(FaultSpan fault) {
    return startAfter(Math.max(fault.from(), fault.spent() - 1));
  }

  /** Returns the last start at or before a time, or else 0. */
  public long startUpTo(long time) {
    return Objects.requireNonNullElse(latestEnds.floorKey(time), 0L);
  }

  /** Returns the first change after a time, or else the end of the fault phase. */
  public long changeAfter(long time) {
    return Objects.requireNonNullElse(changes.higher(time), until);
  }

  /** Returns the last change at or before a time, or else 0. */
  public long changeUpTo(long time) {
    return Objects.requireNonNullElse(changes.floor(time), 0L);
  }

  /** Returns when the last fault ended, at the latest with the fault phase. */
  public long healedAt() {
    return latestEnds.isEmpty() ? 0 : Math.min(until, latestEnds.lastEntry().getValue());
  }

  /** Returns the latest {@link FaultSpan#settled}, at the latest the end of the fault phase. */
  public long settledAt() {
    return settledAt;
  }

  public boolean startsAt(long time) {
    return latestEnds.containsKey(time);
  }

  public boolean isAnyActiveAt(long time) {
    Map.Entry<Long, Long> started = latestEnds.floorEntry(time);
    return started != null && started.getValue() > time;
  }

  /** Returns the end of the fault phase, as far as the run came. */
  public long until() {
    return until;
  }
}
