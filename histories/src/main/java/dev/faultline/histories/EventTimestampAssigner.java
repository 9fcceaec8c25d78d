package dev.faultline.histories;

import java.util.Arrays;

/**
 * Gives events their times. The order of the events defines which operation precedes which, so the
 * recorded times are used only if they agree with it. Otherwise an event's time is its position.
 */
final class EventTimestampAssigner {
  private final HistoryParseWarnings warnings;
  private long[] times = new long[16];
  private int count;
  private boolean real = true;
  private long latestInvocation = -1;
  private long latestCompletion = -1;
  private long lastIndex = Long.MIN_VALUE;

  EventTimestampAssigner(HistoryParseWarnings warnings) {
    this.warnings = warnings;
  }

  /** Adds the next event and returns its position. */
  int add(Event event, long line) {
    if (event.fields().get("index") instanceof Long index) {
      if (index < lastIndex) {
        warnings.add(
            line,
            "the field 'index' decreases; the order of the file is taken as the real-time order");
      }
      lastIndex = index;
    }
    if (real && event.fields().get("time") instanceof Long time && time >= 0) {
      addTime(time, event.type() == Event.Type.INVOKE, line);
    } else {
      real = false;
    }
    return count++;
  }

  private void addTime(long time, boolean invocation, long line) {
    if (invocation) {
      real = time > latestCompletion;
      latestInvocation = Math.max(latestInvocation, time);
    } else {
      real = time >= latestInvocation;
      latestCompletion = Math.max(latestCompletion, time);
    }
    if (!real) {
      warnings.add(
          line,
          "the field 'time' does not follow the order of the file; that order is used, and times are ignored");
    }
    if (count == times.length) {
      times = Arrays.copyOf(times, count * 2);
    }
    times[count] = time;
  }

  boolean isReal() {
    return real && count > 0;
  }

  long timeAt(int position) {
    return real ? times[position] : position;
  }

  long end() {
    return real ? Math.max(latestInvocation, latestCompletion) : count;
  }
}
