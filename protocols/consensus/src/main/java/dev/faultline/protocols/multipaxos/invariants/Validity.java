package dev.faultline.protocols.multipaxos.invariants;

import dev.faultline.check.Verdicts;
import dev.faultline.check.ViolationMessage;
import dev.faultline.protocols.consensus.common.ConsensusInvariant;
import dev.faultline.protocols.multipaxos.MultiPaxosFact;
import dev.faultline.protocols.multipaxos.MultiPaxosFact.Accepted;
import dev.faultline.protocols.multipaxos.MultiPaxosFact.Proposed;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Checks that a value accepted for a slot under a ballot was proposed for that slot under that
 * ballot (Paxos Made Simple, section 2.1: "Only a value that has been proposed may be chosen").
 */
public final class Validity extends ConsensusInvariant {
  private final Set<Proposed> proposals = new HashSet<>();

  public Validity() {
    super(
        "multi-paxos/validity",
        "A command that no leader proposed is made up or damaged, and servers could execute it.",
        MultiPaxosFactSummarizer::valueOfSlot,
        List.of(Proposed.class, Accepted.class));
  }

  @Override
  public void on(Fact fact, NodeId node, Verdicts verdicts) {
    switch ((MultiPaxosFact) fact) {
      case Proposed proposed -> proposals.add(proposed);
      case Accepted accepted -> check(accepted, node, verdicts);
      default -> {}
    }
  }

  private void check(Accepted accepted, NodeId node, Verdicts verdicts) {
    if (!proposals.contains(new Proposed(accepted.slot(), accepted.ballot(), accepted.value()))) {
      verdicts.violated(
          List.of(verdicts.sighting()),
          ViolationMessage.of(
              "%s accepted a value for slot %d in ballot %s that was never proposed",
              node, accepted.slot(), accepted.ballot()));
    }
  }
}
