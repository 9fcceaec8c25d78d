package dev.faultline.protocols.leaderless.ring;

import dev.faultline.network.Locality;
import dev.faultline.protocols.hashing.Member;
import dev.faultline.protocols.hashing.Ring;
import dev.faultline.protocols.kit.FailureDomains;
import dev.faultline.protocols.leaderless.config.QuorumConfig;
import dev.faultline.values.NodeId;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Places keys on fixed members. Cassandra's SimpleStrategy ignores failure domains, and its
 * NetworkTopologyStrategy places the replicas of each region. Dynamo, and a replication factor for
 * several regions together, spread them over all domains.
 */
final class ReplicationStrategy {
  private final List<? extends RingMember> members;
  private final Ring ring;
  private final int replicas;

  /** The replication factor of each region, for NetworkTopologyStrategy; otherwise empty. */
  private final SortedMap<String, Integer> factors = new TreeMap<>();

  private final Map<String, Integer> zonesByRegion = new HashMap<>();

  private final Map<String, Integer> racksByRegion = new HashMap<>();
  private final Optional<FailureDomains> spread;

  /** The replicas of each range that has been looked up. */
  private final List<@Nullable List<NodeId>> placed;

  ReplicationStrategy(List<? extends RingMember> members, QuorumConfig config) {
    this.members = members;
    this.replicas = config.replicas();
    this.ring =
        new Ring(
            members.stream().map(member -> new Member(member.tokenSeed(), 1)).toList(),
            config.server().numTokens());
    this.placed = new ArrayList<>(Collections.nCopies(ring.ranges(), null));
    factors.putAll(config.replicasByRegion());
    List<Locality> locations = members.stream().map(RingMember::locality).toList();
    locations.stream()
        .distinct()
        .forEach(rack -> racksByRegion.merge(rack.region(), 1, Integer::sum));
    locations.stream()
        .map(at -> new Locality(at.region(), at.zone(), ""))
        .distinct()
        .forEach(zone -> zonesByRegion.merge(zone.region(), 1, Integer::sum));
    boolean spreads =
        factors.isEmpty() && config.spreadsReplicas() && locations.stream().distinct().count() > 1;
    if (spreads && !config.isDynamo() && racksByRegion.size() == 1) {
      factors.put(locations.getFirst().region(), replicas);
    }
    spread =
        spreads && factors.isEmpty() ? Optional.of(FailureDomains.of(locations)) : Optional.empty();
  }

  Stream<List<NodeId>> replicasOfRanges() {
    return ring.keysOfRanges().mapToObj(this::replicas);
  }

  List<NodeId> replicas(long token) {
    int range = ring.rangeOf(token);
    List<NodeId> found = placed.get(range);
    if (found == null) {
      found = List.copyOf(place(token));
      placed.set(range, found);
    }
    return found;
  }

  private List<NodeId> place(long token) {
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

  /**
   * Uses a zone or a rack again only as often as the region has more replicas than it has those.
   */
  private List<NodeId> replicasIn(String region, int factor, long token) {
    Set<String> zones = new HashSet<>();
    Set<Locality> racks = new HashSet<>();
    int zoneRepeats = factor - zonesByRegion.getOrDefault(region, 0);
    int rackRepeats = factor - racksByRegion.getOrDefault(region, 0);
    int[] taken = {0};
    return walk(
        token,
        factor,
        member -> {
          Locality at = member.locality();
          if (!at.region().equals(region)
              || (zones.contains(at.zone()) && taken[0] - zones.size() >= zoneRepeats)
              || (racks.contains(at) && taken[0] - racks.size() >= rackRepeats)) {
            return false;
          }
          zones.add(at.zone());
          racks.add(at);
          taken[0]++;
          return true;
        });
  }

  /** Offers each member once, clockwise from a token, until enough are accepted. */
  List<NodeId> walk(long token, int count, Predicate<RingMember> accepts) {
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

  /** Returns the servers that hold a range under {@code former}, but not under this strategy. */
  Stream<NodeId> displacedFrom(ReplicationStrategy former) {
    return ring.keysOfRanges()
        .boxed()
        .flatMap(token ->
            former.replicas(token).stream().filter(node -> !replicas(token).contains(node)))
        .distinct();
  }
}
