package dev.faultline.campaign.score;

import dev.faultline.random.KeyedRandom;
import dev.faultline.values.Hash;
import java.util.Arrays;
import java.util.List;

/**
 * How many times faster a search strategy finds flaws than random search. It is the mean number of
 * seeds that random search needed, divided by the mean number that the strategy needed. For several
 * flaws it is the geometric mean of the ratios. A value above 1 means that the strategy is better.
 *
 * <p>A campaign that found nothing counts as having needed all its seeds, which favours the
 * strategy that missed the flaw. The confidence interval is a bootstrap over campaigns (Efron 1979,
 * percentile method). Campaigns are paired, because the k-th campaign of every strategy has the
 * same seeds.
 *
 * @param low the lower end of the 95 % confidence interval
 * @param high its upper end
 */
public record Ratio(double value, double low, double high) {
  private static final int RESAMPLES = 4000;
  private static final long NAME = Hash.of("bootstrap");

  /**
   * Computes the ratio and its confidence interval.
   *
   * @param random the results of random search, by flaw
   * @param other those of the other strategy, for the same flaws and as many campaigns
   */
  static Ratio of(List<StrategyResults> random, List<StrategyResults> other) {
    int campaigns = random.get(0).hunts().size();
    KeyedRandom draws = new KeyedRandom(NAME);
    double[] resampled = new double[RESAMPLES];
    int[] chosen = new int[campaigns];
    for (int i = 0; i < RESAMPLES; i++) {
      Arrays.setAll(chosen, place -> draws.nextInt(campaigns));
      resampled[i] = ratio(random, other, chosen);
    }
    Arrays.sort(resampled);
    Arrays.setAll(chosen, place -> place);
    return new Ratio(
        ratio(random, other, chosen),
        resampled[(int) (RESAMPLES * 0.025)],
        resampled[(int) (RESAMPLES * 0.975)]);
  }

  private static double ratio(
      List<StrategyResults> random, List<StrategyResults> other, int[] campaigns) {
    double logarithms = 0;
    for (int i = 0; i < random.size(); i++) {
      double one = seeds(random.get(i), campaigns);
      double two = seeds(other.get(i), campaigns);
      logarithms += StrictMath.log(one / two);
    }
    return StrictMath.exp(logarithms / random.size());
  }

  private static double seeds(StrategyResults tally, int[] campaigns) {
    long seeds = 0;
    for (int campaign : campaigns) {
      seeds += tally.hunts().get(campaign).seeds();
    }
    return seeds;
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
