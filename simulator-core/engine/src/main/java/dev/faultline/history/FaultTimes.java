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
  private long lastEnd;
  private int active;

  public void began(long time) {
    skipped(time);
    active++;
  }

  /** Notes a fault that was due, but had nothing to act on. */
  public void skipped(long time) {
    first = Math.min(first, time);
    changed(time);
  }

  public void ended(long time) {
    changed(time);
    lastEnd = Math.max(lastEnd, time);
    active--;
  }

  private void changed(long time) {
    last = Math.max(last, time);
    changes.add(time);
  }

  /** Returns when the last fault ended, if all ended before a time; otherwise 0. */
  public long allEndedBefore(long time) {
    return active == 0 && lastEnd < time ? lastEnd : 0;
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
