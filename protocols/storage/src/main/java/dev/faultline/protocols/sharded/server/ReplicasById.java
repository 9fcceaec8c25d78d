package dev.faultline.protocols.sharded.server;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A sorted map for frequent lookups: with many shards, each node of a tree is a cache miss. */
final class ReplicasById {
  private final List<ShardReplica> replicas = new ArrayList<>();
  private int[] ids = new int[1];

  @Nullable ShardReplica get(int id) {
    int index = indexOf(id);
    return index < 0 ? null : replicas.get(index);
  }

  /** Adds a replica, or replaces the one with the same id. */
  void put(ShardReplica replica) {
    int id = replica.shard().id();
    remove(id);
    int index = ~indexOf(id);
    if (ids.length == replicas.size()) {
      ids = Arrays.copyOf(ids, 2 * ids.length);
    }
    System.arraycopy(ids, index, ids, index + 1, replicas.size() - index);
    ids[index] = id;
    replicas.add(index, replica);
  }

  void remove(int id) {
    int index = indexOf(id);
    if (index >= 0) {
      replicas.remove(index);
      System.arraycopy(ids, index + 1, ids, index, replicas.size() - index);
    }
  }

  void clear() {
    replicas.clear();
  }

  /** Returns the replicas by id; callers must not change the list. */
  List<ShardReplica> values() {
    return replicas;
  }

  private int indexOf(int id) {
    return Arrays.binarySearch(ids, 0, replicas.size(), id);
  }
}
