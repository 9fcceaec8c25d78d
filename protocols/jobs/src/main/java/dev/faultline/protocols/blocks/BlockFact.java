package dev.faultline.protocols.blocks;

import dev.faultline.network.Locality;
import dev.faultline.trace.Detection;
import dev.faultline.trace.Fact;
import dev.faultline.trace.Leadership;
import dev.faultline.trace.SilentFact;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.Optional;

/**
 * What the nodes of a block store report about blocks and replicas. Durations are on the reporter's
 * clock.
 */
public sealed interface BlockFact extends Fact {

  /**
   * The first fact of each name node and data node: the argument of {@link
   * BlockStoreClusterSetup#layout(List)}.
   */
  record TopologyLoaded(List<Locality> dataNodes) implements BlockFact, SilentFact {
    public TopologyLoaded {
      dataNodes = List.copyOf(dataNodes);
    }
  }

  // Data nodes. Their facts mirror the disk: a crash neither adds a replica nor loses a stored one.

  /** A blank disk has lost all replicas since the previous start. */
  record DataNodeStarted(boolean blankDisk) implements BlockFact {}

  /**
   * A replica is durable, and replaces the node's previous one. After an append it also holds
   * {@code base}, as a prefix.
   */
  record ReplicaStored(Block block, Optional<Block> base) implements BlockFact {
    @Override
    public String describe() {
      return "stored " + block;
    }
  }

  record ReplicaDeleted(int block) implements BlockFact {}

  /**
   * A fault damaged a replica at this virtual time. The node does not act on it, and reports it by
   * its next heartbeat or disk access.
   */
  record ReplicaDamaged(int block, long atNanos) implements BlockFact, SilentFact {}

  /** A checksum did not match; the suspect is the reporting node itself. */
  record CorruptionFound(int block, boolean byScanner, NodeId suspect)
      implements BlockFact, Detection {}

  /**
   * The node read a replica for a client or a copy. The content of a damaged replica has a wrong
   * digest.
   */
  record ReplicaServed(long requestedStamp, Block content) implements BlockFact {
    @Override
    public String describe() {
      return "served " + content + " for stamp " + requestedStamp;
    }
  }

  record CopyStarted(Block block, List<NodeId> targets) implements BlockFact {
    public CopyStarted {
      targets = List.copyOf(targets);
    }
  }

  record CopyEnded(Block block, List<NodeId> targets, boolean succeeded) implements BlockFact {
    public CopyEnded {
      targets = List.copyOf(targets);
    }
  }

  /** The scanner has verified each replica that the node has had since the previous such fact. */
  record ScanFinished() implements BlockFact, SilentFact {}

  /**
   * The node executes the commands of a name node with this epoch, or has first heard of the epoch.
   */
  record CommandsAccepted(long epoch) implements BlockFact, SilentFact {}

  // Clients.

  /**
   * The name node confirmed the commit of a block, which each node of the pipeline had
   * acknowledged.
   */
  record BlockAcknowledged(Block block, List<NodeId> pipeline) implements BlockFact {
    public BlockAcknowledged {
      pipeline = List.copyOf(pipeline);
    }
  }

  record PipelineFailed(int block, NodeId node) implements BlockFact {}

  /**
   * A write continues under a new stamp; {@code survivors} of the pipeline's nodes are no
   * replacements.
   */
  record PipelineRecovered(
      int block, long stamp, boolean append, int survivors, List<NodeId> pipeline)
      implements BlockFact {
    public PipelineRecovered {
      pipeline = List.copyOf(pipeline);
    }
  }

  record BlockRead(Block requested, Block content, NodeId from) implements BlockFact {}

  // All name nodes, whether active or not.

  /**
   * The first incarnation knows all data nodes and preloaded replicas; later ones know none, and
   * are in safe mode.
   */
  record NameNodeStarted(boolean safeMode) implements BlockFact {}

  record BecameActive(long term) implements BlockFact, Leadership {
    @Override
    public String describe() {
      return "became the active name node in epoch " + term;
    }
  }

  record BecameStandby() implements BlockFact {}

  /**
   * Safe mode ended by the operator, or after the threshold had been met for {@code
   * extensionNanos}.
   */
  record SafeModeLeft(int reported, int total, long extensionNanos, boolean forced)
      implements BlockFact {}

  /** A full block report arrived, also a periodic one. */
  record NodeRegistered(NodeId node) implements BlockFact {}

  record NodeExpired(NodeId node, long silentNanos) implements BlockFact, SilentFact {}

  /** A data node has become stale, or has been heard from again. */
  record StalenessChanged(NodeId node, boolean stale) implements BlockFact, SilentFact {}

  /** A check for dead nodes found this one stale, and left it live. */
  record NodeKeptLive(NodeId node, long silentNanos) implements BlockFact, SilentFact {}

  /**
   * An edit committed a version. Every name node reports it, also on replay; the first reports are
   * in the order of {@code txid}.
   */
  record BlockCommitted(long txid, Block block, List<NodeId> pipeline)
      implements BlockFact, SilentFact {
    public BlockCommitted {
      pipeline = List.copyOf(pipeline);
    }
  }

  /**
   * An edit deleted a block's file, or abandoned a new block. It is repeated like {@link
   * BlockCommitted}.
   */
  record BlockRemoved(long txid, int block) implements BlockFact, SilentFact {}

  // The active name node.

  /** Follows {@link NodeExpired}, or {@link BecameActive} for the nodes that expired before. */
  record NodeDeclaredDead(NodeId suspect) implements BlockFact, Detection {}

  /**
   * The arguments and the result of the placement policy. {@code unusable} has the candidates that
   * it was refused.
   */
  record TargetsChosen(
      int block,
      int count,
      Optional<NodeId> writer,
      List<NodeId> existing,
      List<NodeId> targets,
      List<NodeId> unusable)
      implements BlockFact, SilentFact {
    public TargetsChosen {
      existing = List.copyOf(existing);
      targets = List.copyOf(targets);
      unusable = List.copyOf(unusable);
    }
  }

  /**
   * A block entered or left the queue for re-replication, or its live count changed there. A new
   * active name node starts with an empty queue.
   */
  record ReplicationNeeded(int block, int live, boolean needed) implements BlockFact, SilentFact {}

  /**
   * A round begins, in which blocks are queued. The facts of its decisions follow in the same
   * event.
   */
  record ReplicationRound(int liveNodes) implements BlockFact, SilentFact {}

  /** The round passed over a block that has no free source or no target. */
  record ReplicationDeferred(int block) implements BlockFact, SilentFact {}

  /**
   * The counts of the copies that are queued for the source, and pending in the cluster, include
   * this one.
   */
  record ReplicationScheduled(
      int block,
      NodeId source,
      List<NodeId> targets,
      int live,
      int queuedAtSource,
      int pendingCopies)
      implements BlockFact {
    public ReplicationScheduled {
      targets = List.copyOf(targets);
    }
  }

  record ReplicationTimedOut(int block, long ageNanos) implements BlockFact {}

  record ExcessChosen(int block, NodeId node, List<NodeId> holders) implements BlockFact {
    public ExcessChosen {
      holders = List.copyOf(holders);
    }
  }
}
