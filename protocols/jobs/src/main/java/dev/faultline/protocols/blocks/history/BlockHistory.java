package dev.faultline.protocols.blocks.history;

import dev.faultline.protocols.blocks.Block;
import dev.faultline.protocols.blocks.placement.DataNodeSets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The committed versions of one block, and its replicas on the disks of the data nodes. */
public final class BlockHistory {
  private record Replica(int node, Block written, Optional<Block> prefix) {
    boolean holds(@Nullable Block version) {
      return written.equals(version) || (prefix.isPresent() && prefix.get().equals(version));
    }
  }

  private final int id;
  private final List<Block> versions = new ArrayList<>(1);
  private final List<Replica> intact = new ArrayList<>(4);

  /** The replicas that faults have ever wiped or damaged. */
  private final List<Replica> destroyed = new ArrayList<>(0);

  private int[] damaged = {};
  private int[] knownCorrupt = {};
  private boolean removed;

  BlockHistory(int id) {
    this.id = id;
  }

  public int id() {
    return id;
  }

  /** Returns whether the block is committed, and part of a file. */
  public boolean exists() {
    return !removed && !versions.isEmpty();
  }

  /** Returns the latest version of a block that {@link #exists}. */
  public Block current() {
    return versions.getLast();
  }

  /** Returns the version that was committed with a stamp. */
  public Optional<Block> version(long stamp) {
    for (int i = versions.size() - 1; i >= 0; i--) {
      if (versions.get(i).stamp() == stamp) {
        return Optional.of(versions.get(i));
      }
    }
    return Optional.empty();
  }

  /** Returns the nodes, up or down, with an intact replica of the current version. */
  public int[] holders() {
    return nodesWith(existingVersion(), intact);
  }

  public boolean isStoredOrLostToFault(Block version, int node) {
    return DataNodeSets.contains(nodesWith(version, intact), node)
        || DataNodeSets.contains(nodesWith(version, destroyed), node);
  }

  /** Returns the nodes with a damaged replica that they have not detected. */
  public int[] latentlyCorrupt() {
    return DataNodeSets.filter(damaged, node -> !DataNodeSets.contains(knownCorrupt, node));
  }

  public boolean isDamagedOn(int node) {
    return DataNodeSets.contains(damaged, node);
  }

  /** Returns the number of replicas on disks, including stale and damaged ones. */
  public int replicasOnDisk() {
    return intact.size() + damaged.length;
  }

  void commit(Block version) {
    versions.add(version);
  }

  void remove() {
    removed = true;
  }

  void store(int node, Block written, Optional<Block> prefix) {
    delete(node);
    intact.add(new Replica(node, written, prefix));
  }

  void delete(int node) {
    intact.removeIf(replica -> replica.node == node);
    if (isDamagedOn(node)) {
      damaged = DataNodeSets.without(damaged, node);
      knownCorrupt = DataNodeSets.without(knownCorrupt, node);
    }
  }

  void wipe(int node) {
    for (Replica replica : intact) {
      if (replica.node == node) {
        destroyed.add(replica);
      }
    }
    delete(node);
  }

  void damage(int node) {
    wipe(node);
    damaged = DataNodeSets.with(damaged, node);
  }

  void detectCorruption(int node) {
    knownCorrupt = DataNodeSets.with(knownCorrupt, node);
  }

  private @Nullable Block existingVersion() {
    return exists() ? current() : null;
  }

  private static int[] nodesWith(@Nullable Block version, List<Replica> replicas) {
    int[] nodes = new int[replicas.size()];
    int count = 0;
    for (Replica replica : replicas) {
      if (replica.holds(version)) {
        nodes[count++] = replica.node;
      }
    }
    return count == nodes.length ? nodes : Arrays.copyOf(nodes, count);
  }
}
