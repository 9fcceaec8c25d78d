package dev.faultline.servicelevel;

import dev.faultline.values.BinarySearch;
import dev.faultline.values.NumberFormats;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/**
 * The bounds on a time to recover, if the load paused before enough operations had succeeded to
 * show the recovery. Times are nanoseconds, counted like the time to recover.
 *
 * @param most empty if no good operation followed
 */
public record RecoveryRange(long least, OptionalLong most) {
  /** After a success, only a gap of this many medians is a pause; one in 1 000 random gaps is. */
  private static final int MEDIAN_GAPS = 10;

  /** Returns the bounds for the fault with an impact period; empty if its recovery was observed. */
  public static Optional<RecoveryRange> of(
      ServiceLevels levels, long from, long until, long recovery) {
    return BinarySearch.since(from + recovery, levels.dips(), Dip::to).stream()
        .takeWhile(dip -> dip.to() <= until)
        .filter(dip -> isTimedFrom(dip.to() - recovery, dip, from, levels.faults()))
        .findFirst()
        .flatMap(dip -> between(dip.to() - recovery, dip.to(), levels));
  }

  private static boolean isTimedFrom(long time, Dip dip, long faultStart, FaultTimeline faults) {
    return time == faultStart || time == dip.from() || time == faults.changeUpTo(dip.from());
  }

  private static Optional<RecoveryRange> between(long start, long end, ServiceLevels levels) {
    OperationTable table = levels.table();
    IntPredicate isBad =
        row ->
            table.isLost(row)
                || (levels.isSlow(row)
                    && (levels.objective().isStated() || table.ended(row) >= end));
    int first = table.rowAt(start);
    int[] bad = IntStream.range(first, table.rowAt(end)).filter(isBad).toArray();
    if (bad.length == 0) {
      return Optional.empty();
    }
    int last = bad[bad.length - 1];
    boolean isStillSlow = isStillSlow(end, bad, levels);
    // An operation that waited for the end of a dip shows when service was back.
    if (!isStillSlow && !table.isLost(last) && end > table.scheduled(last) + 1) {
      return Optional.empty();
    }
    double goodShare = 1 - (double) bad.length / (last - first + 1);
    long unusualGap = MEDIAN_GAPS * medianGap(table, first, last);
    long busyUntil = IntStream.rangeClosed(first, last).mapToLong(table::ended).max().orElseThrow();
    long least = Math.min(end, busyUntil) - start;
    // While operations are still slow, others show no recovery, and waiting for them is a pause.
    long slowUntil = isStillSlow ? busyUntil : 0;
    busyUntil = isStillSlow ? least + start : busyUntil;
    long pause = SuccessGap.MIN_IDLE;
    boolean hasPaused = false;
    double chance = 1;
    for (int next = last + 1;
        next < table.size() && !isBad.test(next) && chance > Significance.LEVEL;
        next++) {
      hasPaused |= table.scheduled(next) - busyUntil > pause;
      if (hasPaused && table.scheduled(next) >= slowUntil) {
        return Optional.of(
            new RecoveryRange(least, OptionalLong.of(Math.max(end, table.ended(next)) - start)));
      }
      pause = Math.max(pause, unusualGap);
      busyUntil = Math.max(busyUntil, table.ended(next));
      chance *= hasPaused ? 1 : goodShare;
    }
    return isStillSlow && chance > Significance.LEVEL
        ? Optional.of(new RecoveryRange(least, untilGood(start, slowUntil, isBad, table)))
        : Optional.empty();
  }

  /** Returns the time from a start until the first good operation from a later time on ended. */
  private static OptionalLong untilGood(
      long start, long from, IntPredicate isBad, OperationTable table) {
    return IntStream.range(table.rowAt(from), table.size())
        .filter(isBad.negate())
        .mapToLong(row -> table.ended(row) - start)
        .findFirst();
  }

  /** Returns whether a success that misses a stated objective ended well after its dip. */
  private static boolean isStillSlow(long end, int[] bad, ServiceLevels levels) {
    OperationTable table = levels.table();
    return levels.objective().isStated()
        && IntStream.of(bad)
            .anyMatch(
                row -> !table.isLost(row) && levels.objective().isMissedBy(table.ended(row) - end));
  }

  /** The mean would include the earlier pauses of a load that comes in bursts. */
  private static long medianGap(OperationTable table, int first, int last) {
    return IntStream.range(first, last)
        .mapToLong(row -> table.scheduled(row + 1) - table.scheduled(row))
        .sorted()
        .skip(Math.max(0, last - first - 1) / 2)
        .findFirst()
        .orElse(0);
  }

  public boolean contains(long nanos) {
    return least < nanos && nanos < most.orElse(Long.MAX_VALUE);
  }

  /** Returns {@code 0.91–10.27 s}, or {@code 910 ms or more}. */
  public String describe() {
    return most.isPresent()
        ? NumberFormats.stretch(least, most.getAsLong())
        : NumberFormats.duration(least) + " or more";
  }
}
