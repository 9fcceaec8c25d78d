package dev.faultline.protocols.twophase;

import dev.faultline.disk.Disk;
import dev.faultline.protocols.kit.DurableState;
import dev.faultline.protocols.transactions.commitment.Branch;
import dev.faultline.protocols.transactions.commitment.Holdings;
import dev.faultline.protocols.transactions.commitment.Txid;
import java.util.List;

/** What a participant must not forget: its keys, and what it voted for. */
final class ParticipantLog {
  private final DurableState<Change> wal;
  private final Holdings holdings = new Holdings();

  /** What is written down. */
  private sealed interface Change {
    record Prepared(Branch branch, Txid oldest) implements Change {}

    record Finished(Txid id, boolean commit) implements Change {}

    record Snapshot(Holdings.Snapshot state) implements Change {}
  }

  ParticipantLog(Disk disk, int compactEvery) {
    wal =
        new DurableState<>(
            disk,
            compactEvery,
            this::apply,
            () -> List.of(new Change.Snapshot(holdings.snapshot())));
  }

  private void apply(Change change) {
    switch (change) {
      case Change.Prepared(Branch branch, Txid until) -> {
        holdings.prepare(branch);
        holdings.allDecidedBefore(until);
      }
      case Change.Finished(Txid id, boolean commit) -> holdings.finish(id, commit);
      case Change.Snapshot(Holdings.Snapshot state) -> holdings.restore(state);
    }
  }

  DurableState<?> wal() {
    return wal;
  }

  /** What was written down, all in all. */
  Holdings holdings() {
    return holdings;
  }

  void prepare(Branch branch) {
    wal.append(new Change.Prepared(branch, holdings.oldest()));
  }

  /** A transaction is over, whether it was prepared here or not. */
  void finish(Txid id, boolean commit) {
    wal.append(new Change.Finished(id, commit));
  }
}
