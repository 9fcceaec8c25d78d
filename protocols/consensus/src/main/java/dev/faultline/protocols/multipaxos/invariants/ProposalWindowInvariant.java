package dev.faultline.protocols.multipaxos.invariants;

import dev.faultline.check.Verdicts;
import dev.faultline.check.ViolationMessage;
import dev.faultline.protocols.consensus.common.ConsensusInvariant;
import dev.faultline.protocols.multipaxos.MultiPaxosFact;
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
 * Checks that a leader proposes at most {@code window} slots beyond its last chosen slot, so that
 * it knows the slot's voters (Paxos Made Simple, section 3). Without this check, such a bug would
 * show only during a reconfiguration, when removed servers choose a value.
 */
public final class ProposalWindowInvariant extends ConsensusInvariant.RootCause {
  private final int window;

  private final Map<NodeId, Long> lastExecuted = new HashMap<>();

  /**
   * @param window the delay in slots before a chosen configuration takes effect
   */
  public ProposalWindowInvariant(int window) {
    super(
        "multi-paxos/deciders-known",
        "Membership can change while the system runs. A leader that proposes too far ahead may"
            + " count servers that are no longer voters.",
        MultiPaxosFactSummarizer::slotsKnown,
        List.of(Recovered.class, InstalledSnapshot.class, Executed.class, Proposed.class));
    this.window = window;
  }

  @Override
  public void on(Fact fact, NodeId node, Verdicts verdicts) {
    switch ((MultiPaxosFact) fact) {
      case Recovered recovered -> lastExecuted.put(node, recovered.snapshot());
      case InstalledSnapshot installed -> lastExecuted.put(node, installed.slot());
      case Executed now -> lastExecuted.put(node, now.slot());
      case Proposed proposed -> check(proposed, node, verdicts);
      default -> {}
    }
  }

  private void check(Proposed proposed, NodeId node, Verdicts verdicts) {
    long known = lastExecuted.getOrDefault(node, 0L);
    if (proposed.slot() > known + window) {
      verdicts.violated(
          List.of(verdicts.sighting()),
          ViolationMessage.of(
              "%s proposed for slot %d, although it knows the membership only up to slot %d",
              node, proposed.slot(), known + window));
    }
  }
}
