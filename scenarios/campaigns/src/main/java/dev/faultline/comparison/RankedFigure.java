package dev.faultline.comparison;

import dev.faultline.random.NormalQuantile;
import dev.faultline.reports.plot.SeedSpread;
import dev.faultline.scenario.NetworkSection;
import dev.faultline.scenario.Scenario;
import dev.faultline.servicelevel.Significance;
import java.util.List;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;

/**
 * A figure by which systems are ranked, the most important first, and the test of whether it
 * differs by more than seeds alone explain.
 *
 * <p>The margins for few seeds are wide, because a fault is one event however many operations it
 * hits. From seed to seed, the same Raft cluster loses 13 % to 31 % of its operations to slow
 * elections, and has a p99 of 47 ms to 206 ms under partitions. Near saturation, the p50 of the
 * same two servers is 117 ms to 416 ms.
 */
public enum RankedFigure {
  AVAILABILITY("higher availability"),
  P99("a lower p99"),
  P50("a lower p50");

  /** With fewer seeds, not even ranges without any overlap pass the rank-sum test. */
  public static final int SEEDS_FOR_RANK_TEST = 7;

  /** The number of seeds to propose where fewer leave the ranking open. */
  public static final int SUGGESTED_SEEDS = 10;

  /**
   * A crash may hit the leader under half of the seeds. With fewer seeds than these, it does so in
   * all runs of one system and in none of the other's more than once in a hundred comparisons.
   */
  private static final int SEEDS_AGAINST_BAD_LUCK = 4;

  private static final double MIN_Z_SCORE = 3;

  /** The accepted chance that the rank test separates any pair of many equal systems. */
  private static final double FAMILYWISE_ERROR_RATE = 0.01;

  /** However certain a smaller difference is, it is no reason to choose a system. */
  private static final double MIN_RATIO = 1.05;

  private static final double MIN_RATIO_FEW_SEEDS = 1.25;

  /** Two seeds are too often close to each other by chance. */
  private static final int MIN_SEEDS_FOR_SPREAD = 3;

  /** The gap between two ranges, times the seeds after the first, must exceed this many widths. */
  private static final double MIN_GAP_IN_WIDTHS = 3;

  static final double LARGE_LOST_SHARE = 0.05;
  private static final double HUGE_LOST_SHARE = 0.3;
  private static final double LARGE_LOSS_RATIO = 4;
  private static final double LARGE_LATENCY_RATIO = 4;

  /** A percentile needs this many operations above it. */
  private static final int MIN_TAIL = 10;

  /**
   * What one seed measured.
   *
   * @param due the scheduled operations; at least one
   * @param p50 nanoseconds; infinite if too few operations succeeded, like {@code p99}
   * @param isDisturbed whether the run has faults or may lose messages
   * @param mayBeUnlucky whether it had an outage that another seed might have spared it
   */
  public record Sample(
      long due, long succeeded, double p50, double p99, boolean isDisturbed, boolean mayBeUnlucky) {
    public static Sample of(
        Scenario scenario, long due, long succeeded, double p50, double p99, boolean mayBeUnlucky) {
      NetworkSection network = scenario.network();
      boolean isCalm =
          scenario.faults().isEmpty()
              && network.loss().isNone()
              && network.burst().isEmpty()
              && network.links().stream()
                  .allMatch(link -> link.loss().isEmpty() && link.burst().isEmpty());
      return new Sample(due, succeeded, p50, p99, !isCalm, mayBeUnlucky && !isCalm);
    }
  }

  private final String advantage;

  RankedFigure(String advantage) {
    this.advantage = advantage;
  }

  /** Returns what the better system has, such as {@code a lower p99}. */
  String advantage() {
    return advantage;
  }

  /** Returns the median over seeds, or for availability the mean lost share. Less is better. */
  double cost(List<Sample> seeds) {
    return spread(seeds).middle();
  }

  private double cost(Sample seed) {
    return switch (this) {
      case AVAILABILITY -> (double) (seed.due() - seed.succeeded()) / (double) seed.due();
      case P99 -> seed.p99();
      case P50 -> seed.p50();
    };
  }

  private SeedSpread spread(List<Sample> seeds) {
    DoubleStream costs = seeds.stream().mapToDouble(this::cost);
    return this == AVAILABILITY ? SeedSpread.aroundMean(costs) : SeedSpread.aroundMedian(costs);
  }

  /** Returns whether the first system is better by more than seeds alone explain. */
  public boolean separates(List<Sample> better, List<Sample> worse) {
    return separates(better, worse, 1);
  }

  /** Like {@link #separates(List, List)}, for a pair that was selected from this many pairs. */
  boolean separates(List<Sample> better, List<Sample> worse, long pairs) {
    int seeds = Math.min(better.size(), worse.size());
    if (seeds == 0 || !agreesWithLosses(better, worse)) {
      return false;
    }
    SeedSpread ahead = spread(better);
    SeedSpread behind = spread(worse);
    if (this != P50
        && seeds < SEEDS_AGAINST_BAD_LUCK
        && worse.stream().anyMatch(Sample::mayBeUnlucky)) {
      return this == AVAILABILITY && behind.low() - ahead.high() > HUGE_LOST_SHARE;
    }
    boolean isSteady = Stream.concat(better.stream(), worse.stream()).allMatch(this::isSteady);
    if (isLarge(/* low= */ ahead.high(), /* high= */ behind.low(), isSteady)) {
      return true;
    }
    if (seeds >= SEEDS_FOR_RANK_TEST
        && behind.middle() > MIN_RATIO * ahead.middle()
        && RankSumTest.zScore(costs(better), costs(worse)) > minZScore(pairs)) {
      return true;
    }
    // Ranks cannot show how far apart two ranges are, so among many pairs they may be too weak.
    double widths = (ahead.high() - ahead.low()) + (behind.high() - behind.low());
    return seeds >= MIN_SEEDS_FOR_SPREAD
        && behind.low() > MIN_RATIO_FEW_SEEDS * ahead.high()
        && behind.low() - ahead.high() > minGapInWidths(seeds, pairs) * widths;
  }

  /** A few operations prove nothing, and a system must not look faster by dropping slow ones. */
  private boolean agreesWithLosses(List<Sample> better, List<Sample> worse) {
    return switch (this) {
      case AVAILABILITY -> losesMore(worse, better);
      case P99 -> !losesMore(better, worse);
      case P50 -> AVAILABILITY.cost(better) - AVAILABILITY.cost(worse) <= LARGE_LOST_SHARE;
    };
  }

  private List<Double> costs(List<Sample> seeds) {
    return seeds.stream().map(this::cost).toList();
  }

  /** Returns whether many independent operations decide the figure, rather than a few events. */
  private boolean isSteady(Sample seed) {
    return switch (this) {
      case AVAILABILITY -> false;
      case P99 -> !seed.isDisturbed() && seed.succeeded() >= 100L * MIN_TAIL;
      case P50 -> seed.succeeded() >= 10L * MIN_TAIL;
    };
  }

  private boolean isLarge(double low, double high, boolean isSteady) {
    return switch (this) {
      case AVAILABILITY ->
          high - low > (high > LARGE_LOSS_RATIO * low ? LARGE_LOST_SHARE : HUGE_LOST_SHARE);
      case P99, P50 -> isSteady && Double.isFinite(high) && high > LARGE_LATENCY_RATIO * low;
    };
  }

  /** Compares the lost operations as if both systems had as many as the one with fewer. */
  private static boolean losesMore(List<Sample> one, List<Sample> other) {
    double due = (double) Math.min(due(one), due(other));
    long lost = Math.round(due * AVAILABILITY.cost(one));
    long lostByOther = Math.round(due * AVAILABILITY.cost(other));
    return Significance.exceedsNoise(lost - lostByOther, lost + lostByOther);
  }

  private static long due(List<Sample> seeds) {
    return seeds.stream().mapToLong(Sample::due).sum();
  }

  /** Returns whether the first values are significantly lower, by the Mann-Whitney test. */
  public static boolean ranksLower(List<Double> lower, List<Double> higher) {
    return RankSumTest.zScore(lower, higher) > MIN_Z_SCORE;
  }

  /** Bonferroni's correction, which never asks for less than a single pair needs. */
  private static double minZScore(long pairs) {
    return Math.max(MIN_Z_SCORE, -NormalQuantile.at(FAMILYWISE_ERROR_RATE / 2 / (double) pairs));
  }

  /**
   * The chance that a gap exceeds x widths falls like x to the power of the degrees of freedom, so
   * this limit is exceeded as often among all pairs as the plain one is by a single pair.
   */
  private static double minGapInWidths(int seeds, long pairs) {
    return MIN_GAP_IN_WIDTHS / (seeds - 1) * StrictMath.pow((double) pairs, 1.0 / (2 * seeds - 2));
  }
}
