package com.example.chain;

import dev.faultline.check.Invariant;
import dev.faultline.check.Sighting;
import dev.faultline.check.Verdicts;
import dev.faultline.protocols.kit.RequestId;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** All servers commit the same request under each sequence number. */
final class OneHistory implements Invariant {
  record Committed(long sequence, RequestId id) implements Fact {}

  private final Map<Long, Sighting> history = new TreeMap<>();

  @Override
  public String name() {
    return "chain/one-history";
  }

  @Override
  public List<Class<? extends Fact>> observes() {
    return List.of(Committed.class);
  }

  @Override
  public void on(Fact fact, NodeId node, Verdicts verdicts) {
    long sequence = ((Committed) fact).sequence();
    Sighting first = history.putIfAbsent(sequence, verdicts.sighting());
    if (first != null && !first.fact().equals(fact)) {
      verdicts.violated(
          List.of(first, verdicts.sighting()),
          "two requests were committed as update %d",
          sequence);
    }
  }
}
