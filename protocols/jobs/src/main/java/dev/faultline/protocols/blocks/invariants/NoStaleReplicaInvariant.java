package dev.faultline.protocols.blocks.invariants;

import dev.faultline.check.NamedInvariant;
import dev.faultline.check.Verdicts;
import dev.faultline.protocols.blocks.Block;
import dev.faultline.protocols.blocks.BlockFact.BlockRead;
import dev.faultline.protocols.blocks.BlockFact.ReplicaServed;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.List;

/** Checks that readers and copies get the generation stamp that the name node gave them. */
final class NoStaleReplicaInvariant extends NamedInvariant {
  NoStaleReplicaInvariant() {
    super(
        BlockFactSummarizer.GROUP,
        "no-stale-replica",
        "A replica that missed a write has an older generation stamp. Whoever reads or copies it loses acknowledged data.",
        List.of(ReplicaServed.class, BlockRead.class));
  }

  @Override
  public void on(Fact fact, NodeId node, Verdicts verdicts) {
    if (fact instanceof ReplicaServed served) {
      check(node, served.content(), served.requestedStamp(), verdicts);
    } else if (fact instanceof BlockRead read) {
      check(read.from(), read.content(), read.requested().stamp(), verdicts);
    }
  }

  private static void check(NodeId server, Block content, long stamp, Verdicts verdicts) {
    if (content.stamp() != stamp) {
      violated(
          verdicts,
          "%s served block %d with generation stamp %d instead of %d",
          server,
          content.id(),
          content.stamp(),
          stamp);
    }
  }
}
