package dev.faultline.protocols.raft.invariants;

import dev.faultline.check.Sighting;
import dev.faultline.check.Verdicts;
import dev.faultline.check.ViolationMessage;
import dev.faultline.protocols.consensus.common.ConsensusInvariant;
import dev.faultline.protocols.raft.RaftFact.OfSnapshot;
import dev.faultline.protocols.raft.RaftFact.SnapshotInstalled;
import dev.faultline.protocols.raft.RaftFact.SnapshotLoaded;
import dev.faultline.protocols.raft.RaftFact.SnapshotTaken;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Checks that all servers' snapshots of the same entries are equal (paper, section 7). */
public final class SnapshotsAgree extends ConsensusInvariant {
  private final Map<Long, Sighting> firstByIndex = new HashMap<>();

  public SnapshotsAgree() {
    super(
        "raft/snapshots-agree",
        "Servers that applied the same entries must have the same data. If they differ, the"
            + " answer depends on which server a client asks.",
        RaftFactSummarizer::stateAfterEntry,
        List.of(SnapshotTaken.class, SnapshotInstalled.class, SnapshotLoaded.class));
  }

  @Override
  public void on(Fact fact, NodeId node, Verdicts verdicts) {
    if (fact instanceof OfSnapshot snapshot) {
      Sighting first = firstByIndex.putIfAbsent(snapshot.index(), verdicts.sighting());
      if (first != null && first.fact() instanceof OfSnapshot other && !agree(snapshot, other)) {
        verdicts.violated(
            List.of(first, verdicts.sighting()),
            ViolationMessage.of(
                "the snapshots at index %d differ between %s and %s",
                snapshot.index(), first.node(), node));
      }
    }
  }

  private static boolean agree(OfSnapshot one, OfSnapshot other) {
    return one.term() == other.term() && one.digest() == other.digest();
  }
}
