package dev.faultline.protocols.clocks.causality;

import java.util.Arrays;
import java.util.List;

/**
 * How a scalar clock orders all pairs of some events.
 *
 * @param inverted the causal pairs whose effect has a lower timestamp than its cause
 * @param tied the causal pairs with equal timestamps
 * @param concurrent the pairs in which neither event happened before the other
 * @param concurrentOrdered the concurrent pairs with different timestamps
 */
record EventPairOrderCounts(long inverted, long tied, long concurrent, long concurrentOrdered) {
  /**
   * Counts exactly, in O(servers × log events) per event. It visits events by descending timestamp,
   * so the visited events in the causal past of the next one are its inversions.
   */
  static EventPairOrderCounts of(List<CausalEvent> events, int servers, ScalarClock clock) {
    List<CausalEvent> sorted = events.stream().sorted(clock.reversed()).toList();
    EventSet visited = new EventSet(events, servers);
    long inverted = 0;
    long causalTies = 0;
    long allTies = 0;
    int to = 0;
    while (to < sorted.size()) {
      int from = to;
      while (to < sorted.size() && clock.compare(sorted.get(from), sorted.get(to)) == 0) {
        to++;
      }
      List<CausalEvent> equal = sorted.subList(from, to);
      long higher = visited.countBefore(equal);
      equal.forEach(visited::add);
      inverted += higher;
      causalTies += visited.countBefore(equal) - higher;
      allTies += pairs(equal.size());
    }
    long concurrent = pairs(events.size()) - visited.countBefore(events);
    return new EventPairOrderCounts(
        inverted, causalTies, concurrent, concurrent - (allTies - causalTies));
  }

  private static long pairs(long events) {
    return events * (events - 1) / 2;
  }

  /** A Fenwick tree for each server, because a causal past is a prefix of each server's events. */
  private static final class EventSet {
    private final int[][] trees;

    EventSet(List<CausalEvent> candidates, int servers) {
      int[] last = new int[servers];
      for (CausalEvent event : candidates) {
        last[event.server] = Math.max(last[event.server], event.position());
      }
      trees = Arrays.stream(last).mapToObj(size -> new int[size + 1]).toArray(int[][]::new);
    }

    void add(CausalEvent event) {
      int[] tree = trees[event.server];
      for (int i = event.position(); i < tree.length; i += i & -i) {
        tree[i]++;
      }
    }

    /** Counts the pairs in which a member happened before one of these events. */
    long countBefore(List<CausalEvent> effects) {
      long count = 0;
      for (CausalEvent effect : effects) {
        for (int server = 0; server < trees.length; server++) {
          int before = effect.pastAt(server) - (server == effect.server ? 1 : 0);
          for (int i = Math.min(before, trees[server].length - 1); i > 0; i -= i & -i) {
            count += trees[server][i];
          }
        }
      }
      return count;
    }
  }
}
