package dev.faultline.workload;

import dev.faultline.history.Operation;
import dev.faultline.history.Outcome;
import java.util.NavigableMap;
import java.util.TreeMap;

/** What becomes of operations, by the slot of time in which they were due. */
public final class Cohorts {
  /** The length of a slot; the first begins with the run. */
  public static final long SLOT_NANOS = 10_000_000;

  private static final Cohort NONE = new Cohort(0, 0, 0);

  private final long start;
  private final NavigableMap<Long, Cohort> bySlot = new TreeMap<>();

  /** Operations that were due at about the same time. */
  public record Cohort(long due, long ended, long succeeded) {
    private Cohort plus(Cohort other) {
      return new Cohort(due + other.due, ended + other.ended, succeeded + other.succeeded);
    }
  }

  /** For those that are due from a moment on, virtual nanoseconds. */
  Cohorts(long start) {
    this.start = start;
  }

  void fellDue(long time) {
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

  /** Those of one slot. */
  public Cohort in(long slot) {
    return bySlot.getOrDefault(slot, NONE);
  }

  /** Those from a slot up to, and without, another; slots count from 0. */
  public Cohort between(long from, long to) {
    return bySlot.subMap(from, to).values().stream().reduce(NONE, Cohort::plus);
  }
}
