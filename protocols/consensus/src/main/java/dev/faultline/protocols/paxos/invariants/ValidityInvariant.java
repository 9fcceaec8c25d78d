package dev.faultline.protocols.paxos.invariants;

import dev.faultline.check.Verdicts;
import dev.faultline.check.ViolationMessage;
import dev.faultline.protocols.consensus.common.ConsensusInvariant;
import dev.faultline.protocols.paxos.PaxosFact;
import dev.faultline.protocols.paxos.PaxosFact.Issued;
import dev.faultline.protocols.paxos.PaxosFact.Learned;
import dev.faultline.protocols.paxos.PaxosFact.Proposed;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Checks that only values from clients are proposed and learned (section 2.1). */
final class ValidityInvariant extends ConsensusInvariant {
  private final Set<Proposed> proposed = new HashSet<>();

  ValidityInvariant(String protocol) {
    super(
        protocol + "/validity",
        "A value that no client proposed is invented, and clients would mistake it for a real"
            + " one.",
        PaxosFactSummarizer::requestedValueOfKey,
        List.of(Proposed.class, Issued.class, Learned.class));
  }

  @Override
  public void on(Fact fact, NodeId node, Verdicts verdicts) {
    switch ((PaxosFact) fact) {
      case Proposed asked -> proposed.add(asked);
      case Issued issued -> check(issued.key(), issued.proposal().value(), node, verdicts);
      case Learned learned -> check(learned.key(), learned.proposal().value(), node, verdicts);
      default -> {}
    }
  }

  private void check(String key, String value, NodeId node, Verdicts verdicts) {
    if (!proposed.contains(new Proposed(key, value))) {
      verdicts.violated(
          List.of(verdicts.sighting()),
          ViolationMessage.of(
              "%s used the value %s for %s, which no client had proposed", node, value, key));
    }
  }
}
