package dev.faultline.campaign.score;

import dev.faultline.campaign.search.Search;
import dev.faultline.simulation.Flaw;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/**
 * How quickly campaigns find the flaws of a protocol, and whether they raise false alarms.
 *
 * @param tallies the results for each flaw and search strategy, ordered by flaw and then by
 *     strategy
 * @param patrols the results of the correct protocol, ordered by strategy and then by base
 *     scenario, the plain one first
 * @param shrunk by flaw id, the sizes of the shrunk failures of the check that found the flaw most
 *     often; absent for a flaw that was not found
 */
public record Score(
    ScorePlan plan,
    List<StrategyResults> tallies,
    List<ControlRunResult> patrols,
    SortedMap<String, List<ShrunkFailureSize>> shrunk) {
  public Score {
    tallies = List.copyOf(tallies);
    patrols = List.copyOf(patrols);
  }

  /**
   * Returns whether the score is a failure: a campaign of the first search strategy missed a flaw,
   * or the correct protocol had a false alarm or no passing seed.
   */
  public boolean isWanting() {
    return of(plan.searches().getFirst()).stream().anyMatch(tally -> !tally.isCaught())
        || patrols.stream().anyMatch(patrol -> patrol.counts().failed() > 0)
        || patrols.stream().anyMatch(patrol -> patrol.counts().passed() == 0);
  }

  /** Returns the median of a flaw's shrunk failures in the given order; empty if there are none. */
  Optional<ShrunkFailureSize> medianShrunk(Flaw flaw, Comparator<ShrunkFailureSize> order) {
    List<ShrunkFailureSize> sorted =
        shrunk.getOrDefault(flaw.id(), List.of()).stream().sorted(order).toList();
    return sorted.isEmpty() ? Optional.empty() : Optional.of(sorted.get((sorted.size() - 1) / 2));
  }

  /** Returns the results of one search strategy, one entry per flaw. */
  public List<StrategyResults> of(Search search) {
    return tallies.stream().filter(tally -> tally.search() == search).toList();
  }

  /** Returns a strategy's speedup over random search for all flaws, if random search ran. */
  public Optional<Ratio> overall(Search search) {
    List<StrategyResults> random = of(Search.RANDOM);
    return random.isEmpty() ? Optional.empty() : Optional.of(Ratio.of(random, of(search)));
  }

  /** Returns a strategy's speedup over random search for one flaw, if random search ran. */
  public Optional<Ratio> ratio(StrategyResults tally) {
    return of(Search.RANDOM).stream()
        .filter(random -> random.flaw().equals(tally.flaw()))
        .findFirst()
        .map(random -> Ratio.of(List.of(random), List.of(tally)));
  }
}
