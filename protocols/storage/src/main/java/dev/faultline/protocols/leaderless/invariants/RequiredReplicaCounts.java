package dev.faultline.protocols.leaderless.invariants;

import dev.faultline.protocols.leaderless.config.ConsistencyLevel;
import dev.faultline.protocols.leaderless.config.QuorumConfig;
import dev.faultline.protocols.leaderless.ring.TokenRing;
import dev.faultline.values.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * The replicas that a consistency level stands for: a number in all, and a number in some regions.
 */
record RequiredReplicaCounts(int total, Map<String, Integer> byRegion) {
  /** That of a request which relied on hints or fallback servers. */
  static final RequiredReplicaCounts NONE = anywhere(0);

  private static RequiredReplicaCounts anywhere(int total) {
    return new RequiredReplicaCounts(total, Map.of());
  }

  /** Returns the requirement of a level, or of {@code count} replicas if there is no level. */
  static RequiredReplicaCounts of(
      Optional<ConsistencyLevel> level, int count, String region, QuorumConfig config) {
    if (level.isEmpty()) {
      return anywhere(count);
    }
    if (level.get().dependsOnRegions() && !config.replicasByRegion().isEmpty()) {
      return regional(level.get(), region, config);
    }
    return anywhere(
        switch (level.get()) {
          case ANY, ONE, LOCAL_ONE -> 1;
          case TWO -> 2;
          case THREE -> 3;
          case QUORUM, LOCAL_QUORUM, EACH_QUORUM -> config.replicas() / 2 + 1;
          case ALL -> config.replicas();
        });
  }

  private static RequiredReplicaCounts regional(
      ConsistencyLevel level, String local, QuorumConfig config) {
    Map<String, Integer> counts = new TreeMap<>();
    config
        .replicasByRegion()
        .forEach((region, factor) -> {
          if (level == ConsistencyLevel.EACH_QUORUM || region.equals(local)) {
            counts.put(region, level == ConsistencyLevel.LOCAL_ONE ? 1 : factor / 2 + 1);
          }
        });
    return new RequiredReplicaCounts(
        counts.values().stream().mapToInt(Integer::intValue).sum(), counts);
  }

  /** Returns whether enough of the replicas pass a test. */
  boolean isMet(List<NodeId> replicas, Predicate<NodeId> counts, TokenRing ring) {
    List<NodeId> counted = new ArrayList<>(replicas);
    counted.removeIf(counts.negate());
    for (Map.Entry<String, Integer> needed : byRegion.entrySet()) {
      if (counted.stream().filter(node -> ring.region(node).equals(needed.getKey())).count()
          < needed.getValue()) {
        return false;
      }
    }
    return counted.size() >= total;
  }

  /** Returns whether any two sets of replicas that meet the two requirements overlap. */
  boolean intersects(RequiredReplicaCounts other, QuorumConfig config) {
    for (Map.Entry<String, Integer> factor : config.replicasByRegion().entrySet()) {
      if (byRegion.getOrDefault(factor.getKey(), 0)
              + other.byRegion.getOrDefault(factor.getKey(), 0)
          > factor.getValue()) {
        return true;
      }
    }
    return total + other.total > config.replicas();
  }
}
