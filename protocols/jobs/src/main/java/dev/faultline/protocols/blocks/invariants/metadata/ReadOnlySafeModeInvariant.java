package dev.faultline.protocols.blocks.invariants.metadata;

import dev.faultline.check.NamedInvariant;
import dev.faultline.check.Verdicts;
import dev.faultline.protocols.blocks.BlockFact.NameNodeStarted;
import dev.faultline.protocols.blocks.BlockFact.SafeModeLeft;
import dev.faultline.protocols.blocks.MetadataFact.LeaseExpired;
import dev.faultline.protocols.blocks.MetadataFact.MutationAccepted;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** A name node in safe mode accepts no mutation and expires no lease. */
final class ReadOnlySafeModeInvariant extends NamedInvariant {
  private final Set<NodeId> inSafeMode = new HashSet<>();

  ReadOnlySafeModeInvariant() {
    super(
        MetadataInvariants.about(fact -> "safe mode"),
        "read-only-safe-mode",
        "In safe mode the name node knows only some replicas, so an append would leave out the others and make them stale.",
        List.of(
            NameNodeStarted.class, SafeModeLeft.class, MutationAccepted.class, LeaseExpired.class));
  }

  @Override
  public void on(Fact fact, NodeId node, Verdicts verdicts) {
    if (fact instanceof NameNodeStarted started && started.safeMode()) {
      inSafeMode.add(node);
    } else if (fact instanceof SafeModeLeft || fact instanceof NameNodeStarted) {
      inSafeMode.remove(node);
    } else if (inSafeMode.contains(node)) {
      violated(verdicts, "%s changed the namespace in safe mode", node);
    }
  }
}
