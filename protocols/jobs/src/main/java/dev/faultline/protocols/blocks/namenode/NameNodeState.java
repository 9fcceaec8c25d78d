package dev.faultline.protocols.blocks.namenode;

import dev.faultline.node.Context;
import dev.faultline.protocols.blocks.Block;
import dev.faultline.protocols.blocks.BlockMessage;
import dev.faultline.protocols.blocks.BlockStoreClusterSetup;
import dev.faultline.protocols.blocks.namespace.Namespace;
import dev.faultline.protocols.blocks.placement.PlacementPolicy;
import dev.faultline.values.NodeId;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/** What a name node knows whether it is active or not. */
record NameNodeState(
    Context<BlockMessage> context,
    BlockStoreClusterSetup cluster,
    PlacementPolicy policy,
    Namespace namespace,
    ReplicaMap replicas,
    DataNodeManager dataNodes) {

  /** Returns whether a replica has the committed version, and is not known to be corrupt. */
  boolean isValid(ReplicaMap.@Nullable Replica replica, Block committed) {
    return replica != null
        && !replica.corrupt()
        && !cluster.rules().isStale(replica.stamp(), committed.stamp());
  }

  /** Returns the nodes that pass a filter and have a valid replica. */
  int[] validHolders(Block committed, IntPredicate filter) {
    List<ReplicaMap.Replica> all = replicas.of(committed.id());
    int[] holders = new int[all.size()];
    int count = 0;
    for (ReplicaMap.Replica replica : all) {
      if (isValid(replica, committed) && filter.test(replica.node())) {
        holders[count++] = replica.node();
      }
    }
    return count == holders.length ? holders : Arrays.copyOf(holders, count);
  }

  NodeId nodeAt(int index) {
    return cluster.dataNodes().get(index);
  }
}
