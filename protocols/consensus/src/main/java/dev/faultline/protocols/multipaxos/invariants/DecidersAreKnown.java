package dev.faultline.protocols.multipaxos.invariants;

import dev.faultline.check.Claim;
import dev.faultline.check.Invariant;
import dev.faultline.check.Verdicts;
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
import java.util.Optional;

/**
 * Checks that a leader proposes at most a window beyond the last slot that it knows to be chosen,
 * so that it knows the voters (Paxos Made Simple, section 3). A violation lets removed servers
 * choose a value, but only during a reconfiguration, so this check detects the root cause.
 */
public final class DecidersAreKnown implements Invariant {
  private final int window;

  /** The last slot that each server has executed. */
  private final Map<NodeId, Long> executed = new HashMap<>();

  /**
   * @param window the delay in slots before a chosen configuration takes effect
   */
  public DecidersAreKnown(int window) {
    this.window = window;
  }

  @Override
  public String name() {
    return "multi-paxos/deciders-known";
  }

  @Override
  public String reason() {
    return "Membership can change while the system runs. A leader that proposes too far ahead may"
        + " count servers that are no longer voters.";
  }

  @Override
  public Optional<Claim> claim(Fact fact, NodeId node) {
    return MultiPaxosClaimExtractor.slotsKnown(fact, node);
  }

  @Override
  public boolean seesCause() {
    return true;
  }

  @Override
  public List<Class<? extends Fact>> observes() {
    return List.of(Recovered.class, InstalledSnapshot.class, Executed.class, Proposed.class);
  }

  @Override
  public void on(Fact fact, NodeId node, Verdicts verdicts) {
    switch ((MultiPaxosFact) fact) {
      case Recovered recovered -> executed.put(node, recovered.snapshot());
      case InstalledSnapshot installed -> executed.put(node, installed.slot());
      case Executed now -> executed.put(node, now.slot());
      case Proposed proposed -> check(proposed, node, verdicts);
      default -> {}
    }
  }

  private void check(Proposed proposed, NodeId node, Verdicts verdicts) {
    long known = executed.getOrDefault(node, 0L);
    if (proposed.slot() > known + window) {
      verdicts.violated(
          List.of(verdicts.sighting()),
          "%s proposed for slot %d, and knows who decides up to slot %d",
          node,
          proposed.slot(),
          known + window);
    }
  }
}
