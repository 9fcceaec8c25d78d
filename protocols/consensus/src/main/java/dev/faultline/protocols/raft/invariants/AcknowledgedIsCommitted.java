package dev.faultline.protocols.raft.invariants;

import dev.faultline.check.Sighting;
import dev.faultline.check.Verdicts;
import dev.faultline.check.ViolationMessage;
import dev.faultline.protocols.consensus.common.ConsensusInvariant;
import dev.faultline.protocols.raft.RaftFact;
import dev.faultline.protocols.raft.RaftFact.Acknowledged;
import dev.faultline.protocols.raft.RaftFact.Applied;
import dev.faultline.protocols.raft.RaftFact.Committed;
import dev.faultline.protocols.replicated.Command.Write;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.ArrayList;
import java.util.List;

/**
 * Checks that each write acknowledged to a client is committed, and is the entry that the servers
 * apply at its index (paper, section 5.3).
 */
public final class AcknowledgedIsCommitted extends ConsensusInvariant {
  private final List<Sighting> applied = new ArrayList<>();
  private long highestCommitted;

  public AcknowledgedIsCommitted() {
    super(
        "raft/acknowledged-committed",
        "A client that was told \"done\" will not ask again. If its write is not safely stored"
            + " by then, a crash can still lose it.",
        RaftFactSummarizer::clientOfEntry,
        List.of(Applied.class, Committed.class, Acknowledged.class));
  }

  @Override
  public void on(Fact fact, NodeId node, Verdicts verdicts) {
    switch ((RaftFact) fact) {
      case Committed committed when committed.counted() ->
          highestCommitted = Math.max(highestCommitted, committed.index());
      case Applied entry when entry.index() == applied.size() + 1 ->
          applied.add(verdicts.sighting());
      case Acknowledged acknowledged -> check(acknowledged, node, verdicts);
      default -> {}
    }
  }

  private void check(Acknowledged acknowledged, NodeId node, Verdicts verdicts) {
    long index = acknowledged.index();
    if (index > highestCommitted || index > applied.size()) {
      verdicts.violated(
          List.of(verdicts.sighting()),
          ViolationMessage.of(
              "%s acknowledged %s's command %d at index %d, but the commit index is only %d",
              node,
              acknowledged.session().client(),
              acknowledged.sequence(),
              index,
              Math.min(highestCommitted, applied.size())));
      return;
    }
    Sighting entry = applied.get((int) index - 1);
    if (!isCommandOf(entry, acknowledged)) {
      verdicts.violated(
          List.of(entry, verdicts.sighting()),
          ViolationMessage.of(
              "%s acknowledged %s's command %d at index %d, where another command was applied",
              node, acknowledged.session().client(), acknowledged.sequence(), index));
    }
  }

  private static boolean isCommandOf(Sighting entry, Acknowledged acknowledged) {
    return entry.fact() instanceof Applied applied
        && applied.command() instanceof Write write
        && write.session().equals(acknowledged.session())
        && write.sequence() == acknowledged.sequence();
  }
}
