package dev.faultline.servicelevel;

import dev.faultline.values.NumberFormats;
import java.util.Optional;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/**
 * The bounds on a time to recover, if the load paused before enough operations had succeeded to
 * show the recovery. Times are nanoseconds from the start of the fault.
 */
public record RecoveryRange(long least, long most) {
  /** After a success, only a gap of this many medians is a pause; one in 1 000 random gaps is. */
  private static final int MEDIAN_GAPS = 10;

  /** Returns the bounds for a fault that started at a time; empty if its recovery was observed. */
  public static Optional<RecoveryRange> of(ServiceLevels levels, long start, long recovery) {
    OperationTable table = levels.table();
    long end = start + recovery;
    IntPredicate isBad =
        row ->
            table.isLost(row)
                || (levels.isSlow(row)
                    && (levels.objective().isStated() || table.ended(row) >= end));
    int first = table.rowAt(start);
    int[] bad = IntStream.range(first, table.rowAt(end)).filter(isBad).toArray();
    if (bad.length == 0 || levels.dips().stream().noneMatch(dip -> dip.to() == end)) {
      return Optional.empty();
    }
    int last = bad[bad.length - 1];
    // An operation that waited for the end of a dip shows when service was back.
    if (!table.isLost(last) && end > table.scheduled(last) + 1) {
      return Optional.empty();
    }
    double goodShare = 1 - (double) bad.length / (last - first + 1);
    long unusualGap = MEDIAN_GAPS * medianGap(table, first, last);
    long busyUntil = IntStream.rangeClosed(first, last).mapToLong(table::ended).max().orElseThrow();
    long least = Math.min(end, busyUntil) - start;
    long pause = SuccessGap.MIN_IDLE;
    double chance = 1;
    for (int next = last + 1;
        next < table.size() && !isBad.test(next) && chance > Significance.LEVEL;
        next++) {
      if (table.scheduled(next) - busyUntil > pause) {
        return Optional.of(new RecoveryRange(least, Math.max(end, table.ended(next)) - start));
      }
      pause = Math.max(pause, unusualGap);
      busyUntil = Math.max(busyUntil, table.ended(next));
      chance *= goodShare;
    }
    return Optional.empty();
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
    return least < nanos && nanos < most;
  }

  /** Returns {@code 0.91–10.27 s}. */
  public String inWords() {
    return NumberFormats.stretch(least, most);
  }
}
