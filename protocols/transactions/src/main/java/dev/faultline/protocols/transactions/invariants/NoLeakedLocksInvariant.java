package dev.faultline.protocols.transactions.invariants;

import dev.faultline.check.FactAssertion;
import dev.faultline.check.NamedInvariant;
import dev.faultline.check.Sighting;
import dev.faultline.check.Verdicts;
import dev.faultline.check.ViolationMessage;
import dev.faultline.protocols.transactions.commitment.CommitmentFact.LockLevel;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** In a quiescent system, no key is locked. */
final class NoLeakedLocksInvariant extends NamedInvariant {

  private final SortedMap<NodeId, Sighting> locked = new TreeMap<>();

  NoLeakedLocksInvariant(String protocol) {
    super(
        protocol + "/nothing-locked",
        "A lock blocks all other transactions. One that is never released blocks them forever.",
        List.of(LockLevel.class));
  }

  @Override
  public Optional<FactAssertion> claim(Fact fact, NodeId node) {
    return AtomicCommitFactSummarizer.locks(fact, node);
  }

  @Override
  public void on(Fact fact, NodeId node, Verdicts verdicts) {
    if (((LockLevel) fact).value() > 0) {
      locked.put(node, verdicts.sighting());
    } else {
      locked.remove(node);
    }
  }

  @Override
  public boolean judgesRest() {
    return true;
  }

  @Override
  public void atRest(Verdicts verdicts) {
    locked.entrySet().stream()
        .findFirst()
        .ifPresent(left ->
            verdicts.violated(
                List.of(left.getValue()),
                ViolationMessage.of(
                    "%s still %s at quiescence, when no transaction should be open",
                    left.getKey(), left.getValue().fact().describe())));
  }
}
