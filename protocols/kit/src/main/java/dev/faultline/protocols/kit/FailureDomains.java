package dev.faultline.protocols.kit;

import dev.faultline.network.Locality;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntPredicate;
import java.util.function.ToIntFunction;
import java.util.function.UnaryOperator;
import org.apiguardian.api.API;

/**
 * Spreads replicas over failure domains: over regions first, then over zones, then over racks.
 * Servers are identified by their index. Immutable.
 */
@API(status = API.Status.STABLE)
public final class FailureDomains {
  /** Each maps a location to its domain at one level, the widest first. */
  private static final List<UnaryOperator<Locality>> LEVELS =
      List.of(
          at -> new Locality(at.region(), "", ""),
          at -> new Locality(at.region(), at.zone(), ""),
          at -> at);

  private final List<Locality> locations;
  private final int[] locationOfServer;
  private final int[] serversAt;

  private FailureDomains(List<Locality> servers) {
    Map<Locality, Integer> indexes = new LinkedHashMap<>();
    locationOfServer = new int[servers.size()];
    for (int server = 0; server < servers.size(); server++) {
      indexes.putIfAbsent(servers.get(server), indexes.size());
      locationOfServer[server] = indexes.getOrDefault(servers.get(server), 0);
    }
    locations = List.copyOf(indexes.keySet());
    serversAt = new int[locations.size()];
    for (int location : locationOfServer) {
      serversAt[location]++;
    }
  }

  /** Returns the domains of servers with these locations. */
  public static FailureDomains of(List<Locality> servers) {
    return new FailureDomains(servers);
  }

  /**
   * Chooses the servers for the replicas of one item. Each is the most preferred server among those
   * that share the fewest domains with the ones chosen before.
   *
   * @param count the number of replicas; all servers are chosen if there are fewer
   * @param first returns the most preferred server that is eligible, such as {@code eligible ->
   *     ring.first(key, eligible)}
   * @return the servers in the order in which they were chosen
   */
  public List<Integer> choose(int count, ToIntFunction<IntPredicate> first) {
    List<Integer> chosen = new ArrayList<>();
    BitSet taken = new BitSet();
    int[] free = serversAt.clone();
    long[] overlaps = new long[locations.size()];
    while (chosen.size() < Math.min(count, locationOfServer.length)) {
      long least = leastOverlap(overlaps, free);
      int server =
          first.applyAsInt(each -> !taken.get(each) && overlaps[locationOfServer[each]] == least);
      chosen.add(server);
      taken.set(server);
      free[locationOfServer[server]]--;
      for (int location = 0; location < overlaps.length; location++) {
        overlaps[location] +=
            overlap(locations.get(location), locations.get(locationOfServer[server]));
      }
    }
    return chosen;
  }

  private static long leastOverlap(long[] overlaps, int[] free) {
    long least = Long.MAX_VALUE;
    for (int location = 0; location < overlaps.length; location++) {
      if (free[location] > 0) {
        least = Math.min(least, overlaps[location]);
      }
    }
    return least;
  }

  /** Orders the locations for one more replica, beginning with those that spread replicas best. */
  public static Comparator<Locality> fewestSharedWith(Collection<Locality> replicas) {
    return Comparator.comparingLong(candidate -> {
      long sum = 0;
      for (Locality replica : replicas) {
        sum += overlap(candidate, replica);
      }
      return sum;
    });
  }

  /** Gives each level 20 bits, so that in a sum no number of shared racks outweighs a zone. */
  private static long overlap(Locality one, Locality other) {
    if (!one.region().equals(other.region())) {
      return 0;
    }
    if (!one.zone().equals(other.zone())) {
      return 1L << 40;
    }
    return (1L << 40) + (1L << 20) + (one.rack().equals(other.rack()) ? 1 : 0);
  }

  /**
   * Returns the rack of each server for a placement rule that knows only one level, as in HDFS: its
   * domain at the widest level at which the servers differ. Replicas that such a rule separates are
   * then separated at all narrower levels too.
   */
  @API(status = API.Status.INTERNAL)
  public static List<Locality> asRacks(List<Locality> servers) {
    return LEVELS.stream()
        .map(level -> servers.stream().map(level).toList())
        .filter(domains -> domains.stream().distinct().count() > 1)
        .findFirst()
        .orElse(servers);
  }
}
