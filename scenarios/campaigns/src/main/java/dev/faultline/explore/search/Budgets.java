package dev.faultline.explore.search;

import dev.faultline.explore.model.NotExplorableException;
import dev.faultline.schedule.ScheduledClock;
import java.util.SortedMap;
import java.util.TreeMap;

/** The bounded kinds of steps. What a path has used of each is a bit field of one integer. */
final class Budgets {
  /** How often a kind of step may happen on a path. */
  record Budget(int limit, int shift, int mask) {
    static final Budget UNLIMITED = new Budget(1, 0, 0);

    boolean allows(int used) {
      return (used >>> shift & mask) < limit;
    }

    int spend(int used) {
      return mask == 0 ? used : used + (1 << shift);
    }
  }

  final Budget crashes;
  final Budget duplicates;
  final Budget losses;
  final Budget pauses;
  private final Budget timeouts;
  private final SortedMap<String, Budget> timers = new TreeMap<>();
  private int bits;

  Budgets(SearchBounds bounds) {
    this.crashes = allocate(bounds.crashes());
    this.duplicates = allocate(bounds.duplicates());
    this.losses = allocate(bounds.losses());
    this.pauses = allocate(bounds.pauses());
    this.timeouts = allocate(bounds.timeouts());
    bounds.timers().forEach((name, limit) -> timers.put(name, allocate(limit)));
  }

  private Budget allocate(int limit) {
    int width = Integer.SIZE - Integer.numberOfLeadingZeros(limit);
    Budget budget = new Budget(limit, bits, (1 << width) - 1);
    bits += width;
    if (bits > Integer.SIZE) {
      throw new NotExplorableException(
          "explore has too many bounds, or too large ones, to count them in 32 bits");
    }
    return budget;
  }

  Budget of(ScheduledClock.ScheduledTimer timer) {
    return timers.getOrDefault(timer.name(), timer.isImmediate() ? Budget.UNLIMITED : timeouts);
  }
}
