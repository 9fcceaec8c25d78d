package dev.faultline.metrics;

import dev.faultline.history.LedgerEntry;
import dev.faultline.history.OperationSummary;
import dev.faultline.history.RunMeasurements;
import dev.faultline.service.CustomOperation;
import dev.faultline.values.PerClassCache;
import java.util.SortedMap;
import java.util.TreeMap;

/** Counts the operations of each kind, such as get or put, and how many of them succeeded. */
final class OperationKindCounter {
  private final SortedMap<String, Count> byName = new TreeMap<>();
  private final PerClassCache<Count> byClass = new PerClassCache<>(type -> count(type.getName()));

  private static final class Count {
    private long due;
    private long succeeded;
  }

  void add(LedgerEntry entry) {
    if (entry.counted()) {
      Record operation = entry.operation().operation();
      Count count =
          operation instanceof CustomOperation custom
              ? count(custom.name())
              : byClass.get(operation.getClass());
      count.due++;
      count.succeeded += entry.succeeded() ? 1 : 0;
    }
  }

  private Count count(String key) {
    return byName.computeIfAbsent(key, first -> new Count());
  }

  /**
   * Returns the scheduled and successful operations by the name of their Java class, or by their
   * own name if they are custom.
   */
  SortedMap<String, OperationSummary.Served> counts() {
    SortedMap<String, OperationSummary.Served> counts = new TreeMap<>();
    byName.forEach(
        (name, count) -> counts.put(name, new OperationSummary.Served(count.due, count.succeeded)));
    return counts;
  }

  /** Re-keys counts from Java class names to the service's names for the operation kinds. */
  static SortedMap<String, OperationSummary.Served> named(
      SortedMap<String, OperationSummary.Served> counts, RunMeasurements readings) {
    SortedMap<String, OperationSummary.Served> named = new TreeMap<>();
    counts.forEach((type, served) -> named.put(readings.kinds().getOrDefault(type, type), served));
    return named;
  }
}
