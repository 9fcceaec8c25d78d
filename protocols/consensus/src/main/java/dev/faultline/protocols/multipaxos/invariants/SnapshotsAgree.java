package dev.faultline.protocols.multipaxos.invariants;

import dev.faultline.check.Sighting;
import dev.faultline.check.Verdicts;
import dev.faultline.protocols.consensus.common.ConsensusInvariant;
import dev.faultline.protocols.multipaxos.MultiPaxosFact;
import dev.faultline.protocols.multipaxos.MultiPaxosFact.InstalledSnapshot;
import dev.faultline.protocols.multipaxos.MultiPaxosFact.TookSnapshot;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Checks that all snapshots taken at the same slot are equal: the state machine is deterministic,
 * and a snapshot arrives as it was sent (Paxos Made Live, section 5.5).
 */
public final class SnapshotsAgree extends ConsensusInvariant {
  private final Map<Long, Known> known = new HashMap<>();

  private record Known(long digest, Sighting seen) {}

  public SnapshotsAgree() {
    super(
        "multi-paxos/snapshots-agree",
        "Servers that executed the same commands must have the same data. If they differ, the"
            + " answer depends on which server a client asks.",
        MultiPaxosFactSummarizer::stateAfterSlot,
        List.of(TookSnapshot.class, InstalledSnapshot.class));
  }

  @Override
  public void on(Fact fact, NodeId node, Verdicts verdicts) {
    switch ((MultiPaxosFact) fact) {
      case TookSnapshot took -> check(took.slot(), took.digest(), node, verdicts);
      case InstalledSnapshot installed ->
          check(installed.slot(), installed.digest(), node, verdicts);
      default -> {}
    }
  }

  private void check(long slot, long digest, NodeId node, Verdicts verdicts) {
    Sighting now = verdicts.sighting();
    Known before = known.putIfAbsent(slot, new Known(digest, now));
    if (before != null && before.digest() != digest) {
      verdicts.violated(
          List.of(before.seen(), now),
          "the snapshots of %s and %s up to slot %d differ",
          before.seen().node(),
          node,
          slot);
    }
  }
}
