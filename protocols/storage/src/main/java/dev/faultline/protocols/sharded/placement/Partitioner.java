package dev.faultline.protocols.sharded.placement;

import dev.faultline.network.Topology;
import dev.faultline.protocols.sharded.config.ShardedConfig;
import dev.faultline.values.NodeId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/** Maps keys to positions and columns to groups, and divides the table into its initial shards. */
public final class Partitioner {
  private final ShardedConfig config;
  private final List<List<String>> groups;

  public Partitioner(ShardedConfig config) {
    this.config = config;
    this.groups = config.groups();
  }

  public Position position(String key) {
    return Position.of(key, !config.partitioning().isOrdered());
  }

  /** Returns an interval that holds a range of keys; hashing scatters them over all positions. */
  public Interval covering(String from, String to) {
    return config.partitioning().isOrdered()
        ? new Interval(position(from), position(to))
        : Interval.ALL;
  }

  public List<List<String>> groups() {
    return groups;
  }

  /** Returns the index of the group that holds a column of the table. */
  public int group(String column) {
    for (int group = 0; group < groups.size(); group++) {
      if (groups.get(group).contains(column)) {
        return group;
      }
    }
    throw new IllegalArgumentException("the table has no column '" + column + "'");
  }

  /** Returns the initial shards, by position and group, with version 1 and ids from 1. */
  public List<Shard> initialShards(List<NodeId> servers, Topology topology) {
    PlacementPlanner planner = new PlacementPlanner(config, servers, topology);
    List<Position> starts = starts();
    List<Shard> shards = new ArrayList<>();
    // Replica sets are the keys of many maps, which compare one instance faster than equal ones.
    Map<List<NodeId>, List<NodeId>> distinct = new HashMap<>();
    for (int i = 0; i < starts.size(); i++) {
      Interval interval =
          new Interval(starts.get(i), i + 1 < starts.size() ? starts.get(i + 1) : Position.MAX);
      for (int group = 0; group < groups.size(); group++) {
        int id = shards.size() + 1;
        List<NodeId> replicas = distinct.computeIfAbsent(planner.replicasOf(id), List::copyOf);
        shards.add(new Shard(id, 1, group, interval, replicas));
      }
    }
    return List.copyOf(shards);
  }

  private List<Position> starts() {
    int count = Math.ceilDiv(config.shards(), groups.size());
    if (!config.partitioning().isOrdered()) {
      return IntStream.range(0, count)
          .mapToObj(i -> new Position(Position.TOKENS * i / count, ""))
          .toList();
    }
    if (!config.ranges().isEmpty()) {
      return config.ranges().stream().map(range -> position(range.from().orElse(""))).toList();
    }
    long keys = Math.max(count, config.table().rows());
    return IntStream.range(0, count)
        .mapToObj(i -> i == 0 ? Position.MIN : position("k" + (1 + keys * i / count)))
        .toList();
  }
}
