package dev.faultline.protocols.threephase.invariants;

import dev.faultline.protocols.threephase.ThreePhaseFact.Missed;
import dev.faultline.protocols.threephase.ThreePhaseFact.PreCommitted;
import dev.faultline.protocols.transactions.commitment.CommitmentFact.Decided;
import dev.faultline.protocols.transactions.commitment.Txid;
import dev.faultline.testkit.InvariantHarness;
import dev.faultline.values.NodeId;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class NonBlockingCommitInvariantTest {
  private static final Txid ID = new Txid(1, 1);
  private static final NodeId SECOND = NodeId.of("n2");
  private static final NodeId THIRD = NodeId.of("n3");
  private static final Decided COMMIT = new Decided(ID, true, List.of(SECOND, THIRD));

  private final InvariantHarness court =
      new InvariantHarness(new NonBlockingCommitInvariant("three-phase-commit"));

  @Test
  @DisplayName("a participant that has not pre-committed is uncertain")
  void tooSoon() {
    court.sees("n2", new PreCommitted(ID));
    court.sees("n1", COMMIT);
    court.finds("n1 decided to commit T1.1 while n3 had not yet pre-committed", COMMIT);
  }

  @Test
  @DisplayName("one that is dead waits for nobody")
  void dead() {
    court.sees("n2", new PreCommitted(ID));
    court.sees("n1", new Missed(THIRD), COMMIT);
    court.findsNothing();
  }
}
