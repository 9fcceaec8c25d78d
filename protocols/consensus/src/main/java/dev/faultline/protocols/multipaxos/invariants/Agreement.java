package dev.faultline.protocols.multipaxos.invariants;

import dev.faultline.check.Sighting;
import dev.faultline.check.Verdicts;
import dev.faultline.check.ViolationMessage;
import dev.faultline.protocols.consensus.common.ConsensusInvariant;
import dev.faultline.protocols.multipaxos.MultiPaxosFact;
import dev.faultline.protocols.multipaxos.MultiPaxosFact.Chosen;
import dev.faultline.protocols.multipaxos.MultiPaxosFact.Executed;
import dev.faultline.protocols.replicated.Command;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Checks that each slot has a single chosen value, and that every server executes that value (Paxos
 * Made Simple, section 2.1: "Only a single value is chosen").
 */
public final class Agreement extends ConsensusInvariant {
  private final Map<Long, Known> known = new HashMap<>();

  private record Known(Command value, Sighting seen) {}

  public Agreement() {
    super(
        "multi-paxos/agreement",
        "All servers execute the same commands in the same order. If they do not, their data"
            + " drifts apart, and the answer depends on which server a client asks.",
        MultiPaxosFactSummarizer::valueOfSlot,
        List.of(Chosen.class, Executed.class));
  }

  @Override
  public void on(Fact fact, NodeId node, Verdicts verdicts) {
    switch ((MultiPaxosFact) fact) {
      case Chosen chosen -> check(chosen.slot(), chosen.value(), node, verdicts);
      case Executed executed -> check(executed.slot(), executed.value(), node, verdicts);
      default -> {}
    }
  }

  private void check(long slot, Command value, NodeId node, Verdicts verdicts) {
    Known before = known.get(slot);
    if (before == null) {
      known.put(slot, new Known(value, verdicts.sighting()));
    } else if (!before.value().equals(value)) {
      verdicts.violated(
          List.of(before.seen(), verdicts.sighting()),
          ViolationMessage.of(
              "%s and %s learned different values for slot %d", before.seen().node(), node, slot));
    }
  }
}
