package dev.faultline.campaign.score;

import java.util.List;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;

/**
 * How many times faster a search strategy finds flaws than random search. It is the mean number of
 * seeds that random search needed, divided by the mean number that the strategy needed. For several
 * flaws it is the geometric mean of the ratios. A value above 1 means that the strategy is better.
 *
 * <p>A campaign that found nothing counts as having needed all its seeds, which favours the
 * strategy that missed the flaw. The confidence interval is Tukey's jackknife over campaigns, on
 * the logarithm of the ratio. Campaigns are paired, because the k-th campaign of every strategy has
 * the same seeds.
 *
 * @param low the lower end of the 95 % confidence interval; 0 for a single campaign
 * @param high its upper end; infinite for a single campaign
 */
public record Ratio(double value, double low, double high) {
  private static final double CONFIDENCE = 0.95;
  private static final int ALL_CAMPAIGNS = -1;

  /**
   * Computes the ratio and its confidence interval.
   *
   * @param random the results of random search, by flaw
   * @param other those of the other strategy, for the same flaws and as many campaigns
   */
  static Ratio of(List<StrategyResults> random, List<StrategyResults> other) {
    int campaigns = random.get(0).hunts().size();
    double logarithm = logRatio(random, other, ALL_CAMPAIGNS);
    double margin = Double.POSITIVE_INFINITY;
    if (campaigns > 1) {
      double[] withoutOne =
          IntStream.range(0, campaigns)
              .mapToDouble(omitted -> logRatio(random, other, omitted))
              .toArray();
      double mean = DoubleStream.of(withoutOne).average().orElseThrow();
      double squares = DoubleStream.of(withoutOne).map(each -> (each - mean) * (each - mean)).sum();
      // The seeds until a failure are skewed: with n - 1 degrees of freedom, five campaigns cover
      // only 92 %.
      margin =
          StudentT.criticalValue(CONFIDENCE, Math.max(1, campaigns - 2))
              * StrictMath.sqrt(squares * (campaigns - 1) / campaigns);
    }
    return new Ratio(
        StrictMath.exp(logarithm),
        StrictMath.exp(logarithm - margin),
        StrictMath.exp(logarithm + margin));
  }

  private static double logRatio(
      List<StrategyResults> random, List<StrategyResults> other, int omitted) {
    return IntStream.range(0, random.size())
        .mapToDouble(flaw ->
            StrictMath.log(seeds(random.get(flaw), omitted) / seeds(other.get(flaw), omitted)))
        .average()
        .orElseThrow();
  }

  private static double seeds(StrategyResults results, int omitted) {
    return IntStream.range(0, results.hunts().size())
        .filter(campaign -> campaign != omitted)
        .mapToDouble(campaign -> results.hunts().get(campaign).seeds())
        .sum();
  }

  /** Returns whether there were enough campaigns for a confidence interval. */
  public boolean hasInterval() {
    return Double.isFinite(high);
  }

  /** Returns whether the strategy is significantly faster than random search. */
  public boolean isBetter() {
    return low > 1;
  }

  /** Returns whether the strategy is significantly slower than random search. */
  public boolean isWorse() {
    return high < 1;
  }
}
