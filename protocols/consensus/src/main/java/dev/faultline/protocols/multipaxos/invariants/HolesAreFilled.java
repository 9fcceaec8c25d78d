package dev.faultline.protocols.multipaxos.invariants;

import dev.faultline.check.Claim;
import dev.faultline.check.Invariant;
import dev.faultline.check.Verdicts;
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
import java.util.Optional;

/**
 * Checks that a leader proposes for every slot from the first one that it does not know to be
 * chosen, since no slot after a gap can be executed (Paxos Made Simple, section 3).
 */
public final class HolesAreFilled implements Invariant {
  /** For each past or present leader, the slot up to which it proposed or executed all slots. */
  private final Map<NodeId, Long> filled = new HashMap<>();

  @Override
  public String name() {
    return "multi-paxos/holes-are-filled";
  }

  @Override
  public String reason() {
    return "Servers execute slots in order. An empty slot blocks all later ones, and the clients"
        + " that wait for them.";
  }

  @Override
  public Optional<Claim> claim(Fact fact, NodeId node) {
    return MultiPaxosClaimExtractor.slotsOfBallot(fact);
  }

  @Override
  public List<Class<? extends Fact>> observes() {
    return List.of(
        BecameLeader.class,
        Proposed.class,
        Executed.class,
        InstalledSnapshot.class,
        Recovered.class);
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
          "%s proposed for slot %d and left slot %d empty",
          node,
          slot,
          last + 1);
    }
  }
}
