package dev.faultline.protocols.exclusion;

import dev.faultline.check.FactAssertion;
import dev.faultline.check.FactCoverageGoal;
import dev.faultline.check.NamedInvariant;
import dev.faultline.check.Sighting;
import dev.faultline.check.Sometimes;
import dev.faultline.check.Verdicts;
import dev.faultline.check.ViolationMessage;
import dev.faultline.protocols.exclusion.ExclusionFact.Locked;
import dev.faultline.protocols.exclusion.ExclusionFact.ValueRead;
import dev.faultline.protocols.exclusion.ExclusionFact.ValueStored;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Checks that no other client writes between a holder's read and its write. Only the resource is
 * checked: two clients may believe that they hold a lock, as long as only one can write. Each
 * holder increments what it read, so the stored values must increase.
 */
public final class MutualExclusion extends NamedInvariant {
  /** The last write under each lock; never iterated. */
  private final Map<String, Sighting> lastStored = new HashMap<>();

  /** The read on which each client's next write is based; never iterated. */
  private final Map<NodeId, Sighting> reads = new HashMap<>();

  public MutualExclusion(String system) {
    super(
        system + "/mutual-exclusion",
        "A lock must keep others from changing the resource between a holder's read and its write. Otherwise one write overwrites the other.",
        List.of(ValueRead.class, ValueStored.class));
  }

  /** Returns the required coverage goal that a resource stores a write. */
  public static Sometimes written(String system) {
    return new FactCoverageGoal<>(system + "/written", true, ValueStored.class, any -> true);
  }

  @Override
  public Optional<FactAssertion> claim(Fact fact, NodeId node) {
    return switch (fact) {
      case Locked locked -> by(locked.lock(), locked.tenure());
      case ValueRead read -> by(read.lock(), read.tenure());
      case ValueStored stored -> by(stored.lock(), stored.tenure());
      default -> Optional.empty();
    };
  }

  private static Optional<FactAssertion> by(String lock, Tenure tenure) {
    return Optional.of(
        new FactAssertion(lock, "tenure " + tenure.number() + " of " + tenure.session().client()));
  }

  @Override
  public void on(Fact fact, NodeId node, Verdicts verdicts) {
    if (fact instanceof ValueRead read) {
      reads.merge(
          read.tenure().session().client(),
          verdicts.sighting(),
          (one, other) -> readBy(one, read.tenure()) ? one : other);
    } else if (fact instanceof ValueStored stored) {
      Sighting before = lastStored.put(stored.lock(), verdicts.sighting());
      if (before != null && ((ValueStored) before.fact()).value() >= stored.value()) {
        reportLostUpdate(stored, before, verdicts);
      }
    }
  }

  private void reportLostUpdate(ValueStored stored, Sighting before, Verdicts verdicts) {
    NodeId client = stored.tenure().session().client();
    ValueStored lost = (ValueStored) before.fact();
    Sighting read = reads.get(client);
    verdicts.violated(
        read != null && readBy(read, stored.tenure())
            ? inOrder(read, before, verdicts.sighting())
            : List.of(before, verdicts.sighting()),
        ViolationMessage.of(
            "%s wrote %s = %d, overwriting the value %d that %s had written since its read (lost update)",
            client, stored.lock(), stored.value(), lost.value(), lost.tenure().session().client()));
  }

  private static boolean readBy(Sighting read, Tenure tenure) {
    return ((ValueRead) read.fact()).tenure().equals(tenure);
  }
}
