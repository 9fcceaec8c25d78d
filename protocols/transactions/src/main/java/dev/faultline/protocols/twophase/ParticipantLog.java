package dev.faultline.protocols.twophase;

import dev.faultline.disk.Disk;
import dev.faultline.protocols.kit.DurableState;
import dev.faultline.protocols.transactions.commitment.Branch;
import dev.faultline.protocols.transactions.commitment.ParticipantState;
import dev.faultline.protocols.transactions.commitment.Txid;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** A participant's durable state: its values and its prepared transactions. */
final class ParticipantLog {
  private final DurableState<Change> wal;
  private final ParticipantState participantState = new ParticipantState();
  private final VersionStore versions = new VersionStore(participantState);

  private sealed interface Change {
    record Prepared(Branch branch, Txid oldest) implements Change {}

    record Finished(Txid id, boolean commit) implements Change {}

    record CommittedAt(Txid id, Txid timestamp) implements Change {}

    record Snapshot(ParticipantState.Snapshot state) implements Change {}

    /** Earlier versions, in a snapshot. */
    record Retained(VersionStore.UndoRecord undo) implements Change {}
  }

  ParticipantLog(Disk disk, int compactEvery) {
    wal = new DurableState<>(disk, compactEvery, this::apply, this::snapshot);
  }

  private List<Change> snapshot() {
    List<Change> changes = new ArrayList<>();
    changes.add(new Change.Snapshot(participantState.snapshot()));
    versions.undoRecords().forEach(undo -> changes.add(new Change.Retained(undo)));
    return changes;
  }

  private void apply(Change change) {
    switch (change) {
      case Change.Prepared(Branch branch, Txid until) -> {
        participantState.prepare(branch);
        participantState.allDecidedBefore(until);
        versions.collectGarbage();
      }
      case Change.Finished(Txid id, boolean commit) -> participantState.finish(id, commit);
      case Change.CommittedAt(Txid id, Txid timestamp) -> {
        participantState.prepared(id).ifPresent(branch -> versions.beforeCommit(branch, timestamp));
        participantState.finish(id, true);
      }
      case Change.Snapshot(ParticipantState.Snapshot state) -> participantState.restore(state);
      case Change.Retained(VersionStore.UndoRecord undo) -> versions.add(undo);
    }
  }

  DurableState<?> wal() {
    return wal;
  }

  ParticipantState holdings() {
    return participantState;
  }

  VersionStore versions() {
    return versions;
  }

  void prepare(Branch branch) {
    wal.append(new Change.Prepared(branch, participantState.oldest()));
  }

  /** Records the outcome of a transaction, whether or not it was prepared here. */
  void finish(Txid id, boolean commit, Optional<Txid> commitTimestamp) {
    wal.append(
        commitTimestamp.isPresent()
            ? new Change.CommittedAt(id, commitTimestamp.get())
            : new Change.Finished(id, commit));
  }
}
