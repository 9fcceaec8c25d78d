package dev.faultline.protocols.exclusion;

import dev.faultline.check.RootCauseInvariant;
import dev.faultline.check.Sighting;
import dev.faultline.check.Verdicts;
import dev.faultline.check.ViolationMessage;
import dev.faultline.protocols.exclusion.ExclusionFact.ValueRead;
import dev.faultline.protocols.exclusion.ExclusionFact.ValueStored;
import dev.faultline.protocols.exclusion.ResourceMessage.ReadValue;
import dev.faultline.trace.Emitted;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Checks that a resource never serves a lower fencing token after a higher, even after a crash. */
public final class MonotonicFencingTokenInvariant extends RootCauseInvariant {
  // The token of each acquisition, and the highest served for each lock; never iterated.
  private final Map<Tenure, Long> tokens = new RecentLockAcquisitions<>();
  private final Map<String, Served> greatest = new HashMap<>();

  private record Served(long token, Sighting sighting) {}

  public MonotonicFencingTokenInvariant(String system) {
    super(
        system + "/tokens-grow",
        "A holder may have lost its lock without knowing it. Only the resource can stop it, by rejecting its fencing token.",
        List.of(Emitted.class, ValueRead.class, ValueStored.class));
  }

  @Override
  public List<Class<?>> watches() {
    return List.of(ReadValue.class);
  }

  @Override
  public void on(Fact fact, NodeId node, Verdicts verdicts) {
    switch (fact) {
      case Emitted<?> sent when sent.content() instanceof ReadValue read ->
          tokens.put(read.tenure(), read.token());
      case ValueRead read -> served(read.lock(), read.tenure(), node, verdicts);
      case ValueStored stored -> served(stored.lock(), stored.tenure(), node, verdicts);
      default -> {}
    }
  }

  private void served(String lock, Tenure tenure, NodeId resource, Verdicts verdicts) {
    Long token = tokens.get(tenure);
    if (token == null) {
      return;
    }
    Served before = greatest.get(lock);
    if (before == null || token >= before.token()) {
      greatest.put(lock, new Served(token, verdicts.sighting()));
    } else {
      verdicts.violated(
          List.of(before.sighting(), verdicts.sighting()),
          ViolationMessage.of(
              "%s accepted the fencing token %d for %s after the higher token %d",
              resource, token, lock, before.token()));
    }
  }
}
