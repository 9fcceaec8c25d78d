package dev.faultline.history;

import java.util.NavigableSet;
import java.util.Objects;
import java.util.TreeSet;

/** The start and end times of the faults so far in a run, in virtual nanoseconds. */
public final class FaultTimes {
  /** The time of an event that has not happened. */
  public static final long NEVER = Long.MAX_VALUE;

  private final NavigableSet<Long> changes = new TreeSet<>();
  private long first = NEVER;
  private long last;

  public void began(long time) {
    first = Math.min(first, time);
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

  /** Returns the last fault start or end at or before a time; 0 if there is none. */
  public long changeUpTo(long time) {
    return time >= last ? last : Objects.requireNonNullElse(changes.floor(time), 0L);
  }
}
