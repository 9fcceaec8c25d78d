package dev.faultline.protocols.raft.system;

import dev.faultline.protocols.consensus.common.LostLogWritesCollector;
import dev.faultline.protocols.raft.RaftFact.Acknowledged;
import dev.faultline.protocols.raft.RaftFact.Appended;
import dev.faultline.protocols.raft.RaftFact.Applied;
import dev.faultline.protocols.raft.RaftFact.Recovered;
import dev.faultline.protocols.raft.RaftFact.SnapshotInstalled;
import dev.faultline.protocols.raft.RaftFact.SnapshotLoaded;
import dev.faultline.protocols.raft.RaftFact.SnapshotTaken;
import dev.faultline.protocols.raft.RaftFact.Truncated;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.List;

/** Counts the acknowledged writes that a Raft log has lost. */
public final class RaftLostWritesCollector extends LostLogWritesCollector {
  public RaftLostWritesCollector(List<NodeId> otherStores) {
    super(otherStores, /* leadersAreComplete= */ true);
  }

  @Override
  protected void translate(Fact fact, NodeId node) {
    switch (fact) {
      case Recovered log -> recovered(node, log.lastIndex(), log.lastTerm());
      case Appended entry -> stored(node, entry.index(), entry.term(), entry.command());
      case Truncated cut -> truncated(node, cut.fromIndex());
      case Applied entry -> executed(node, entry.index(), entry.command());
      case Acknowledged write -> acknowledged(write.session(), write.sequence(), write.index());
      case SnapshotTaken snapshot -> tookSnapshot(node, snapshot.index(), snapshot.digest());
      case SnapshotLoaded snapshot -> restoredSnapshot(node, snapshot.index(), snapshot.digest());
      case SnapshotInstalled snapshot -> {
        truncated(node, 1);
        restoredSnapshot(node, snapshot.index(), snapshot.digest());
      }
      default -> {}
    }
  }
}
