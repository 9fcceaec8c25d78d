package dev.faultline.protocols.balancer.health;

import dev.faultline.values.Hash;
import dev.faultline.values.NodeId;
import java.util.Comparator;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Deterministic subsetting: each group of callers shuffles the hosts in the same way, and each
 * caller takes a different slice. Source: Beyer and others, "Site Reliability Engineering", chapter
 * 20.
 */
public final class DeterministicSubsetting {
  DeterministicSubsetting() {}

  /** Returns a caller's sorted subset of each priority level. Callers are named like c1 or b2. */
  public static List<NodeId> of(NodeId caller, List<NodeId> hosts, RoutingSettings routing) {
    int size = routing.subset().most();
    if (size >= hosts.size()) {
      return hosts;
    }
    int number = Integer.parseInt(caller.name().substring(1)) - 1;
    return hosts.stream()
        .collect(Collectors.groupingBy(routing::priority, TreeMap::new, Collectors.toList()))
        .values()
        .stream()
        .flatMap(level -> slice(number, level, Math.min(size, level.size())))
        .sorted()
        .toList();
  }

  private static Stream<NodeId> slice(int caller, List<NodeId> hosts, int size) {
    int subsets = hosts.size() / size;
    long round = Hash.mix(caller / subsets);
    return hosts.stream()
        .sorted(Comparator.comparingLong(host -> Hash.mix(round ^ host.key())))
        .skip((long) (caller % subsets) * size)
        .limit(size);
  }
}
