package dev.faultline.protocols.multipaxos.invariants;

import dev.faultline.check.FactAssertion;
import dev.faultline.check.Verdicts;
import dev.faultline.protocols.multipaxos.Ballot;
import dev.faultline.protocols.multipaxos.MultiPaxosFact.BecameLeader;
import dev.faultline.protocols.multipaxos.MultiPaxosFact.LostQuorum;
import dev.faultline.protocols.replicated.LeadsWithQuorum;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.Optional;

/** Checks that a leader steps down when it finds that no quorum responds (check-quorum). */
public final class LeaderHasQuorum extends LeadsWithQuorum {
  @Override
  public String name() {
    return "multi-paxos/leader-has-quorum";
  }

  @Override
  public Optional<FactAssertion> claim(Fact fact, NodeId node) {
    return Optional.ofNullable(MultiPaxosFactSummarizer.leaderOfBallot(fact, node));
  }

  @Override
  public List<Class<? extends Fact>> observes() {
    // Observes BecameLeader only because a check that sees no facts counts as undecided.
    return List.of(BecameLeader.class, LostQuorum.class);
  }

  @Override
  public void on(Fact fact, NodeId node, Verdicts verdicts) {
    if (fact instanceof LostQuorum(Ballot ballot)) {
      String stayed = "leader with ballot " + ballot + " although no quorum answered it";
      lostQuorum(node, stayed, verdicts);
    }
  }
}
