package dev.faultline.protocols.sharded.invariants;

import dev.faultline.network.Domain.Extent;
import dev.faultline.network.Locality;
import dev.faultline.protocols.hashing.Member;
import dev.faultline.protocols.hashing.Ring;
import dev.faultline.protocols.sharded.config.Partitioning;
import dev.faultline.protocols.sharded.placement.Shard;
import dev.faultline.values.Hash;
import dev.faultline.values.NodeId;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** States what a balanced placement is, independently of the planner that has to find one. */
final class BalancedPlacementOracle {
  private final List<Shard> shards;
  private final List<NodeId> members;
  private final Function<NodeId, Locality> localities;
  private final Map<NodeId, Integer> held = new HashMap<>();
  private final Map<NodeId, Integer> led = new HashMap<>();

  BalancedPlacementOracle(
      List<Shard> shards, List<NodeId> members, Function<NodeId, Locality> localities) {
    this.shards = shards;
    this.members = members;
    this.localities = localities;
    for (Shard shard : shards) {
      shard.replicas().forEach(server -> held.merge(server, 1, Integer::sum));
      led.merge(shard.replicas().getFirst(), 1, Integer::sum);
    }
  }

  /** Describes the first shard that a single step would place better. */
  Optional<String> defect(Partitioning partitioning) {
    Function<Shard, Optional<String>> leaderRule =
        switch (partitioning) {
          case RANGE, COLUMN_GROUP -> shard -> betterLeader(shard, shard.replicas());
          case HASH -> shard -> betterLeader(shard, members);
          case CONSISTENT_HASH -> ringRule();
        };
    return shards.stream()
        .flatMap(shard ->
            betterReplica(shard, partitioning.isOrdered())
                .or(() -> leaderRule.apply(shard))
                .map(problem -> shard + " is misplaced: " + problem)
                .stream())
        .findFirst();
  }

  private Optional<String> betterReplica(Shard shard, boolean balancesReplicas) {
    List<NodeId> candidates =
        members.stream().filter(server -> !shard.replicas().contains(server)).toList();
    for (NodeId replica : shard.replicas()) {
      List<Locality> others =
          shard.replicas().stream()
              .filter(other -> !other.equals(replica))
              .map(localities)
              .toList();
      int[] sharing = sharing(replica, others);
      for (NodeId candidate : candidates) {
        int[] wouldShare = sharing(candidate, others);
        int level = Arrays.mismatch(wouldShare, sharing);
        if (level >= 0 && wouldShare[level] < sharing[level]) {
          return Optional.of(
              candidate
                  + " in place of "
                  + replica
                  + " would spread it better over the "
                  + List.of(Extent.values()).get(level).plural());
        }
        if (balancesReplicas && level < 0 && isUneven(held, replica, candidate)) {
          return Optional.of(replica + " holds at least two shards more than " + candidate);
        }
      }
    }
    return Optional.empty();
  }

  private Optional<String> betterLeader(Shard shard, List<NodeId> candidates) {
    NodeId leader = shard.replicas().getFirst();
    return candidates.stream()
        .filter(other -> isUneven(led, leader, other))
        .findFirst()
        .map(other -> leader + " leads at least two shards more than " + other);
  }

  private Function<Shard, Optional<String>> ringRule() {
    Ring ring =
        new Ring(
            members.stream().map(server -> new Member(server, 1)).toList(), Ring.KETAMA_POINTS);
    return shard ->
        Optional.of(members.get(ring.first(Hash.mix(shard.id()), any -> true)))
            .filter(owner -> !owner.equals(shard.replicas().getFirst()))
            .map(owner -> owner + " follows it on the ring");
  }

  private static boolean isUneven(Map<NodeId, Integer> counts, NodeId more, NodeId fewer) {
    return counts.getOrDefault(more, 0) > counts.getOrDefault(fewer, 0) + 1;
  }

  /** Counts the locations that share a server's region, its zone, and its rack. */
  private int[] sharing(NodeId server, List<Locality> others) {
    Locality at = localities.apply(server);
    int[] counts = new int[Extent.values().length];
    for (Locality other : others) {
      if (other.region().equals(at.region())) {
        counts[0]++;
        counts[1] += other.zone().equals(at.zone()) ? 1 : 0;
        counts[2] += other.equals(at) ? 1 : 0;
      }
    }
    return counts;
  }
}
