package dev.faultline.protocols.multipaxos.invariants;

import dev.faultline.check.Claim;
import dev.faultline.check.Invariant;
import dev.faultline.check.Verdicts;
import dev.faultline.protocols.multipaxos.MultiPaxosFact;
import dev.faultline.protocols.multipaxos.MultiPaxosFact.Executed;
import dev.faultline.protocols.multipaxos.MultiPaxosFact.InstalledSnapshot;
import dev.faultline.protocols.multipaxos.MultiPaxosFact.Recovered;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Checks that each incarnation of a server executes every slot once and in order, skipping only
 * slots that a snapshot covers (Paxos Made Simple, section 3).
 */
public final class ExecutionInOrder implements Invariant {
  private final Map<NodeId, Long> executed = new HashMap<>();

  @Override
  public String name() {
    return "multi-paxos/execution-in-order";
  }

  @Override
  public String reason() {
    return "Commands depend on earlier ones. A server that skips or repeats one can end up with"
        + " different data from the rest.";
  }

  @Override
  public Optional<Claim> claim(Fact fact, NodeId node) {
    return MultiPaxosClaimExtractor.slotsExecuted(fact, node);
  }

  @Override
  public List<Class<? extends Fact>> observes() {
    return List.of(Executed.class, InstalledSnapshot.class, Recovered.class);
  }

  @Override
  public void on(Fact fact, NodeId node, Verdicts verdicts) {
    switch ((MultiPaxosFact) fact) {
      case Recovered recovered -> executed.put(node, recovered.snapshot());
      case InstalledSnapshot installed -> executed.put(node, installed.slot());
      case Executed now -> check(now.slot(), node, verdicts);
      default -> {}
    }
  }

  private void check(long slot, NodeId node, Verdicts verdicts) {
    long last = executed.getOrDefault(node, 0L);
    executed.put(node, slot);
    if (slot != last + 1) {
      verdicts.violated(
          List.of(verdicts.sighting()), "%s executed slot %d after slot %d", node, slot, last);
    }
  }
}
