package dev.faultline.protocols.raft.invariants;

import dev.faultline.check.Claim;
import dev.faultline.check.Invariant;
import dev.faultline.check.Sighting;
import dev.faultline.check.Verdicts;
import dev.faultline.protocols.raft.RaftFact.OfSnapshot;
import dev.faultline.protocols.raft.RaftFact.SnapshotInstalled;
import dev.faultline.protocols.raft.RaftFact.SnapshotLoaded;
import dev.faultline.protocols.raft.RaftFact.SnapshotTaken;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Checks that snapshots that cover the same entries are equal, whichever server took them (paper,
 * section 7: data still flows only from leaders to followers, and followers reorganize what they
 * have).
 */
public final class SnapshotsAgree implements Invariant {
  private final Map<Long, Sighting> firstByIndex = new HashMap<>();

  @Override
  public String name() {
    return "raft/snapshots-agree";
  }

  @Override
  public String reason() {
    return "Servers that applied the same entries must have the same data. If they differ, the"
        + " answer depends on which server a client asks.";
  }

  @Override
  public Optional<Claim> claim(Fact fact, NodeId node) {
    return RaftClaimExtractor.stateAfterEntry(fact);
  }

  @Override
  public List<Class<? extends Fact>> observes() {
    return List.of(SnapshotTaken.class, SnapshotInstalled.class, SnapshotLoaded.class);
  }

  @Override
  public void on(Fact fact, NodeId node, Verdicts verdicts) {
    if (fact instanceof OfSnapshot snapshot) {
      Sighting first = firstByIndex.putIfAbsent(snapshot.index(), verdicts.sighting());
      if (first != null && first.fact() instanceof OfSnapshot other && !agree(snapshot, other)) {
        verdicts.violated(
            List.of(first, verdicts.sighting()),
            "the snapshots of entries 1 to %d that %s and %s have differ",
            snapshot.index(),
            first.node(),
            node);
      }
    }
  }

  private static boolean agree(OfSnapshot one, OfSnapshot other) {
    return one.term() == other.term() && one.digest() == other.digest();
  }
}
