package com.example.vr;

import dev.faultline.check.Invariant;
import dev.faultline.check.Sighting;
import dev.faultline.check.Verdicts;
import dev.faultline.protocols.kit.RequestId;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** All replicas execute the same request at each op-number. */
final class Agreement implements Invariant {
  record Executed(int op, RequestId id) implements Fact {}

  private final Map<Integer, Sighting> first = new TreeMap<>();

  @Override
  public String name() {
    return "vr/agreement";
  }

  @Override
  public List<Class<? extends Fact>> observes() {
    return List.of(Executed.class);
  }

  @Override
  public void on(Fact fact, NodeId node, Verdicts verdicts) {
    int op = ((Executed) fact).op();
    Sighting earlier = first.putIfAbsent(op, verdicts.sighting());
    if (earlier != null && !earlier.fact().equals(fact)) {
      verdicts.violated(
          List.of(earlier, verdicts.sighting()),
          "%s and %s executed different requests as operation %d",
          earlier.node(),
          node,
          op);
    }
  }
}
