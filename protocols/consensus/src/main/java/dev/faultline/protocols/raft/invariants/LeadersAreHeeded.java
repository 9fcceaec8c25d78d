package dev.faultline.protocols.raft.invariants;

import dev.faultline.check.Claim;
import dev.faultline.check.Invariant;
import dev.faultline.check.Verdicts;
import dev.faultline.protocols.raft.RaftConduct.HeededRival;
import dev.faultline.protocols.raft.RaftFact.BecameLeader;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.Optional;

/**
 * Who leads, or hears a leader, helps nobody to replace it, unless that leader wants it
 * (dissertation, sections 4.2.3 and 9.6), where servers are set up to go by that. A system without
 * this rule may have a leader all the time, and may have none for ever: this check sees the mistake
 * itself.
 */
public final class LeadersAreHeeded implements Invariant {
  @Override
  public String name() {
    return "raft/leaders-heeded";
  }

  @Override
  public String reason() {
    return "Whoever helps to replace a leader that works interrupts the service, and if it happens"
        + " again and again, clients get no answers.";
  }

  @Override
  public Optional<Claim> claim(Fact fact, NodeId node) {
    return RaftClaims.leaderOfTerm(fact, node);
  }

  @Override
  public boolean seesCause() {
    return true;
  }

  @Override
  public List<Class<? extends Fact>> observes() {
    // Leaders are only counted: a check that never saw a fact would pass for one not made.
    return List.of(BecameLeader.class, HeededRival.class);
  }

  @Override
  public void on(Fact fact, NodeId node, Verdicts verdicts) {
    if (fact instanceof HeededRival rival && !rival.transfer()) {
      verdicts.violated(
          List.of(verdicts.sighting()),
          "%s helps %s to replace the leader of term %d, which it hears",
          node,
          rival.candidate(),
          rival.term());
    }
  }
}
