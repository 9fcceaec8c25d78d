package dev.faultline.protocols.mqtt.system;

import dev.faultline.figures.Metric;
import dev.faultline.figures.MetricValue;

/** The longest of several waits. The recovery phase lifts the faults, so it counts for none. */
final class MaxWaitTracker {
  private final long loadEnd;
  private long finished = -1;
  private long unfinished = -1;

  MaxWaitTracker(long loadEnd) {
    this.loadEnd = loadEnd;
  }

  void add(long from, long to) {
    if (to <= loadEnd) {
      finished = Math.max(finished, to - from);
    } else {
      addUnfinished(from, to);
    }
  }

  void addUnfinished(long from, long to) {
    unfinished = Math.max(unfinished, Math.min(to, loadEnd) - from);
  }

  /** Returns the longest wait so far; negative if there was none. */
  long nanos() {
    return Math.max(finished, unfinished);
  }

  /** The value is a lower bound if the longest wait is an unfinished one. */
  MetricValue as(Metric figure, String reasonIfNone) {
    if (unfinished > finished) {
      return figure.atLeast(unfinished, "the wait outlasted the load");
    }
    return finished < 0 ? figure.unmeasured(reasonIfNone) : figure.exactly(finished);
  }
}
