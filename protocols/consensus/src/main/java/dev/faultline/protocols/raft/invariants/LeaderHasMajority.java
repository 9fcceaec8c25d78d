package dev.faultline.protocols.raft.invariants;

import dev.faultline.check.FactAssertion;
import dev.faultline.check.Verdicts;
import dev.faultline.protocols.raft.RaftFact.BecameLeader;
import dev.faultline.protocols.raft.RaftFact.LostQuorum;
import dev.faultline.protocols.replicated.LeadsWithQuorum;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.Optional;

/** Checks that a leader steps down when it finds that no majority responds (check-quorum). */
public final class LeaderHasMajority extends LeadsWithQuorum {
  @Override
  public String name() {
    return "raft/leader-has-majority";
  }

  @Override
  public Optional<FactAssertion> claim(Fact fact, NodeId node) {
    return Optional.ofNullable(RaftFactSummarizer.leaderOfTerm(fact, node));
  }

  @Override
  public List<Class<? extends Fact>> observes() {
    // Observes BecameLeader only because a check that sees no facts counts as undecided.
    return List.of(BecameLeader.class, LostQuorum.class);
  }

  @Override
  public void on(Fact fact, NodeId node, Verdicts verdicts) {
    if (fact instanceof LostQuorum(long term)) {
      String stayed = "leader of term " + term + " although no majority answered it";
      lostQuorum(node, stayed, verdicts);
    }
  }
}
