package dev.faultline.protocols.blocks.invariants;

import dev.faultline.protocols.blocks.Block;
import dev.faultline.protocols.blocks.BlockFact.BlockRead;
import dev.faultline.protocols.blocks.BlockFact.CorruptionFound;
import dev.faultline.protocols.blocks.BlockFact.ReplicaServed;
import dev.faultline.protocols.blocks.BlockFact.ReplicaStored;
import dev.faultline.protocols.blocks.BlockStoreClusterSetup;
import dev.faultline.protocols.blocks.history.BlockStoreHistory;
import dev.faultline.protocols.kit.CheckedProperty;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;

/**
 * Checks that only committed content is served and copied, and that only damage fails a checksum.
 */
final class NoCorruptReplicaInvariant {
  private final CheckedProperty property;
  private final BlockStoreClusterSetup cluster;
  private final BlockStoreHistory history;

  NoCorruptReplicaInvariant(
      CheckedProperty property, BlockStoreClusterSetup cluster, BlockStoreHistory history) {
    this.property = property;
    this.cluster = cluster;
    this.history = history;
  }

  void check(Fact fact, NodeId node) {
    switch (fact) {
      case ReplicaServed served -> checkServed(served.content(), node);
      case BlockRead read -> checkServed(read.content(), read.from());
      case ReplicaStored stored ->
          property.require(
              !differsFromCommit(stored.block()),
              () ->
                  node
                      + " stored block "
                      + stored.block().id()
                      + " with other content than was committed");
      case CorruptionFound found ->
          property.require(
              history.block(found.block()).isDamagedOn(cluster.indexOf(node)),
              () ->
                  node + " reported its intact replica of block " + found.block() + " as corrupt");
      default -> {}
    }
  }

  private void checkServed(Block content, NodeId server) {
    property.require(
        !differsFromCommit(content),
        () -> server + " served block " + content.id() + " with other content than was committed");
  }

  private boolean differsFromCommit(Block content) {
    return !history.block(content.id()).version(content.stamp()).orElse(content).equals(content);
  }
}
