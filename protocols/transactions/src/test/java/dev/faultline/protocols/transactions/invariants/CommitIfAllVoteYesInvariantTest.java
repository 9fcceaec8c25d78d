package dev.faultline.protocols.transactions.invariants;

import dev.faultline.protocols.transactions.commitment.CommitmentFact.Decided;
import dev.faultline.protocols.transactions.commitment.Txid;
import dev.faultline.testkit.InvariantHarness;
import dev.faultline.values.NodeId;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class CommitIfAllVoteYesInvariantTest {
  private static final Txid ID = new Txid(1, 1);
  private static final NodeId ONE = NodeId.of("n2");
  private static final NodeId OTHER = NodeId.of("n3");

  private final InvariantHarness court =
      new InvariantHarness(new CommitIfAllVoteYesInvariant("two-phase-commit"));

  @Test
  @DisplayName("a coordinator that knows all votes has no reason to abort")
  void withoutReason() {
    Decided abort = new Decided(ID, false, List.of(ONE, OTHER), List.of(ONE, OTHER));
    court.sees("n1", abort);
    court.finds(
        "n1 aborted T1.1, although it knew that all participants had voted to commit", abort);
  }

  @Test
  @DisplayName("a vote that is missing is one, and whoever commits needs none")
  void withReason() {
    court.sees("n1", new Decided(ID, false, List.of(ONE, OTHER), List.of(ONE)));
    court.sees("n1", new Decided(ID, true, List.of(ONE, OTHER), List.of(ONE, OTHER)));
    court.findsNothing();
  }
}
