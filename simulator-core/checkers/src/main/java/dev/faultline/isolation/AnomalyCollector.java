package dev.faultline.isolation;

import dev.faultline.check.ConsistencyModel;
import dev.faultline.check.Finding;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.LongFunction;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Counts the anomalies of a history, and keeps the smallest example of each kind. */
final class AnomalyCollector {
  private final IndexedHistory history;
  private final boolean exhaustive;
  private final SortedMap<Kind, Tally> found =
      new TreeMap<>(Comparator.comparing(Kind::precedence).thenComparing(Kind::type));

  /** A type of anomaly, with the order of transactions that its cycle needs. */
  record Kind(AnomalyType type, TransactionOrderConstraint precedence) {
    String key() {
      return type.key + precedence.suffix;
    }

    boolean isForbiddenBy(ConsistencyModel level) {
      return type.isForbiddenBy(level)
          && TransactionOrderConstraint.of(level).compareTo(precedence) >= 0;
    }
  }

  private record Tally(long count, int size, LongFunction<Finding> example) {
    Tally plus(Tally other) {
      Tally smaller = other.size < size ? other : this;
      return new Tally(count + other.count, smaller.size, smaller.example);
    }
  }

  AnomalyCollector(IndexedHistory history, boolean exhaustive) {
    this.history = history;
    this.exhaustive = exhaustive;
  }

  /** Adds an anomaly that is no cycle; the summary calls the transactions T1, T2 and so on. */
  void add(AnomalyType type, Supplier<String> summary, int... transactions) {
    LongFunction<Finding> example =
        count ->
            new Finding(
                type.key,
                type.title,
                summary.get(),
                count,
                MicroOperationFormatter.witnesses(
                    history, Arrays.stream(transactions).distinct().toArray()),
                List.of());
    found.merge(
        new Kind(type, TransactionOrderConstraint.NONE),
        new Tally(1, transactions.length, example),
        Tally::plus);
  }

  void add(Kind kind, DependencyCycle cycle) {
    LongFunction<Finding> example =
        count -> new CycleExplainer(history).explain(kind, cycle, count);
    found.merge(kind, new Tally(1, cycle.edges().size(), example), Tally::plus);
  }

  /** Adds those of the cycles that rule out a level that nothing else rules out. */
  void addUnlessRedundant(List<DependencyCycle> cycles) {
    SortedMap<Kind, DependencyCycle> byKind = new TreeMap<>(found.comparator());
    cycles.forEach(cycle -> byKind.putIfAbsent(cycle.kind(), cycle));
    byKind.forEach((kind, cycle) -> {
      if (Stream.of(ConsistencyModel.values())
          .anyMatch(level -> kind.isForbiddenBy(level) && !violate(level))) {
        add(kind, cycle);
      }
    });
  }

  boolean violate(ConsistencyModel level) {
    return found.keySet().stream().anyMatch(kind -> violates(kind, level));
  }

  boolean violates(Kind kind, ConsistencyModel level) {
    return kind.isForbiddenBy(level)
        || (exhaustive && kind.type().isIllFormed() && level.isIsolationLevel());
  }

  List<Finding> findings(Predicate<Kind> kinds) {
    return found.entrySet().stream()
        .filter(entry -> kinds.test(entry.getKey()))
        .map(Map.Entry::getValue)
        .map(tally -> tally.example.apply(tally.count))
        .toList();
  }
}
