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
 * A leader proposes for slots of which it knows who decides on them: no more than a window ahead of
 * those that it knows to be chosen (Simple, section 3). Without this rule servers that are members
 * no more can choose a value, but only while the members change: this check sees the mistake
 * itself.
 */
public final class DecidersAreKnown implements Invariant {
  private final int window;

  /** Up to here each server has executed what was chosen. */
  private final Map<NodeId, Long> executed = new HashMap<>();

  /**
   * @param window how many slots later a configuration governs than it was chosen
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
    return "Who decides can change while the system runs. A leader that runs too far ahead may ask"
        + " servers that have no say any more.";
  }

  @Override
  public Optional<Claim> claim(Fact fact, NodeId node) {
    return MultiPaxosClaims.slotsKnown(fact, node);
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
      case Proposed proposed -> judge(proposed, node, verdicts);
      default -> {}
    }
  }

  private void judge(Proposed proposed, NodeId node, Verdicts verdicts) {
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
