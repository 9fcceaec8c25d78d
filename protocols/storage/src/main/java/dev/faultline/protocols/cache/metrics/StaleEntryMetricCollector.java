package dev.faultline.protocols.cache.metrics;

import dev.faultline.diagnostic.Diagnostic;
import dev.faultline.diagnostic.DiagnosticType;
import dev.faultline.figures.Measurements;
import dev.faultline.figures.Metric;
import dev.faultline.figures.MetricCollector;
import dev.faultline.figures.MetricUnit;
import dev.faultline.figures.MetricValue;
import dev.faultline.protocols.cache.BackingStoreAdapter;
import dev.faultline.protocols.cache.CacheFact.CallFinished;
import dev.faultline.protocols.cache.CacheFact.DatabaseCalled;
import dev.faultline.protocols.cache.CacheFact.DatabaseReturned;
import dev.faultline.protocols.cache.CacheFact.EntryInvalidated;
import dev.faultline.protocols.cache.CacheFact.EntryServed;
import dev.faultline.protocols.cache.CacheFact.EntryStored;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import dev.faultline.work.Period;
import java.util.List;

/** Counts the overwritten values that cache nodes store and serve. */
public final class StaleEntryMetricCollector implements MetricCollector {
  private static final Metric SETS = new Metric("staleSets", "stale sets", MetricUnit.COUNT);
  private static final Metric HITS = new Metric("staleHits", "stale hits", MetricUnit.COUNT);
  private static final Metric LONGEST =
      new Metric("longestStaleHit", "longest time served stale", MetricUnit.NANOSECONDS);

  public static final DiagnosticType STALE_HITS =
      new DiagnosticType(
          "cache/stale-hits",
          Diagnostic.Kind.WEAK_EVIDENCE,
          "The cache served overwritten values, which the checks of the store do not see.");

  private final BackingStoreAdapter store;
  private final OverwriteTracker order;
  private final Period period;
  private final Count sets = new Count();
  private final Count hits = new Count();
  private boolean sawWrite;

  private static final class Count {
    long stale;
    long uncertain;
    long longestNanos;

    void add(OverwriteTracker.Staleness staleness, long time) {
      if (staleness.since().isPresent()) {
        stale++;
        longestNanos = Math.max(longestNanos, time - staleness.since().getAsLong());
      } else if (staleness.isUncertain()) {
        uncertain++;
      }
    }

    MetricValue value(Metric figure, long amount) {
      return uncertain == 0
          ? figure.exactly(amount)
          : figure.atLeast(
              amount,
              "clients cannot tell the order of concurrent writes for " + uncertain + " more");
    }
  }

  public StaleEntryMetricCollector(BackingStoreAdapter store, Period period) {
    this.store = store;
    this.order = new OverwriteTracker(store);
    this.period = period;
  }

  @Override
  public List<Metric> metrics() {
    return List.of(SETS, HITS, LONGEST);
  }

  @Override
  public void on(Fact fact, NodeId node, long time) {
    switch (fact) {
      case DatabaseCalled call -> {
        sawWrite |= time < period.until() && store.keyWritten(call.operation()).isPresent();
        order.called(call, time);
      }
      case DatabaseReturned call -> order.returned(call, time);
      case CallFinished call -> order.finished(call.id(), time);
      case EntryInvalidated invalidated -> order.invalidated(invalidated.write());
      // A warm entry is as old as its node, even if it is created at its first use.
      case EntryStored warm when warm.value().source().isEmpty() -> {}
      case EntryStored set when period.contains(time) -> sets.add(order.ofSet(set), time);
      case EntryServed hit when period.contains(time) -> hits.add(order.ofHit(hit), time);
      default -> {}
    }
  }

  @Override
  public Measurements measure(long end) {
    return new Measurements(
            List.of(
                sets.value(SETS, sets.stale),
                hits.value(HITS, hits.stale),
                hits.value(LONGEST, hits.longestNanos)),
            List.of())
        .withDiagnostics(
            hits.stale == 0
                ? List.of()
                : List.of(
                    STALE_HITS.of(
                        "the cache served overwritten values; the store's guarantees hold only for the operations that reach it")))
        .withInapplicable(inapplicable());
  }

  private List<Metric> inapplicable() {
    if (!sawWrite) {
      return metrics();
    }
    return hits.stale == 0 ? List.of(LONGEST) : List.of();
  }
}
