package dev.faultline.scenario.budget;

import dev.faultline.fault.Effect;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.SequencedMap;

/**
 * The faults that are active at one time. Equal effects share one counter, because thousands of
 * them may overlap.
 */
final class ActiveFaults {
  private final Queue<FaultWindow> byEnd =
      new PriorityQueue<>(Comparator.comparingLong(FaultWindow::to));
  private final SequencedMap<Injection, Integer> counts = new LinkedHashMap<>();

  /** A fault's effect without its timing. */
  record Injection(Effect effect, boolean repeats) {}

  /** Advances time to the start of a fault and adds it; faults must come in order of start time. */
  void begin(FaultWindow window) {
    while (!byEnd.isEmpty() && byEnd.element().to() <= window.from()) {
      counts.computeIfPresent(
          injection(byEnd.remove()), (injection, count) -> count == 1 ? null : count - 1);
    }
    byEnd.add(window);
    counts.merge(injection(window), 1, Integer::sum);
  }

  private static Injection injection(FaultWindow window) {
    return new Injection(window.effect(), window.repeats());
  }

  Map<Injection, Integer> counts() {
    return counts;
  }
}
