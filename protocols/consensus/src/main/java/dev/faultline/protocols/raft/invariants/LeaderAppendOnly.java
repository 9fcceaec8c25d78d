package dev.faultline.protocols.raft.invariants;

import dev.faultline.check.Sighting;
import dev.faultline.check.Verdicts;
import dev.faultline.protocols.consensus.common.ConsensusInvariant;
import dev.faultline.protocols.raft.RaftFact;
import dev.faultline.protocols.raft.RaftFact.BecameCandidate;
import dev.faultline.protocols.raft.RaftFact.BecameFollower;
import dev.faultline.protocols.raft.RaftFact.BecameLeader;
import dev.faultline.protocols.raft.RaftFact.Recovered;
import dev.faultline.protocols.raft.RaftFact.Truncated;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Checks that a leader never truncates its own log, and so never overwrites an entry (paper, figure
 * 3, "Leader Append-Only").
 */
public final class LeaderAppendOnly extends ConsensusInvariant {
  private final Map<NodeId, Sighting> leading = new HashMap<>();

  public LeaderAppendOnly() {
    super(
        "raft/leader-append-only",
        "Followers copy the leader's log. An entry that the leader removes may already be"
            + " replicated, and acknowledged to a client.",
        RaftFactSummarizer::endOfLog,
        List.of(
            BecameLeader.class,
            BecameFollower.class,
            BecameCandidate.class,
            Recovered.class,
            Truncated.class));
  }

  @Override
  public void on(Fact fact, NodeId node, Verdicts verdicts) {
    switch ((RaftFact) fact) {
      case BecameLeader elected -> leading.put(node, verdicts.sighting());
      case Truncated truncated -> check(truncated, node, verdicts);
      default -> leading.remove(node);
    }
  }

  private void check(Truncated truncated, NodeId node, Verdicts verdicts) {
    Sighting elected = leading.get(node);
    if (elected != null) {
      verdicts.violated(
          List.of(elected, verdicts.sighting()),
          "%s removed entries from %d on while it was leader",
          node,
          truncated.fromIndex());
    }
  }
}
