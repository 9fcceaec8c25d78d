package dev.faultline.protocols.transactions.invariants;

import dev.faultline.protocols.transactions.commitment.CommitmentFact.Decided;
import dev.faultline.protocols.transactions.commitment.CommitmentFact.Recorded;
import dev.faultline.protocols.transactions.commitment.Txid;
import dev.faultline.testkit.InvariantHarness;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class WriteAheadInvariantTest {
  private static final Txid ID = new Txid(1, 1);
  private static final Decided COMMIT = new Decided(ID, true, List.of());

  private final InvariantHarness court =
      new InvariantHarness(AtomicCommitInvariants.recordsFirst("two-phase-commit"));

  @Test
  @DisplayName("a commit that is told before its record is safe breaks the rule")
  void toldEarly() {
    court.sees("n1", COMMIT, new Recorded(ID));
    court.finds("n1 announced the commit of T1.1 before its decision record was durable", COMMIT);
  }

  @Test
  @DisplayName("one that is told afterwards does not, and an abort needs no record")
  void toldInTime() {
    court.sees("n1", new Recorded(ID), COMMIT, new Decided(new Txid(1, 2), false, List.of()));
    court.findsNothing();
  }
}
