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
 * Checks that, where configured, a server that leads or hears from a leader ignores candidates,
 * except in a leadership transfer (dissertation, sections 4.2.3 and 9.6). A violation may or may
 * not cost availability, so this check detects the root cause.
 */
public final class LeadersAreHeeded implements Invariant {
  @Override
  public String name() {
    return "raft/leaders-heeded";
  }

  @Override
  public String reason() {
    return "Replacing a healthy leader interrupts the service, and if it keeps happening, clients"
        + " get no responses.";
  }

  @Override
  public Optional<Claim> claim(Fact fact, NodeId node) {
    return RaftClaimExtractor.leaderOfTerm(fact, node);
  }

  @Override
  public boolean seesCause() {
    return true;
  }

  @Override
  public List<Class<? extends Fact>> observes() {
    // BecameLeader is only counted: a check that sees no fact would be reported as not run.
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
