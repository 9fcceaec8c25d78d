package dev.faultline.protocols.raft.invariants;

import dev.faultline.check.Verdicts;
import dev.faultline.check.ViolationMessage;
import dev.faultline.protocols.consensus.common.ConsensusInvariant;
import dev.faultline.protocols.raft.RaftFact;
import dev.faultline.protocols.raft.RaftFact.BecameLeader;
import dev.faultline.protocols.raft.RaftFact.CaughtUp;
import dev.faultline.protocols.raft.RaftFact.Configured;
import dev.faultline.protocols.raft.RaftFact.Matched;
import dev.faultline.protocols.raft.RaftFact.Recovered;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import dev.faultline.values.NodeIdMap;
import java.util.List;

/**
 * Checks that a learner is promoted only after it has caught up, at least to the entry that added
 * it (dissertation, section 4.2.1). Without this check, such a bug would show only when another
 * server fails and the majority is lost.
 */
public final class LearnerPromotionInvariant extends ConsensusInvariant.RootCause {
  private final NodeIdMap<Leader> leaders = new NodeIdMap<>();

  /** A server's configuration and, while it is leader, its learners' match indexes. */
  private static final class Leader {
    private Configured configured;
    private final NodeIdMap<Long> learners = new NodeIdMap<>();

    Leader(Configured configured) {
      this.configured = configured;
    }

    void match(Matched matched) {
      if (!configured.configuration().learners().isEmpty()) {
        learners.put(matched.follower(), matched.index());
      }
    }
  }

  public LearnerPromotionInvariant() {
    super(
        "raft/voters-caught-up",
        "A server that lacks much of the log cannot confirm new entries yet. If it counts as a"
            + " voter already, one more failure can stop all writes.",
        RaftFactSummarizer::endOfLog,
        List.of(
            Recovered.class, Configured.class, BecameLeader.class, Matched.class, CaughtUp.class));
  }

  @Override
  public void on(Fact fact, NodeId node, Verdicts verdicts) {
    Leader leader = leaders.get(node);
    switch ((RaftFact) fact) {
      case Recovered recovered -> leaders.remove(node);
      case Configured configured when leader == null -> leaders.put(node, new Leader(configured));
      case Configured configured -> leader.configured = configured;
      case BecameLeader elected when leader != null -> leader.learners.clear();
      case Matched matched when leader != null -> leader.match(matched);
      case CaughtUp voter when leader != null -> check(voter, leader, node, verdicts);
      default -> {}
    }
  }

  private static void check(CaughtUp voter, Leader leader, NodeId node, Verdicts verdicts) {
    long match = leader.learners.getOrDefault(voter.learner(), 0L);
    if (match < leader.configured.index()) {
      verdicts.violated(
          List.of(verdicts.sighting()),
          ViolationMessage.of(
              "%s promotes the learner %s to voter, although its match index is only %d of %d",
              node, voter.learner(), match, leader.configured.index()));
    }
  }
}
