package dev.faultline.campaign.score;

import dev.faultline.campaign.search.Search;
import dev.faultline.simulation.Flaw;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The results of one search strategy for one flaw.
 *
 * @param hunts the result of each campaign, in order
 */
public record StrategyResults(Flaw flaw, Search search, List<FlawSearchResult> hunts) {
  public StrategyResults {
    hunts = List.copyOf(hunts);
  }

  /** How many campaigns found the flaw. */
  public int caught() {
    return (int) hunts.stream().filter(FlawSearchResult::isCaught).count();
  }

  /** Returns whether every campaign found the flaw. */
  public boolean isCaught() {
    return caught() == hunts.size();
  }

  /**
   * Returns a quantile of the number of seeds that the campaigns needed to find the flaw. A
   * campaign that found nothing counts as its number of seeds plus one, so the result exceeds the
   * seed limit if too few campaigns succeeded.
   *
   * @param share in [0, 1]: 0.5 for the median
   */
  public int seedsAt(double share) {
    List<Integer> sorted =
        hunts.stream()
            .map(hunt -> hunt.isCaught() ? hunt.seeds() : hunt.seeds() + 1)
            .sorted()
            .toList();
    int rank = (int) Math.ceil(share * sorted.size());
    return sorted.get(Math.max(0, rank - 1));
  }

  /** Returns the median wall-clock time of the campaigns, in nanoseconds. */
  public long medianNanos() {
    List<Long> sorted = hunts.stream().map(FlawSearchResult::wallNanos).sorted().toList();
    return sorted.get((sorted.size() - 1) / 2);
  }

  /** How often each check was the one that found the flaw, the most frequent first. */
  public List<Map.Entry<String, Long>> checks() {
    TreeMap<String, Long> counts =
        hunts.stream()
            .flatMap(hunt -> hunt.caught().stream())
            .collect(
                Collectors.groupingBy(
                    FlawSearchResult.Caught::check, TreeMap::new, Collectors.counting()));
    return counts.entrySet().stream()
        .sorted(Map.Entry.<String, Long>comparingByValue(Comparator.reverseOrder()))
        .toList();
  }

  /** Formats {@link #checks}, such as {@code linearizable 4×, raft/log-matching 1×}. */
  String foundBy() {
    return checks().stream()
        .map(check -> check.getKey() + " " + check.getValue() + "×")
        .collect(Collectors.joining(", "));
  }
}
