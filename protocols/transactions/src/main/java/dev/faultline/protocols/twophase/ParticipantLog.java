package dev.faultline.protocols.twophase;

import dev.faultline.disk.Disk;
import dev.faultline.protocols.durable.LostWriteException;
import dev.faultline.protocols.durable.WriteAheadLog;
import dev.faultline.protocols.transactions.commitment.Branch;
import dev.faultline.protocols.transactions.commitment.Holdings;
import dev.faultline.protocols.transactions.commitment.Txid;

/** What a participant must not forget: its keys, and what it voted for. */
final class ParticipantLog {
  private final WriteAheadLog<Change> wal;
  private final Holdings holdings = new Holdings();

  /** What is written down. */
  private sealed interface Change {
    record Prepared(Branch branch, Txid oldest) implements Change {}

    record Finished(Txid id, boolean commit) implements Change {}
  }

  ParticipantLog(Disk disk) {
    wal = new WriteAheadLog<>(disk);
  }

  /**
   * Reads what earlier lives left.
   *
   * @throws LostWriteException when the disk lost something that a sync had covered
   */
  void recover() throws LostWriteException {
    wal.recover(this::replay);
  }

  private void replay(Change change) {
    switch (change) {
      case Change.Prepared(Branch branch, Txid until) -> {
        holdings.prepare(branch);
        holdings.allDecidedBefore(until);
      }
      case Change.Finished(Txid id, boolean commit) -> holdings.finish(id, commit);
    }
  }

  WriteAheadLog<?> wal() {
    return wal;
  }

  /** What was written down, all in all. */
  Holdings holdings() {
    return holdings;
  }

  void prepare(Branch branch) {
    write(new Change.Prepared(branch, holdings.oldest()));
  }

  /** A transaction is over, whether it was prepared here or not. */
  void finish(Txid id, boolean commit) {
    write(new Change.Finished(id, commit));
  }

  private void write(Change change) {
    replay(change);
    wal.append(change);
  }
}
