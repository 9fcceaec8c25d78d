package dev.faultline.protocols.multipaxos.invariants;

import dev.faultline.check.Verdicts;
import dev.faultline.check.ViolationMessage;
import dev.faultline.protocols.consensus.common.ConsensusInvariant;
import dev.faultline.protocols.multipaxos.MultiPaxosFact;
import dev.faultline.protocols.multipaxos.MultiPaxosFact.BecameLeader;
import dev.faultline.protocols.multipaxos.MultiPaxosFact.Executed;
import dev.faultline.protocols.multipaxos.MultiPaxosFact.InstalledSnapshot;
import dev.faultline.protocols.multipaxos.MultiPaxosFact.Proposed;
import dev.faultline.protocols.multipaxos.MultiPaxosFact.Recovered;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Checks that a leader proposes for every slot from the first one that it does not know to be
 * chosen, since no slot after a gap can be executed (Paxos Made Simple, section 3).
 */
public final class NoLogGapsInvariant extends ConsensusInvariant {
  /**
   * For each current or former leader, the last slot that it proposed or executed without a gap.
   */
  private final Map<NodeId, Long> filled = new HashMap<>();

  public NoLogGapsInvariant() {
    super(
        "multi-paxos/holes-are-filled",
        "Servers execute slots in order. An empty slot blocks all later ones, and the clients"
            + " that wait for them.",
        MultiPaxosFactSummarizer::slotsOfBallot,
        List.of(
            BecameLeader.class,
            Proposed.class,
            Executed.class,
            InstalledSnapshot.class,
            Recovered.class));
  }

  @Override
  public void on(Fact fact, NodeId node, Verdicts verdicts) {
    switch ((MultiPaxosFact) fact) {
      case BecameLeader leader -> filled.put(node, leader.firstSlot() - 1);
      case Recovered recovered -> filled.remove(node);
      case Executed executed ->
          filled.computeIfPresent(node, (server, last) -> Math.max(last, executed.slot()));
      case InstalledSnapshot installed ->
          filled.computeIfPresent(node, (server, last) -> Math.max(last, installed.slot()));
      case Proposed proposed -> check(proposed.slot(), node, verdicts);
      default -> {}
    }
  }

  private void check(long slot, NodeId node, Verdicts verdicts) {
    Long last = filled.put(node, slot);
    if (last != null && slot > last + 1) {
      verdicts.violated(
          List.of(verdicts.sighting()),
          ViolationMessage.of(
              "%s proposed for slot %d and left slot %d empty, although a leader must fill every gap in its log",
              node, slot, last + 1));
    }
  }
}
