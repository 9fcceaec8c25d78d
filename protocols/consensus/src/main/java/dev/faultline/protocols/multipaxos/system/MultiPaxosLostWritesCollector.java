package dev.faultline.protocols.multipaxos.system;

import dev.faultline.protocols.consensus.common.LostLogWritesCollector;
import dev.faultline.protocols.multipaxos.MultiPaxosFact.Accepted;
import dev.faultline.protocols.multipaxos.MultiPaxosFact.Acknowledged;
import dev.faultline.protocols.multipaxos.MultiPaxosFact.Executed;
import dev.faultline.protocols.multipaxos.MultiPaxosFact.InstalledSnapshot;
import dev.faultline.protocols.multipaxos.MultiPaxosFact.Proposed;
import dev.faultline.protocols.multipaxos.MultiPaxosFact.Recovered;
import dev.faultline.protocols.multipaxos.MultiPaxosFact.TookSnapshot;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Counts the acknowledged writes that a Multi-Paxos log has lost. */
public final class MultiPaxosLostWritesCollector extends LostLogWritesCollector {
  /** The digest of each snapshot that a server has had, since a restart reports only its slot. */
  private final Map<OwnSnapshot, Long> digests = new HashMap<>();

  private record OwnSnapshot(NodeId server, long slot) {}

  public MultiPaxosLostWritesCollector(List<NodeId> otherStores) {
    super(otherStores, /* leadersAreComplete= */ false);
  }

  @Override
  protected void translate(Fact fact, NodeId node) {
    switch (fact) {
      case Recovered log -> {
        recovered(node, log.lastSlot());
        Long digest = digests.get(new OwnSnapshot(node, log.snapshot()));
        if (digest != null) {
          restoredSnapshot(node, log.snapshot(), digest);
        }
      }
      case Proposed proposal -> proposed(proposal.slot());
      case Accepted value -> stored(node, value.slot(), value.ballot().round(), value.value());
      case Executed value -> executed(node, value.slot(), value.value());
      case Acknowledged write -> acknowledged(write.session(), write.sequence(), write.slot());
      case TookSnapshot(long slot, long digest) -> {
        digests.put(new OwnSnapshot(node, slot), digest);
        tookSnapshot(node, slot, digest);
      }
      case InstalledSnapshot(long slot, long digest) -> {
        digests.put(new OwnSnapshot(node, slot), digest);
        restoredSnapshot(node, slot, digest);
      }
      default -> {}
    }
  }
}
