package dev.faultline.protocols.twophase;

import dev.faultline.disk.Disk;
import dev.faultline.protocols.kit.DurableState;
import dev.faultline.protocols.transactions.commitment.Branch;
import dev.faultline.protocols.transactions.commitment.Holdings;
import dev.faultline.protocols.transactions.commitment.Txid;
import java.util.List;

/** A participant's durable state: its values and its prepared transactions. */
final class ParticipantLog {
  private final DurableState<Change> wal;
  private final Holdings holdings = new Holdings();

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

  Holdings holdings() {
    return holdings;
  }

  void prepare(Branch branch) {
    wal.append(new Change.Prepared(branch, holdings.oldest()));
  }

  /** Records the outcome of a transaction, whether or not it was prepared here. */
  void finish(Txid id, boolean commit) {
    wal.append(new Change.Finished(id, commit));
  }
}
