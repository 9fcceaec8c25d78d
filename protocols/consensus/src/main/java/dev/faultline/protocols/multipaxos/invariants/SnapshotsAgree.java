package dev.faultline.protocols.multipaxos.invariants;

import dev.faultline.check.Claim;
import dev.faultline.check.Invariant;
import dev.faultline.check.Sighting;
import dev.faultline.check.Verdicts;
import dev.faultline.protocols.multipaxos.MultiPaxosFact;
import dev.faultline.protocols.multipaxos.MultiPaxosFact.InstalledSnapshot;
import dev.faultline.protocols.multipaxos.MultiPaxosFact.TookSnapshot;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Checks that all snapshots taken at the same slot are equal: the state machine is deterministic,
 * and a snapshot arrives as it was sent (Paxos Made Live, section 5.5).
 */
public final class SnapshotsAgree implements Invariant {
  private final Map<Long, Known> known = new HashMap<>();

  private record Known(long digest, Sighting seen) {}

  @Override
  public String name() {
    return "multi-paxos/snapshots-agree";
  }

  @Override
  public String reason() {
    return "Servers that executed the same commands must have the same data. If they differ, the"
        + " answer depends on which server a client asks.";
  }

  @Override
  public Optional<Claim> claim(Fact fact, NodeId node) {
    return MultiPaxosClaimExtractor.stateAfterSlot(fact);
  }

  @Override
  public List<Class<? extends Fact>> observes() {
    return List.of(TookSnapshot.class, InstalledSnapshot.class);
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
