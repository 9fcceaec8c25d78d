package dev.faultline.protocols.multipaxos.invariants;

import dev.faultline.check.Verdicts;
import dev.faultline.check.ViolationMessage;
import dev.faultline.protocols.consensus.common.ConsensusInvariant;
import dev.faultline.protocols.multipaxos.MultiPaxosDiagnosticFact.HeededRival;
import dev.faultline.protocols.multipaxos.MultiPaxosFact.BecameLeader;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.List;

/**
 * Checks leader stickiness, where it is enabled: a server with a live leader ignores candidates,
 * except in a leadership transfer (as in Raft: Ongaro's dissertation, sections 4.2.3 and 9.6).
 * Without this check, such a bug would show only in the runs where it costs availability.
 */
public final class LeaderStickinessInvariant extends ConsensusInvariant.RootCause {
  public LeaderStickinessInvariant() {
    super(
        "multi-paxos/leaders-heeded",
        "Replacing a healthy leader interrupts the service, and if it keeps happening, clients"
            + " get no responses.",
        MultiPaxosFactSummarizer::leaderOfBallot,
        // Observes BecameLeader only because a check that sees no facts counts as undecided.
        List.of(BecameLeader.class, HeededRival.class));
  }

  @Override
  public void on(Fact fact, NodeId node, Verdicts verdicts) {
    if (fact instanceof HeededRival rival) {
      verdicts.violated(
          List.of(verdicts.sighting()),
          ViolationMessage.of(
              "%s supports the candidate %s, although it still hears from the leader of ballot %s",
              node, rival.candidate(), rival.ballot()));
    }
  }
}
