package dev.faultline.scenario.budget;

import dev.faultline.fault.Effect;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.SequencedMap;

/**
 * The faults that have hold of the system at one time. Those that do the same are counted together:
 * thousands may overlap, but they name the same few servers.
 */
final class Overlap {
  private final Queue<Hold> byEnd = new PriorityQueue<>(Comparator.comparingLong(Hold::to));
  private final SequencedMap<Strike, Integer> counts = new LinkedHashMap<>();

  /** What a fault does, whenever it does it. */
  record Strike(Effect effect, boolean repeats) {}

  /** Time moves on to the beginning of a fault, which is not before that of the last. */
  void begin(Hold hold) {
    while (!byEnd.isEmpty() && byEnd.element().to() <= hold.from()) {
      counts.computeIfPresent(
          strike(byEnd.remove()), (strike, count) -> count == 1 ? null : count - 1);
    }
    byEnd.add(hold);
    counts.merge(strike(hold), 1, Integer::sum);
  }

  private static Strike strike(Hold hold) {
    return new Strike(hold.effect(), hold.repeats());
  }

  /** How many faults do the same now. */
  Map<Strike, Integer> counts() {
    return counts;
  }
}
