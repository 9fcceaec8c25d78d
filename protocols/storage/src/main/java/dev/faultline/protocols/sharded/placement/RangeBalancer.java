package dev.faultline.protocols.sharded.placement;

import dev.faultline.network.Locality;
import dev.faultline.protocols.kit.FailureDomains;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Spreads each range over the failure domains. Then evens out the number of replicas per server by
 * replacing single replicas, which copies little, and then the leaders among each range's replicas,
 * which copies nothing. Servers are indexes.
 */
final class RangeBalancer {
  private static final int REMOVED = -1;

  private final List<Locality> locations;
  private final List<int[]> ranges;
  private final int[] held;
  private final int[] led;

  private RangeBalancer(List<int[]> ranges, List<Locality> locations) {
    this.ranges = ranges;
    this.locations = locations;
    held = new int[locations.size()];
    led = new int[locations.size()];
  }

  /** Changes the replicas of each range in place; -1 stands for a server that was removed. */
  static void balance(List<int[]> ranges, List<Locality> locations) {
    new RangeBalancer(ranges, locations).run();
  }

  private void run() {
    ranges.stream()
        .flatMapToInt(IntStream::of)
        .filter(server -> server != REMOVED)
        .forEach(server -> held[server]++);
    ranges.forEach(this::replaceRemoved);
    if (locations.stream().distinct().count() > 1) {
      ranges.forEach(this::spread);
    }
    evenOut(held, this::shedReplica);
    ranges.forEach(replicas -> led[replicas[0]]++);
    evenOut(led, this::shedLeader);
  }

  private interface Step {
    /** Takes load in one range off a server that has this much; returns whether it could. */
    boolean shed(int[] replicas, int load);
  }

  /** Relieves the most loaded servers first, until no step reduces a difference. */
  private void evenOut(int[] loads, Step step) {
    boolean changed = true;
    while (changed) {
      changed = false;
      for (int load = IntStream.of(loads).max().orElseThrow(); hasRoom(loads, load); load--) {
        for (int i = 0; i < ranges.size() && hasRoom(loads, load); i++) {
          changed |= step.shed(ranges.get(i), load);
        }
      }
    }
  }

  /** Returns whether any server could take one unit and still have less than this load. */
  private static boolean hasRoom(int[] loads, int load) {
    for (int other : loads) {
      if (other + 1 < load) {
        return true;
      }
    }
    return false;
  }

  private void replaceRemoved(int[] replicas) {
    for (int place = 0; place < replicas.length; place++) {
      if (replicas[place] == REMOVED) {
        replicas[place] = bestServer(replicas, place);
        held[replicas[place]]++;
      }
    }
  }

  private void spread(int[] replicas) {
    for (int place = 0; place < replicas.length; place++) {
      int best = bestServer(replicas, place);
      if (fewestSharedWith(others(replicas, place)).compare(best, replicas[place]) < 0) {
        replace(replicas, place, best);
      }
    }
  }

  private void replace(int[] replicas, int place, int server) {
    held[replicas[place]]--;
    held[server]++;
    replicas[place] = server;
  }

  private boolean shedReplica(int[] replicas, int load) {
    for (int place = 0; place < replicas.length; place++) {
      if (held[replicas[place]] == load) {
        int best = bestServer(replicas, place);
        if (held[best] + 1 < load) {
          replace(replicas, place, best);
          return true;
        }
      }
    }
    return false;
  }

  private boolean shedLeader(int[] replicas, int load) {
    int leader = replicas[0];
    if (led[leader] != load) {
      return false;
    }
    int place =
        IntStream.range(0, replicas.length)
            .reduce(0, (a, b) -> led[replicas[b]] < led[replicas[a]] ? b : a);
    if (led[replicas[place]] + 1 >= load) {
      return false;
    }
    replicas[0] = replicas[place];
    replicas[place] = leader;
    led[leader]--;
    led[replicas[0]]++;
    return true;
  }

  /** Returns the least loaded server that shares the fewest domains with the other replicas. */
  private int bestServer(int[] replicas, int place) {
    List<Integer> others = others(replicas, place);
    return IntStream.range(0, held.length)
        .boxed()
        .filter(server -> !others.contains(server))
        .min(fewestSharedWith(others).thenComparingInt(server -> held[server]))
        .orElseThrow();
  }

  private static List<Integer> others(int[] replicas, int place) {
    return IntStream.range(0, replicas.length)
        .filter(i -> i != place && replicas[i] != REMOVED)
        .mapToObj(i -> replicas[i])
        .toList();
  }

  private Comparator<Integer> fewestSharedWith(List<Integer> servers) {
    return Comparator.comparing(
        locations::get,
        FailureDomains.fewestSharedWith(servers.stream().map(locations::get).toList()));
  }
}
