package dev.faultline.protocols.raft.invariants;

import dev.faultline.check.Verdicts;
import dev.faultline.check.ViolationMessage;
import dev.faultline.protocols.consensus.common.ConsensusInvariant;
import dev.faultline.protocols.raft.RaftDiagnosticFact.HeededRival;
import dev.faultline.protocols.raft.RaftFact.BecameLeader;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.List;

/**
 * Checks leader stickiness, where it is enabled: a server with a live leader ignores candidates,
 * except in a leadership transfer (dissertation, sections 4.2.3 and 9.6). Without this check, such
 * a bug would show only in the runs where it costs availability.
 */
public final class LeaderStickinessInvariant extends ConsensusInvariant.RootCause {
  public LeaderStickinessInvariant() {
    super(
        "raft/leaders-heeded",
        "Replacing a healthy leader interrupts the service, and if it keeps happening, clients"
            + " get no responses.",
        RaftFactSummarizer::leaderOfTerm,
        // Observes BecameLeader only because a check that sees no facts counts as undecided.
        List.of(BecameLeader.class, HeededRival.class));
  }

  @Override
  public void on(Fact fact, NodeId node, Verdicts verdicts) {
    if (fact instanceof HeededRival rival && !rival.transfer()) {
      verdicts.violated(
          List.of(verdicts.sighting()),
          ViolationMessage.of(
              "%s supports the candidate %s, although it still hears from the leader of term %d",
              node, rival.candidate(), rival.term()));
    }
  }
}
