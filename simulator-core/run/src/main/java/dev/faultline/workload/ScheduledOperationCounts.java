package dev.faultline.workload;

import dev.faultline.history.Operation;
import dev.faultline.history.Outcome;
import java.util.NavigableMap;
import java.util.TreeMap;

/** Counts operations and their outcomes by the time slot in which they were scheduled. */
public final class ScheduledOperationCounts {
  /** The length of a time slot in nanoseconds; the first slot begins with the run. */
  public static final long SLOT_NANOS = 10_000_000;

  private static final Cohort NONE = new Cohort(0, 0, 0);

  private final long start;
  private final NavigableMap<Long, Cohort> bySlot = new TreeMap<>();

  /** How many operations were scheduled in some time slots, and how many ended and succeeded. */
  public record Cohort(long due, long ended, long succeeded) {
    private Cohort plus(Cohort other) {
      return new Cohort(due + other.due, ended + other.ended, succeeded + other.succeeded);
    }
  }

  /** Tracks the operations scheduled from {@code start} on, in virtual nanoseconds. */
  ScheduledOperationCounts(long start) {
    this.start = start;
  }

  void scheduled(long time) {
    add(time, new Cohort(1, 0, 0));
  }

  void ended(Operation operation) {
    add(
        operation.intended(),
        new Cohort(0, 1, operation.outcome() instanceof Outcome.Ok<?> ? 1 : 0));
  }

  private void add(long due, Cohort more) {
    if (due >= start) {
      bySlot.merge(due / SLOT_NANOS, more, Cohort::plus);
    }
  }

  /** Returns the operation counts for one time slot. */
  public Cohort in(long slot) {
    return bySlot.getOrDefault(slot, NONE);
  }

  /** Returns the operation counts for time slots {@code [from, to)}, which are numbered from 0. */
  public Cohort between(long from, long to) {
    return bySlot.subMap(from, to).values().stream().reduce(NONE, Cohort::plus);
  }
}
