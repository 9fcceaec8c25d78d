package dev.faultline.protocols.multipaxos.invariants;

import dev.faultline.check.Verdicts;
import dev.faultline.check.ViolationMessage;
import dev.faultline.protocols.consensus.common.ConsensusInvariant;
import dev.faultline.protocols.multipaxos.MultiPaxosFact;
import dev.faultline.protocols.multipaxos.MultiPaxosFact.Executed;
import dev.faultline.protocols.multipaxos.MultiPaxosFact.InstalledSnapshot;
import dev.faultline.protocols.multipaxos.MultiPaxosFact.Recovered;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Checks that each incarnation of a server executes every slot once and in order, skipping only
 * slots that a snapshot covers (Paxos Made Simple, section 3).
 */
public final class ExecutionInOrder extends ConsensusInvariant {
  private final Map<NodeId, Long> lastExecuted = new HashMap<>();

  public ExecutionInOrder() {
    super(
        "multi-paxos/execution-in-order",
        "Commands depend on earlier ones. A server that skips or repeats one can end up with"
            + " different data from the rest.",
        MultiPaxosFactSummarizer::slotsExecuted,
        List.of(Executed.class, InstalledSnapshot.class, Recovered.class));
  }

  @Override
  public void on(Fact fact, NodeId node, Verdicts verdicts) {
    switch ((MultiPaxosFact) fact) {
      case Recovered recovered -> lastExecuted.put(node, recovered.snapshot());
      case InstalledSnapshot installed -> lastExecuted.put(node, installed.slot());
      case Executed now -> check(now.slot(), node, verdicts);
      default -> {}
    }
  }

  private void check(long slot, NodeId node, Verdicts verdicts) {
    long last = lastExecuted.getOrDefault(node, 0L);
    lastExecuted.put(node, slot);
    if (slot != last + 1) {
      verdicts.violated(
          List.of(verdicts.sighting()),
          ViolationMessage.of(
              "%s executed slot %d after slot %d, but slots must be executed in order and without gaps",
              node, slot, last));
    }
  }
}
