package dev.faultline.consistency;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;

/** Computes the {@link Staleness} of a history. */
final class ReadStalenessCalculator {
  private final ReadWriteHistory history;

  /** By the index of the event; empty if one of its reads cannot be measured. */
  private final Map<Integer, Optional<ReadStaleness>> lags = new LinkedHashMap<>();

  ReadStalenessCalculator(ReadWriteHistory history) {
    this.history = history;
  }

  Staleness measure() {
    for (KeyHistory key : history.keys) {
      KeyStaleness staleness = new KeyStaleness(key);
      key.reads.forEach(read -> add(read.event(), () -> staleness.lagOf(read)));
    }
    history.counters.forEach(this::addCounter);
    List<ReadStaleness> measured = lags.values().stream().flatMap(Optional::stream).toList();
    List<ReadStaleness> stale = measured.stream().filter(ReadStaleness::isStale).toList();
    return new Staleness(
        measured.size(),
        stale.size(),
        lags.size() - measured.size(),
        quantiles(stale, ReadStaleness::ageNanos),
        quantiles(stale, ReadStaleness::versions));
  }

  private void add(HistoryEvent read, Supplier<Optional<ReadStaleness>> lag) {
    if (read.isOk() && !history.writes(read)) {
      lags.merge(
          read.index(), lag.get(), (one, other) -> one.flatMap(first -> other.map(first::plus)));
    }
  }

  private void addCounter(CounterHistory counter) {
    CounterStaleness staleness = new CounterStaleness(counter);
    counter.reads.forEach(read -> add(read.event(), () -> staleness.lagOf(read)));
  }

  private static Staleness.Quantiles quantiles(
      List<ReadStaleness> lags, ToLongFunction<ReadStaleness> measure) {
    long[] sorted = lags.stream().mapToLong(measure).sorted().toArray();
    return new Staleness.Quantiles(
        percentile(sorted, 50), percentile(sorted, 99), percentile(sorted, 100));
  }

  private static long percentile(long[] sorted, long percent) {
    return sorted.length == 0 ? 0 : sorted[(int) Math.ceilDiv(percent * sorted.length, 100) - 1];
  }
}
