package dev.faultline.protocols.transactions.invariants;

import dev.faultline.protocols.transactions.commitment.CommitmentFact.LockLevel;
import dev.faultline.testkit.InvariantHarness;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class NoLeakedLocksInvariantTest {
  private final NoLeakedLocksInvariant invariant = new NoLeakedLocksInvariant("two-phase-commit");
  private final InvariantHarness court = new InvariantHarness(invariant);

  @Test
  @DisplayName("a key that is locked at rest will never be free")
  void left() {
    LockLevel left = new LockLevel(2);
    court.sees("n2", new LockLevel(1), left);
    invariant.atRest(court);
    court.finds(
        "n2 still has 2 keys locked at quiescence, when no transaction should be open", left);
  }

  @Test
  @DisplayName("keys may be locked until then")
  void released() {
    court.sees("n2", new LockLevel(2), new LockLevel(0));
    invariant.atRest(court);
    court.findsNothing();
  }
}
