package dev.faultline.protocols.exclusion;

import dev.faultline.check.CauseInvariant;
import dev.faultline.check.Sighting;
import dev.faultline.check.Verdicts;
import dev.faultline.protocols.exclusion.ExclusionFact.ValueRead;
import dev.faultline.protocols.exclusion.ExclusionFact.ValueStored;
import dev.faultline.protocols.exclusion.ResourceMessage.ReadValue;
import dev.faultline.trace.Emitted;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** A resource that fences serves no holder after one with a greater token, also after a restart. */
public final class TokensGrow extends CauseInvariant {
  // Never iterated.
  private final Map<Tenure, Long> tokens = new RecentTenures<>();
  private final Map<String, Served> greatest = new HashMap<>();

  private record Served(long token, Sighting sighting) {}

  /** Under the name of a system. */
  public TokensGrow(String system) {
    super(
        system + "/tokens-grow",
        "A holder may have lost its lock without knowing. Only the resource can stop it, by refusing its token.",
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
          "%s served token %d for %s after token %d",
          resource,
          token,
          lock,
          before.token());
    }
  }
}
