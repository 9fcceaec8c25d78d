package dev.faultline.protocols.multipaxos.invariants;

import dev.faultline.check.Sighting;
import dev.faultline.check.Verdicts;
import dev.faultline.protocols.consensus.common.ConsensusInvariant;
import dev.faultline.protocols.multipaxos.MultiPaxosFact;
import dev.faultline.protocols.multipaxos.MultiPaxosFact.Acknowledged;
import dev.faultline.protocols.multipaxos.MultiPaxosFact.Chosen;
import dev.faultline.protocols.replicated.Command.Write;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Checks that each write acknowledged to a client was chosen in the acknowledged slot. */
public final class AckedWriteChosenInvariant extends ConsensusInvariant {
  private final Map<Long, Sighting> chosen = new HashMap<>();

  public AckedWriteChosenInvariant() {
    super(
        "multi-paxos/acknowledged-chosen",
        "A client that was told \"done\" will not ask again. If its write is not what was"
            + " decided, it could be missing forever.",
        MultiPaxosFactSummarizer::clientOfSlot,
        List.of(Chosen.class, Acknowledged.class));
  }

  @Override
  public void on(Fact fact, NodeId node, Verdicts verdicts) {
    switch ((MultiPaxosFact) fact) {
      case Chosen now -> chosen.putIfAbsent(now.slot(), verdicts.sighting());
      case Acknowledged acknowledged -> check(acknowledged, node, verdicts);
      default -> {}
    }
  }

  private void check(Acknowledged acknowledged, NodeId node, Verdicts verdicts) {
    Sighting seen = chosen.get(acknowledged.slot());
    if (!isCommandOf(seen, acknowledged)) {
      Sighting now = verdicts.sighting();
      verdicts.violated(
          seen == null ? List.of(now) : List.of(seen, now),
          "%s acknowledged %s's command %d in slot %d, where %s was chosen",
          node,
          acknowledged.session().client(),
          acknowledged.sequence(),
          acknowledged.slot(),
          seen == null ? "nothing" : "something else");
    }
  }

  private static boolean isCommandOf(@Nullable Sighting seen, Acknowledged acknowledged) {
    return seen != null
        && seen.fact() instanceof Chosen(long slot, var ballot, Write write)
        && write.session().equals(acknowledged.session())
        && write.sequence() == acknowledged.sequence();
  }
}
