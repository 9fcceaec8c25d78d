package dev.faultline.protocols.blocks.namenode;

import dev.faultline.protocols.blocks.InitialBlockPlacement;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The replicas that registered data nodes have reported. A preloaded block takes no memory until
 * its replicas change.
 */
final class ReplicaMap {

  record Replica(int node, long stamp, boolean corrupt) {}

  private final InitialBlockPlacement layout;

  /** The number of preloaded blocks whose replicas are known without a report. */
  private final int knownBlocks;

  private final Map<Integer, List<Replica>> changed = new LinkedHashMap<>();

  /** The blocks of each node, other than those that the layout gives it. */
  private final Map<Integer, Set<Integer>> addedToNode = new HashMap<>();

  ReplicaMap(InitialBlockPlacement layout, int knownBlocks) {
    this.layout = layout;
    this.knownBlocks = knownBlocks;
  }

  /** Returns a block's replicas; the caller must not change the list. */
  List<Replica> of(int block) {
    List<Replica> replicas = changed.get(block);
    if (replicas == null) {
      replicas = new ArrayList<>(3);
      if (block < knownBlocks) {
        for (int node : layout.holders(block)) {
          replicas.add(new Replica(node, 0, false));
        }
      }
    }
    return replicas;
  }

  @Nullable Replica find(int block, int node) {
    for (Replica replica : of(block)) {
      if (replica.node() == node) {
        return replica;
      }
    }
    return null;
  }

  /** Replaces a node's replica, or removes it for null, and returns whether that is a change. */
  boolean set(int block, int node, @Nullable Replica replica) {
    Replica previous = find(block, node);
    if (Objects.equals(previous, replica)) {
      return false;
    }
    List<Replica> replicas = of(block);
    replicas.remove(previous);
    if (replica == null) {
      addedTo(node).remove(block);
    } else {
      replicas.add(replica);
      if (!layout.holds(node, block)) {
        addedTo(node).add(block);
      }
    }
    if (replicas.isEmpty() && block >= knownBlocks) {
      changed.remove(block);
    } else {
      changed.put(block, replicas);
    }
    return true;
  }

  /** Includes a block in {@link #changedBlocks} after a change in the namespace. */
  void markChanged(int block) {
    if (block < knownBlocks) {
      changed.put(block, of(block));
    }
  }

  /** Returns the blocks that may have too few or too many replicas. */
  Set<Integer> changedBlocks() {
    return changed.keySet();
  }

  /** Returns a superset of the blocks of which a node has a replica. */
  int[] candidatesOn(int node) {
    return IntStream.concat(
            layout.blocksOf(node), addedTo(node).stream().mapToInt(Integer::intValue))
        .toArray();
  }

  private Set<Integer> addedTo(int node) {
    return addedToNode.computeIfAbsent(node, first -> new LinkedHashSet<>());
  }
}
