package dev.faultline.protocols.cache.metrics;

import dev.faultline.figures.Measurements;
import dev.faultline.figures.Metric;
import dev.faultline.figures.MetricCollector;
import dev.faultline.figures.MetricUnit;
import dev.faultline.figures.MetricValue;
import dev.faultline.protocols.cache.CacheFact.DatabaseCalled;
import dev.faultline.protocols.cache.CacheFact.EntryMissed;
import dev.faultline.protocols.cache.CacheFact.EntryStored;
import dev.faultline.protocols.cache.CacheFact.MissCause;
import dev.faultline.protocols.kit.RequestId;
import dev.faultline.trace.Crashed;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import dev.faultline.work.Period;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Measures the mean size of a stampede: the database reads of the misses between an entry's expiry,
 * or its first early recomputation, and its replacement.
 */
public final class CacheStampedeMetricCollector implements MetricCollector {
  private static final Metric PER_EXPIRY =
      new Metric("recomputationsPerExpiry", "recomputations per expiry", MetricUnit.RATIO);

  private final Period period;
  private final Map<NodeId, Map<String, Stampede>> ongoing = new HashMap<>();
  private final Map<RequestId, Stampede> misses = new HashMap<>();
  private final List<Stampede> ended = new ArrayList<>();
  private boolean sawExpiry;

  private static final class Stampede {
    long reads;
  }

  public CacheStampedeMetricCollector(Period period) {
    this.period = period;
  }

  @Override
  public List<Metric> metrics() {
    return List.of(PER_EXPIRY);
  }

  @Override
  public void on(Fact fact, NodeId node, long time) {
    if (fact instanceof EntryMissed miss) {
      // An entry may be evicted or invalidated during its stampede, which then goes on.
      Stampede stampede =
          miss.cause() == MissCause.ABSENT
              ? ongoingAt(node).get(miss.key())
              : ongoingAt(node).computeIfAbsent(miss.key(), key -> new Stampede());
      if (stampede != null) {
        sawExpiry |= period.contains(time);
        misses.put(miss.read(), stampede);
      }
    } else if (fact instanceof DatabaseCalled call) {
      Stampede stampede = misses.remove(call.id());
      if (stampede != null) {
        stampede.reads++;
      }
    } else if (fact instanceof EntryStored stored) {
      Stampede stampede = ongoingAt(node).remove(stored.key());
      if (stampede != null && period.contains(time)) {
        ended.add(stampede);
      }
    } else if (fact instanceof Crashed) {
      ongoing.remove(node);
    }
  }

  private Map<String, Stampede> ongoingAt(NodeId node) {
    return ongoing.computeIfAbsent(node, any -> new HashMap<>());
  }

  @Override
  public Measurements measure(long end) {
    long reads = ended.stream().mapToLong(stampede -> stampede.reads).sum();
    MetricValue value =
        ended.isEmpty()
            ? PER_EXPIRY.unmeasured("no expired entry was refilled")
            : PER_EXPIRY.exactly((double) reads / ended.size());
    return new Measurements(List.of(value), List.of())
        .withInapplicable(sawExpiry || !ended.isEmpty() ? List.of() : metrics());
  }
}
