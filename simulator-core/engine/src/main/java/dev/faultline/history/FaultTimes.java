package dev.faultline.history;

import java.util.NavigableSet;
import java.util.Objects;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** The start and end times of the faults so far in a run, in virtual nanoseconds. */
public final class FaultTimes {
  /** The time of an event that has not happened. */
  public static final long NEVER = Long.MAX_VALUE;

  private final NavigableSet<Long> starts = new TreeSet<>();
  private final NavigableSet<Long> changes = new TreeSet<>();
  private long first = NEVER;
  private long last;

  public void began(long time) {
    first = Math.min(first, time);
    starts.add(time);
    ended(time);
  }

  public void ended(long time) {
    last = Math.max(last, time);
    changes.add(time);
  }

  /** Returns when the first fault began, or {@link #NEVER}. */
  public long first() {
    return first;
  }

  /** Returns the first fault start after a time, or {@link #NEVER}. */
  public long startAfter(long time) {
    return Objects.requireNonNullElse(starts.higher(time), NEVER);
  }

  /** Returns the last fault start or end at or before a time; 0 if there is none. */
  public long changeUpTo(long time) {
    return time >= last ? last : Objects.requireNonNullElse(changes.floor(time), 0L);
  }

  /** Returns the first fault start or end after a time. */
  public long changeAfter(long time) {
    return Objects.requireNonNullElse(changes.higher(time), NEVER);
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof FaultTimes that
        && starts.equals(that.starts)
        && changes.equals(that.changes);
  }

  @Override
  public int hashCode() {
    return changes.hashCode();
  }

  @Override
  public String toString() {
    return changes.toString();
  }
}
