package dev.faultline.history;

import java.util.NavigableSet;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.TreeSet;

/** The start and end times of the faults so far in a run, in virtual nanoseconds. */
public final class FaultTimes {
  /** The time of an event that has not happened. */
  public static final long NEVER = Long.MAX_VALUE;

  private final NavigableSet<Long> changes = new TreeSet<>();
  private long first = NEVER;
  private long last;
  private int active;

  public void began(long time) {
    first = Math.min(first, time);
    changed(time);
    active++;
  }

  public void ended(long time) {
    changed(time);
    active--;
  }

  private void changed(long time) {
    last = Math.max(last, time);
    changes.add(time);
  }

  /** Returns when the last fault ended, if there were some and all ended before a time. */
  public OptionalLong allEndedBefore(long time) {
    return first != NEVER && active == 0 && last < time
        ? OptionalLong.of(last)
        : OptionalLong.empty();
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
