package dev.faultline.protocols.raft.invariants;

import dev.faultline.protocols.raft.RaftFact.Appended;
import dev.faultline.protocols.raft.RaftFact.BecameLeader;
import dev.faultline.protocols.raft.RaftFact.Committed;
import dev.faultline.protocols.raft.RaftFact.SnapshotInstalled;
import dev.faultline.protocols.raft.RaftFact.SnapshotLoaded;
import dev.faultline.protocols.raft.RaftFact.SnapshotTaken;
import dev.faultline.protocols.replicated.Command;
import dev.faultline.protocols.replicated.Command.NoOp;
import dev.faultline.testkit.InvariantHarness;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

/** What the invariants make of snapshots. */
class SnapshotInvariantsTest {
  private static final Command NO_OP = new NoOp();

  @Nested
  class SnapshotsAgreeRule {
    private final InvariantHarness harness = new InvariantHarness(new SnapshotsAgree());

    @Test
    void sameIndexSameState() {
      harness
          .sees("n1", new SnapshotTaken(3, 1, 7), new SnapshotTaken(6, 2, 8))
          .sees("n2", new SnapshotTaken(3, 1, 7), new SnapshotInstalled(6, 2, 8))
          .sees("n1", new SnapshotLoaded(6, 2, 8));
      harness.findsNothing();
    }

    @Test
    void findsDifferentStatesAtOneIndex() {
      harness.sees("n1", new SnapshotTaken(3, 1, 7)).sees("n2", new SnapshotLoaded(3, 1, 9));
      harness.finds(
          "the snapshots at index 3 differ between n1 and n2",
          new SnapshotTaken(3, 1, 7),
          new SnapshotLoaded(3, 1, 9));
    }

    @Test
    void findsDifferentTermsAtOneIndex() {
      harness.sees("n1", new SnapshotTaken(3, 1, 7)).sees("n2", new SnapshotInstalled(3, 2, 7));
      harness.finds(
          "the snapshots at index 3 differ between n1 and n2",
          new SnapshotTaken(3, 1, 7),
          new SnapshotInstalled(3, 2, 7));
    }
  }

  @Nested
  class LeaderCompletenessRule {
    private final InvariantHarness harness = new InvariantHarness(new LeaderCompleteness());
    private final Appended first = new Appended(1, 1, 0, NO_OP);
    private final Appended second = new Appended(2, 1, 1, NO_OP);
    private final Committed committed = new Committed(2, 1, 1, true);

    @Test
    @DisplayName("a snapshot brings the entries that it stands for (figure 13)")
    void snapshotHasIt() {
      harness
          .sees("n1", new BecameLeader(1, 0, 0), first, second, committed)
          .sees("n2", new SnapshotInstalled(2, 1, 7), new BecameLeader(2, 2, 1));
      harness.findsNothing();
    }

    @Test
    @DisplayName("a snapshot of fewer entries takes the place of a log that differs")
    void snapshotInsteadOfOthers() {
      harness
          .sees("n1", first, second, committed)
          .sees("n2", new Appended(1, 3, 0, NO_OP), new Appended(2, 3, 3, NO_OP))
          .sees("n2", new SnapshotInstalled(1, 1, 7));
      harness.findsNothing();
    }

    @Test
    @DisplayName("a snapshot takes no newer entries from a log that agrees with it")
    void snapshotTakesNewer() {
      harness.sees("n1", first, second).sees("n1", new SnapshotInstalled(1, 1, 7));
      harness.finds(
          "n1 discarded its entries 2 to 2 when it installed a snapshot that matches its log",
          new SnapshotInstalled(1, 1, 7));
    }
  }
}
