package dev.faultline.protocols.sharded.invariants;

import dev.faultline.check.ViolationMessage;
import dev.faultline.network.Domain.Extent;
import dev.faultline.network.Locality;
import dev.faultline.protocols.hashing.Member;
import dev.faultline.protocols.hashing.Ring;
import dev.faultline.protocols.sharded.config.Partitioning;
import dev.faultline.protocols.sharded.placement.Shard;
import dev.faultline.values.Hash;
import dev.faultline.values.NodeId;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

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
  Optional<ViolationMessage> defect(Partitioning partitioning) {
    Function<Shard, Optional<ViolationMessage>> leaderRule =
        switch (partitioning) {
          case RANGE, COLUMN_GROUP -> shard -> betterLeader(shard, shard.replicas());
          case HASH -> shard -> betterLeader(shard, members);
          case CONSISTENT_HASH -> ringRule();
        };
    return shards.stream()
        .flatMap(shard ->
            betterReplica(shard, partitioning.isOrdered())
                .or(() -> leaderRule.apply(shard))
                .map(problem -> problem.withPrefix(shard + " is misplaced: "))
                .stream())
        .findFirst();
  }

  private Optional<ViolationMessage> betterReplica(Shard shard, boolean balancesReplicas) {
    List<NodeId> candidates =
        members.stream().filter(server -> !shard.replicas().contains(server)).toList();
    for (NodeId replica : shard.replicas()) {
      List<Locality> others =
          shard.replicas().stream()
              .filter(other -> !other.equals(replica))
              .map(localities)
              .toList();
      Map<Extent, Integer> sharing = sharing(replica, others);
      for (NodeId candidate : candidates) {
        Map<Extent, Integer> wouldShare = sharing(candidate, others);
        Extent widest = widestDifference(wouldShare, sharing);
        if (widest != null
            && wouldShare.getOrDefault(widest, 0) < sharing.getOrDefault(widest, 0)) {
          return Optional.of(
              ViolationMessage.of(
                  "%s in place of %s would spread it better over the %s",
                  candidate, replica, widest.plural()));
        }
        if (balancesReplicas && widest == null && isUneven(held, replica, candidate)) {
          return Optional.of(
              ViolationMessage.of("%s holds at least two shards more than %s", replica, candidate));
        }
      }
    }
    return Optional.empty();
  }

  private Optional<ViolationMessage> betterLeader(Shard shard, List<NodeId> candidates) {
    NodeId leader = shard.replicas().getFirst();
    return candidates.stream()
        .filter(other -> isUneven(led, leader, other))
        .findFirst()
        .map(other ->
            ViolationMessage.of("%s leads at least two shards more than %s", leader, other));
  }

  private Function<Shard, Optional<ViolationMessage>> ringRule() {
    Ring ring =
        new Ring(
            members.stream().map(server -> new Member(server, 1)).toList(), Ring.KETAMA_POINTS);
    return shard ->
        Optional.of(members.get(ring.first(Hash.mix(shard.id()), any -> true)))
            .filter(owner -> !owner.equals(shard.replicas().getFirst()))
            .map(owner ->
                ViolationMessage.of(
                    "%s is next on the hash ring, and so must be its leader", owner));
  }

  private static boolean isUneven(Map<NodeId, Integer> counts, NodeId more, NodeId fewer) {
    return counts.getOrDefault(more, 0) > counts.getOrDefault(fewer, 0) + 1;
  }

  /** Counts the locations that share a server's region, its zone, and its rack. */
  private Map<Extent, Integer> sharing(NodeId server, List<Locality> others) {
    Locality at = localities.apply(server);
    Map<Extent, Integer> counts = new EnumMap<>(Extent.class);
    for (Locality other : others) {
      if (other.region().equals(at.region())) {
        counts.merge(Extent.REGION, 1, Integer::sum);
        counts.merge(Extent.ZONE, other.zone().equals(at.zone()) ? 1 : 0, Integer::sum);
        counts.merge(Extent.RACK, other.equals(at) ? 1 : 0, Integer::sum);
      }
    }
    return counts;
  }

  private static @Nullable Extent widestDifference(
      Map<Extent, Integer> one, Map<Extent, Integer> other) {
    for (Extent extent : Extent.values()) {
      if (!one.getOrDefault(extent, 0).equals(other.getOrDefault(extent, 0))) {
        return extent;
      }
    }
    return null;
  }
}
