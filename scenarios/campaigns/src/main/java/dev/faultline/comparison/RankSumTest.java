package dev.faultline.comparison;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The Mann-Whitney test, by its normal approximation with the correction for ties (Lehmann,
 * Nonparametrics, chapter 1).
 */
final class RankSumTest {
  private RankSumTest() {}

  /** Returns by how many standard errors the first values rank lower; 0 if all values are equal. */
  static double zScore(List<Double> lower, List<Double> higher) {
    long surplus = 0;
    for (double one : lower) {
      for (double other : higher) {
        surplus += Integer.signum(Double.compare(other, one));
      }
    }
    if (surplus == 0) {
      return 0;
    }
    double count = (double) lower.size() + higher.size();
    long ties =
        Stream.concat(lower.stream(), higher.stream())
            .collect(Collectors.groupingBy(value -> value, Collectors.counting()))
            .values()
            .stream()
            .mapToLong(equal -> equal * equal * equal - equal)
            .sum();
    // The surplus is 2U - mn, so its variance is four times that of U.
    double variance =
        (double) lower.size()
            * higher.size()
            / 3
            * (count + 1 - (double) ties / (count * (count - 1)));
    return (double) surplus / StrictMath.sqrt(variance);
  }
}
