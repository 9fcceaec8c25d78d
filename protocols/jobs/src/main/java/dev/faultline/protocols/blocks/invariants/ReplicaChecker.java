package dev.faultline.protocols.blocks.invariants;

import dev.faultline.protocols.blocks.BlockFact.BlockAcknowledged;
import dev.faultline.protocols.blocks.BlockFact.BlockRead;
import dev.faultline.protocols.blocks.BlockFact.ExcessChosen;
import dev.faultline.protocols.blocks.BlockFact.ReplicaServed;
import dev.faultline.protocols.blocks.BlockStoreClusterSetup;
import dev.faultline.protocols.blocks.history.BlockStoreHistory;
import dev.faultline.protocols.kit.CheckedProperty;
import dev.faultline.protocols.kit.PropertyChecker;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.stream.Stream;

/** Compares each fact with what the disks held just before it. */
final class ReplicaChecker extends PropertyChecker {
  final CheckedProperty durability =
      declare(
          "durability",
          "An acknowledged block must survive the loss of all but one of its replicas, so the store may neither skip nor discard a replica that it needs.");
  final CheckedProperty noCorruptReplica =
      declare(
          "no-corrupt-replica",
          "Checksums must tell damaged replicas from intact ones, or readers get wrong data and re-replication spreads it.");
  final CheckedProperty replicationConverges =
      declare(
              "replication-converges",
              "Once faults end, every surviving block must return to its replication factor. Missing replicas risk a loss, and surplus ones fill disks.")
          .checkedAtRest();

  private final BlockStoreHistory history;
  private final BlockDurabilityInvariant replicas;
  private final NoCorruptReplicaInvariant contents;
  private final ReplicationConvergenceInvariant finalState;

  ReplicaChecker(BlockStoreClusterSetup cluster) {
    super(
        Stream.<Class<? extends Fact>>concat(
                BlockStoreHistory.FACTS.stream(),
                Stream.of(
                    BlockAcknowledged.class,
                    ExcessChosen.class,
                    ReplicaServed.class,
                    BlockRead.class))
            .toList());
    this.history = new BlockStoreHistory(cluster);
    this.replicas = new BlockDurabilityInvariant(durability, cluster, history);
    this.contents = new NoCorruptReplicaInvariant(noCorruptReplica, cluster, history);
    this.finalState = new ReplicationConvergenceInvariant(cluster, history);
  }

  private CheckedProperty declare(String name, String reason) {
    return property("block-store/" + name, reason).mayBeIdle().claims(BlockFactSummarizer::of);
  }

  @Override
  protected void check(Fact fact, NodeId node) {
    if (!history.isReplay(fact)) {
      replicas.check(fact, node);
      contents.check(fact, node);
      replicationConverges.evaluated();
      history.apply(fact, node);
    }
  }

  @Override
  protected void checkAtRest() {
    finalState.firstProblem().ifPresent(replicationConverges::violated);
  }
}
