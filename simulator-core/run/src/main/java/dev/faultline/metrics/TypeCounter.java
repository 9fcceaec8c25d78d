package dev.faultline.metrics;

import dev.faultline.check.Validation;
import dev.faultline.figures.Measurements;
import dev.faultline.figures.Metric;
import dev.faultline.figures.MetricCollector;
import dev.faultline.history.TypeCounts;
import dev.faultline.metrics.CountThreshold.Counted;
import dev.faultline.network.NamedMessage;
import dev.faultline.trace.Fact;
import dev.faultline.trace.ScenarioDefinedFact;
import dev.faultline.values.NodeId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * TypeCounts the facts and messages that {@link CountThreshold}s limit. It is a collector without
 * metrics, because collectors also receive silent facts and crashes.
 */
public final class TypeCounter implements MetricCollector {
  private final long durationNanos;

  // These have a key for each type that a gate names. Their order has no effect.
  private final Map<String, Long> facts = new HashMap<>();
  private final Map<String, Long> messages = new HashMap<>();

  private TypeCounter(List<CountThreshold> gates, long durationNanos) {
    this.durationNanos = durationNanos;
    for (CountThreshold gate : gates) {
      (gate.counted() == Counted.FACTS ? facts : messages).put(gate.type(), 0L);
    }
  }

  /** Returns a counter for a fault phase of this length; empty if no check needs one. */
  public static Optional<TypeCounter> neededBy(List<Validation> checks, long durationNanos) {
    List<CountThreshold> gates =
        checks.stream()
            .filter(CountThreshold.class::isInstance)
            .map(CountThreshold.class::cast)
            .toList();
    return gates.isEmpty() ? Optional.empty() : Optional.of(new TypeCounter(gates, durationNanos));
  }

  @Override
  public List<Metric> metrics() {
    return List.of();
  }

  @Override
  public List<Class<? extends Fact>> observes() {
    return facts.isEmpty() ? List.of() : List.of(Fact.class);
  }

  @Override
  public void on(Fact fact, NodeId node, long time) {
    String type =
        fact instanceof ScenarioDefinedFact named ? named.name() : fact.getClass().getSimpleName();
    count(facts, type, time);
  }

  public boolean countsMessages() {
    return !messages.isEmpty();
  }

  public void onSent(Object message, long time) {
    count(messages, NamedMessage.typeNameOf(message), time);
  }

  private void count(Map<String, Long> counts, String type, long time) {
    if (time < durationNanos) {
      counts.computeIfPresent(type, (name, count) -> count + 1);
    }
  }

  @Override
  public Measurements measure(long end) {
    return Measurements.NONE;
  }

  public TypeCounts counts() {
    return new TypeCounts(facts, messages);
  }
}
