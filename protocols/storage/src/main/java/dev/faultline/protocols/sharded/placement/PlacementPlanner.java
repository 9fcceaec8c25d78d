package dev.faultline.protocols.sharded.placement;

import dev.faultline.network.Locality;
import dev.faultline.network.Topology;
import dev.faultline.protocols.hashing.Member;
import dev.faultline.protocols.hashing.Modulo;
import dev.faultline.protocols.hashing.Placement;
import dev.faultline.protocols.hashing.Ring;
import dev.faultline.protocols.kit.FailureDomains;
import dev.faultline.protocols.sharded.config.Partitioning;
import dev.faultline.protocols.sharded.config.ShardedConfig;
import dev.faultline.values.Hash;
import dev.faultline.values.NodeId;
import java.util.Collection;
import java.util.List;
import java.util.stream.IntStream;

/** Decides which of a given set of servers should hold each shard. */
public final class PlacementPlanner {
  /** A shard, and the replicas that it should have instead of its own. */
  public record Relocation(Shard shard, List<NodeId> to) {}

  private final ShardedConfig config;
  private final List<NodeId> servers;
  private final List<Locality> locations;
  private final FailureDomains domains;
  private final Placement placement;

  /** Creates a planner for at least as many servers as a shard has replicas. */
  public PlacementPlanner(ShardedConfig config, Collection<NodeId> members, Topology topology) {
    this.config = config;
    servers = alternatingDomains(members, topology);
    locations = servers.stream().map(topology::locality).toList();
    domains = FailureDomains.of(locations);
    placement =
        config.partitioning() == Partitioning.CONSISTENT_HASH
            ? new Ring(
                servers.stream().map(server -> new Member(server, 1)).toList(), Ring.KETAMA_POINTS)
            : new Modulo(servers.size());
  }

  /** Lists servers of different failure domains in turn, so that neighbours can be replicas. */
  private static List<NodeId> alternatingDomains(Collection<NodeId> members, Topology topology) {
    List<NodeId> sorted = members.stream().distinct().sorted().toList();
    Placement inOrder = new Modulo(sorted.size());
    return FailureDomains.of(sorted.stream().map(topology::locality).toList())
        .choose(sorted.size(), eligible -> inOrder.first(0, eligible))
        .stream()
        .map(sorted::get)
        .toList();
  }

  /** Returns the moves that balance all shards of the table; after them it returns none. */
  public List<Relocation> plan(List<Shard> shards) {
    List<List<NodeId>> wanted =
        config.partitioning().isOrdered()
            ? balanced(shards)
            : shards.stream().map(shard -> replicasOf(shard.id())).toList();
    return IntStream.range(0, shards.size())
        .mapToObj(i -> new Relocation(shards.get(i), wanted.get(i)))
        .filter(move -> !move.to().equals(move.shard().replicas()))
        .toList();
  }

  /** Returns the replicas of a hash slot, or the initial ones of a range. */
  List<NodeId> replicasOf(int shardId) {
    long key = placement instanceof Ring ? Hash.mix(shardId) : shardId - 1;
    return domains.choose(config.replicas(), eligible -> placement.first(key, eligible)).stream()
        .map(servers::get)
        .toList();
  }

  private List<List<NodeId>> balanced(List<Shard> shards) {
    List<int[]> ranges =
        shards.stream()
            .map(shard -> shard.replicas().stream().mapToInt(servers::indexOf).toArray())
            .toList();
    RangeBalancer.balance(ranges, locations);
    return ranges.stream()
        .map(replicas -> IntStream.of(replicas).mapToObj(servers::get).toList())
        .toList();
  }
}
