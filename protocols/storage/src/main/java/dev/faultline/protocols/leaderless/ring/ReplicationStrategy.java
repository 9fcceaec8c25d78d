package dev.faultline.protocols.leaderless.ring;

import dev.faultline.network.Locality;
import dev.faultline.protocols.hashing.Member;
import dev.faultline.protocols.hashing.Ring;
import dev.faultline.protocols.kit.FailureDomains;
import dev.faultline.protocols.leaderless.config.QuorumConfig;
import dev.faultline.values.NodeId;
import dev.faultline.values.Semantics;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Places keys on fixed members. Cassandra's SimpleStrategy ignores failure domains, and its
 * NetworkTopologyStrategy places the replicas of each region. Dynamo, and a replication factor for
 * several regions together, spread them over all domains.
 */
final class ReplicationStrategy {
  private final List<Endpoint> members;
  private final Ring ring;
  private final int replicas;

  /** The replication factor of each region, for NetworkTopologyStrategy; otherwise empty. */
  private final SortedMap<String, Integer> factors = new TreeMap<>();

  private final Map<NodeId, Locality> racks = new HashMap<>();
  private final Map<String, Integer> racksByRegion = new HashMap<>();
  private final Optional<FailureDomains> spread;

  ReplicationStrategy(List<Endpoint> members, QuorumConfig config, Semantics semantics) {
    this.members = members;
    this.replicas = config.replicas();
    this.ring =
        new Ring(
            members.stream().map(member -> new Member(member.node(), 1)).toList(),
            config.server().numTokens());
    Map<String, List<Endpoint>> regions =
        members.stream()
            .collect(
                Collectors.groupingBy(
                    member -> member.locality().region(), TreeMap::new, Collectors.toList()));
    boolean zonesFirst = semantics.isAtLeast(Semantics.V6);
    regions.forEach((region, inRegion) -> assignRacks(region, inRegion, zonesFirst));
    factors.putAll(config.replicasByRegion());
    List<Locality> locations = members.stream().map(Endpoint::locality).toList();
    boolean spreads =
        factors.isEmpty()
            && config.spreadsReplicas(semantics)
            && locations.stream().distinct().count() > 1;
    if (spreads && !config.isDynamo() && regions.size() == 1) {
      factors.put(locations.getFirst().region(), replicas);
    }
    spread =
        spreads && factors.isEmpty() ? Optional.of(FailureDomains.of(locations)) : Optional.empty();
  }

  /** Before semantics 6, racks of one zone count as racks like those of different zones. */
  private void assignRacks(String region, List<Endpoint> inRegion, boolean zonesFirst) {
    List<Locality> locations = inRegion.stream().map(Endpoint::locality).toList();
    List<Locality> assigned = zonesFirst ? FailureDomains.asRacks(locations) : locations;
    for (int i = 0; i < inRegion.size(); i++) {
      racks.put(inRegion.get(i).node(), assigned.get(i));
    }
    racksByRegion.put(region, (int) assigned.stream().distinct().count());
  }

  List<NodeId> replicas(long token) {
    if (spread.isPresent()) {
      return spread.get().choose(replicas, eligible -> ring.first(token, eligible)).stream()
          .map(index -> members.get(index).node())
          .toList();
    }
    if (factors.isEmpty()) {
      return walk(token, replicas, member -> true);
    }
    List<NodeId> found = new ArrayList<>();
    factors.forEach((region, factor) -> found.addAll(replicasIn(region, factor, token)));
    return found;
  }

  /** Uses a rack again only as often as the region has more replicas than racks. */
  private List<NodeId> replicasIn(String region, int factor, long token) {
    Set<Locality> used = new HashSet<>();
    int[] repeats = {factor - racksByRegion.getOrDefault(region, 0)};
    return walk(
        token,
        factor,
        member ->
            member.locality().region().equals(region)
                && (used.add(Objects.requireNonNull(racks.get(member.node())))
                    || repeats[0]-- > 0));
  }

  /** Offers each member once, clockwise from a token, until enough are accepted. */
  List<NodeId> walk(long token, int count, Predicate<Endpoint> accepts) {
    List<NodeId> found = new ArrayList<>(count);
    BitSet offered = new BitSet();
    ring.first(
        token,
        index -> {
          if (!offered.get(index) && accepts.test(members.get(index))) {
            found.add(members.get(index).node());
          }
          offered.set(index);
          return found.size() == count;
        });
    return found;
  }
}
