package dev.faultline.servicelevel;

import dev.faultline.values.BinarySearch;
import dev.faultline.values.NumberFormats;
import dev.faultline.values.Rounding;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The part of a run without faults in which most of its bad operations were scheduled, as during a
 * peak of load.
 *
 * @param lost the share of its operations that were lost, from 0 to 1
 * @param slow the share that were slow
 */
public record DegradedPeriod(long from, long to, double lost, double slow) {
  private static final int MIN_BAD = 20;
  private static final int STEPS = 1000;

  /** One in this many bad operations may lie before the period, and as many after it. */
  private static final int OUTLIERS = 100;

  /** Bad operations that spread over more of the run than this are no period. */
  private static final double MAX_SHARE_OF_RUN = 0.8;

  /** Returns the period after the warm-up and the start-up; empty if the run has faults. */
  public static Optional<DegradedPeriod> of(ServiceLevels levels) {
    long start = Math.max(levels.measuredFrom(), levels.firstSuccessFrom(0).orElse(0L));
    long end = levels.faults().until();
    long bad = levels.faults().isEmpty() && start < end ? bad(levels, start, end) : 0;
    if (bad < MIN_BAD) {
      return Optional.empty();
    }
    long step = Math.ceilDiv(end - start, STEPS);
    long outliers = bad / OUTLIERS;
    long from =
        start
            + step
                * BinarySearch.countWhile(
                    STEPS, i -> bad(levels, start, start + step * (i + 1)) <= outliers);
    long to =
        end
            - step
                * BinarySearch.countWhile(
                    STEPS, i -> bad(levels, end - step * (i + 1), end) <= outliers);
    double all = operations(levels, from, to);
    double share = all / operations(levels, start, end);
    // The probability that as many uniformly spread errors lie so close together.
    double chance = (double) bad * StrictMath.pow(share, (double) (bad - 2 * outliers - 1));
    return (double) (to - from) > MAX_SHARE_OF_RUN * (double) (end - start)
            || all == 0
            || chance >= Significance.LEVEL
        ? Optional.empty()
        : Optional.of(withoutErrorRateAtItsEnds(levels, from, to));
  }

  /** Otherwise the period would outlast the time to recover that is printed beside it. */
  private static DegradedPeriod withoutErrorRateAtItsEnds(
      ServiceLevels levels, long from, long to) {
    List<Dip> dips = Dip.overlapping(from, to, levels.dipsOfBaseline());
    long first = dips.isEmpty() ? from : dips.getFirst().from();
    long last = dips.isEmpty() ? to : Math.min(to, dips.getLast().to());
    long start = isErrorRate(levels, from, first) ? first : from;
    long end = isErrorRate(levels, last, to) ? last : to;
    return 2 * bad(levels, start, end) > bad(levels, from, to)
        ? between(levels, start, end)
        : between(levels, from, to);
  }

  private static boolean isErrorRate(ServiceLevels levels, long from, long to) {
    return to - from >= Dip.BRIEF
        && (double) bad(levels, from, to)
            < BurstFinder.MIN_EXCESS_SHARE * operations(levels, from, to);
  }

  private static DegradedPeriod between(ServiceLevels levels, long from, long to) {
    double all = Math.max(1, operations(levels, from, to));
    return new DegradedPeriod(
        from, to, (double) levels.lost(from, to) / all, (double) levels.slow(from, to) / all);
  }

  /**
   * Returns whether ten or more operations, and a tenth of all, were lost in it beside its dips.
   */
  public boolean hasLossesBesideDips(ServiceLevels levels) {
    long losses = levels.lost(from, to);
    long successes = levels.succeeded(from, to);
    for (Dip dip : Dip.overlapping(from, to, levels.dipsOfBaseline())) {
      losses -= levels.lost(Math.max(from, dip.from()), Math.min(to, dip.to()));
      successes -= levels.succeeded(Math.max(from, dip.from()), Math.min(to, dip.to()));
    }
    return losses >= MIN_BAD / 2
        && (double) losses >= BurstFinder.MIN_EXCESS_SHARE * (double) (losses + successes);
  }

  private static double operations(ServiceLevels levels, long from, long to) {
    return (double) (levels.succeeded(from, to) + levels.lost(from, to));
  }

  private static long bad(ServiceLevels levels, long from, long to) {
    return levels.lost(from, to) + levels.slow(from, to);
  }

  /** Returns {@code 10.2–20 s, without a fault: 30 % lost, 5 % slow}, given the word for lost. */
  public String describe(String lostWord) {
    return NumberFormats.stretch(from, to)
        + ", without a fault: "
        + Stream.concat(share(lost, " " + lostWord), share(slow, " slow"))
            .collect(Collectors.joining(", "));
  }

  private static Stream<String> share(double share, String fate) {
    return share == 0
        ? Stream.empty()
        : Stream.of(NumberFormats.percent(share, Rounding.DOWN) + fate);
  }
}
