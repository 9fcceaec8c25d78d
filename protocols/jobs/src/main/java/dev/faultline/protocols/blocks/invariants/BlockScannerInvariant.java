package dev.faultline.protocols.blocks.invariants;

import dev.faultline.check.NamedInvariant;
import dev.faultline.check.Sighting;
import dev.faultline.check.Verdicts;
import dev.faultline.protocols.blocks.BlockFact.CorruptionFound;
import dev.faultline.protocols.blocks.BlockFact.ReplicaDamaged;
import dev.faultline.protocols.blocks.BlockFact.ReplicaDeleted;
import dev.faultline.protocols.blocks.BlockFact.ReplicaStored;
import dev.faultline.protocols.blocks.BlockFact.ScanFinished;
import dev.faultline.trace.Fact;
import dev.faultline.trace.Wiped;
import dev.faultline.values.NodeId;
import dev.faultline.values.NodeIdMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;

/** Checks that no damaged replica goes undetected through a whole scan. */
final class BlockScannerInvariant extends NamedInvariant {
  private static final class Scan {
    final SequencedMap<Integer, Sighting> undetected = new LinkedHashMap<>();
    long startEvent = -1;
  }

  private final NodeIdMap<Scan> scans = new NodeIdMap<>();

  BlockScannerInvariant() {
    super(
        BlockFactSummarizer.GROUP,
        "scrubbing",
        "A damaged replica that nobody reads still counts as live. Unless the scanner finds it, the block has fewer replicas than it seems.",
        List.of(
            ReplicaDamaged.class,
            CorruptionFound.class,
            ReplicaDeleted.class,
            ReplicaStored.class,
            ScanFinished.class,
            Wiped.class));
  }

  @Override
  public void on(Fact fact, NodeId node, Verdicts verdicts) {
    Scan scan = scans.computeIfAbsent(node, first -> new Scan());
    switch (fact) {
      case ReplicaDamaged damage -> scan.undetected.put(damage.block(), verdicts.sighting());
      case CorruptionFound found -> scan.undetected.remove(found.block());
      case ReplicaDeleted deletion -> scan.undetected.remove(deletion.block());
      case ReplicaStored stored -> scan.undetected.remove(stored.block().id());
      case ScanFinished finished -> {
        Map.Entry<Integer, Sighting> oldest = scan.undetected.firstEntry();
        if (oldest != null && oldest.getValue().event() <= scan.startEvent) {
          verdicts.violated(
              List.of(oldest.getValue()),
              "a full scan of %s missed its damaged replica of block %d",
              node,
              oldest.getKey());
        }
        scan.startEvent = verdicts.sighting().event();
      }
      default -> scans.remove(node);
    }
  }
}
