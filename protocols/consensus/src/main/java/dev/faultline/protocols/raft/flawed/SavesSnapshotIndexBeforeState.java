package dev.faultline.protocols.raft.flawed;

import dev.faultline.protocols.raft.RaftRules;
import dev.faultline.protocols.raft.Snapshot;
import java.util.function.Consumer;

/**
 * R39: the index of a snapshot is saved before the state, and a crash between the two leaves the
 * new index with the old state (etcd issue 13766).
 */
final class SavesSnapshotIndexBeforeState extends RaftRules {
  @Override
  protected void writeSnapshot(Snapshot older, Snapshot newer, Consumer<Snapshot> write) {
    write.accept(newer.withItemsOf(older));
    write.accept(newer);
  }
}
