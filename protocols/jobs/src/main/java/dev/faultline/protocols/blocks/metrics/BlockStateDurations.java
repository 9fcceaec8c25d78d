package dev.faultline.protocols.blocks.metrics;

import dev.faultline.figures.Panel;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;

/** The periods that blocks spend in one state, such as under-replicated. */
final class BlockStateDurations {
  private static final int CHART_POINTS = 500;

  private final Map<Integer, Long> since = new HashMap<>();
  private final List<Panel.Point> points = new ArrayList<>(List.of(new Panel.Point(0, 0)));
  private final long resolutionNanos;
  private long lastChange;
  private long longest = -1;
  private int peak;

  BlockStateDurations(long durationNanos) {
    this.resolutionNanos = durationNanos / CHART_POINTS + 1;
  }

  /**
   * Begins or ends a block's period, unless it is in that state already. A start may lie in the
   * past.
   */
  void set(int block, boolean inState, long start, long now) {
    if (inState && !contains(block)) {
      beforeChange(start);
      since.put(block, start);
      peak = Math.max(peak, since.size());
    } else if (!inState) {
      end(block, now);
    }
  }

  void end(int block, long now) {
    Long start = since.get(block);
    if (start != null) {
      longest = Math.max(longest, now - start);
      discard(block, now);
    }
  }

  /** Ends a block's period without measuring it. */
  void discard(int block, long now) {
    if (contains(block)) {
      beforeChange(now);
      since.remove(block);
    }
  }

  boolean contains(int block) {
    return since.containsKey(block);
  }

  boolean isEmpty() {
    return since.isEmpty();
  }

  /** Returns the most blocks that were in the state at once. */
  int peak() {
    return peak;
  }

  /** Returns the longest period, including those that are open at {@code end}. */
  OptionalLong longest(long end) {
    long all = since.values().stream().mapToLong(start -> end - start).reduce(longest, Math::max);
    return all < 0 ? OptionalLong.empty() : OptionalLong.of(all);
  }

  Panel.Line line(String name, long end) {
    List<Panel.Point> all = new ArrayList<>(points);
    all.add(new Panel.Point((double) lastChange, since.size()));
    all.add(new Panel.Point((double) end, since.size()));
    return new Panel.Line(name, all);
  }

  /** Keeps the last count of each step of the chart. */
  private void beforeChange(long time) {
    if (time / resolutionNanos > lastChange / resolutionNanos) {
      points.add(new Panel.Point((double) lastChange, since.size()));
    }
    lastChange = Math.max(lastChange, time);
  }
}
