package dev.faultline.protocols.blocks.invariants;

import dev.faultline.check.FactAssertion;
import dev.faultline.check.InvariantGroupSettings;
import dev.faultline.protocols.blocks.Block;
import dev.faultline.protocols.blocks.BlockFact.BlockAcknowledged;
import dev.faultline.protocols.blocks.BlockFact.BlockCommitted;
import dev.faultline.protocols.blocks.BlockFact.BlockRead;
import dev.faultline.protocols.blocks.BlockFact.CopyEnded;
import dev.faultline.protocols.blocks.BlockFact.CopyStarted;
import dev.faultline.protocols.blocks.BlockFact.CorruptionFound;
import dev.faultline.protocols.blocks.BlockFact.ExcessChosen;
import dev.faultline.protocols.blocks.BlockFact.NodeExpired;
import dev.faultline.protocols.blocks.BlockFact.NodeKeptLive;
import dev.faultline.protocols.blocks.BlockFact.ReplicaDamaged;
import dev.faultline.protocols.blocks.BlockFact.ReplicaDeleted;
import dev.faultline.protocols.blocks.BlockFact.ReplicaServed;
import dev.faultline.protocols.blocks.BlockFact.ReplicaStored;
import dev.faultline.protocols.blocks.BlockFact.ReplicationDeferred;
import dev.faultline.protocols.blocks.BlockFact.ReplicationRound;
import dev.faultline.protocols.blocks.BlockFact.ReplicationScheduled;
import dev.faultline.protocols.blocks.BlockFact.ReplicationTimedOut;
import dev.faultline.protocols.blocks.BlockFact.SafeModeLeft;
import dev.faultline.protocols.blocks.BlockFact.TargetsChosen;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.Optional;

/** Says what a fact asserts about one block or one node, for the explanation of a violation. */
final class BlockFactSummarizer {
  /** A run need not use every mechanism of the store. */
  static final InvariantGroupSettings GROUP =
      InvariantGroupSettings.of("block-store", BlockFactSummarizer::of).mayBeIdle();

  private BlockFactSummarizer() {}

  static Optional<FactAssertion> of(Fact fact, NodeId node) {
    return switch (fact) {
      case BlockCommitted commit -> about(commit.block());
      case BlockAcknowledged ack -> about(ack.block());
      case ReplicaStored stored -> about(stored.block());
      case ReplicaServed served -> about(served.content());
      case BlockRead read -> about(read.content());
      case CopyStarted copy -> about(copy.block());
      case CopyEnded copy -> about(copy.block());
      case ReplicaDeleted deletion -> about(deletion.block(), "deleted");
      case ReplicaDamaged damage -> about(damage.block(), "corrupt");
      case CorruptionFound found -> about(found.block(), "corrupt");
      case TargetsChosen choice -> about(choice.block(), "to " + choice.targets());
      case ExcessChosen excess -> about(excess.block(), "over-replicated");
      case ReplicationScheduled copy -> about(copy.block(), "under-replicated");
      case ReplicationDeferred copy -> about(copy.block(), "under-replicated");
      case ReplicationTimedOut copy -> about(copy.block(), "under-replicated");
      case ReplicationRound round -> Optional.of(new FactAssertion(node.name(), "repairing"));
      case SafeModeLeft left -> Optional.of(new FactAssertion(node.name(), "out of safe mode"));
      case NodeExpired expiry -> Optional.of(new FactAssertion(expiry.node().name(), "dead"));
      case NodeKeptLive kept -> Optional.of(new FactAssertion(kept.node().name(), "live"));
      default -> Optional.empty();
    };
  }

  private static Optional<FactAssertion> about(Block block) {
    return about(block.id(), "stamp " + block.stamp());
  }

  private static Optional<FactAssertion> about(int block, String value) {
    return Optional.of(new FactAssertion("block " + block, value));
  }
}
