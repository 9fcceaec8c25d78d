package dev.faultline.servicelevel;

import dev.faultline.values.NumberFormats;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * The bounds on a time to recover, if the load paused before enough operations had succeeded to
 * show the recovery. Times are nanoseconds from the start of the fault.
 */
public record RecoveryRange(long least, long most) {
  /** Returns the bounds for a fault that started at a time; empty if its recovery was observed. */
  public static Optional<RecoveryRange> of(ServiceLevels levels, long start, long recovery) {
    OperationTable table = levels.table();
    long end = start + recovery;
    int first = table.rowAt(start);
    int last = table.rowAt(end) - 1;
    while (last >= first && !table.isLost(last) && !levels.isSlow(last)) {
      last--;
    }
    // An operation that waited and then succeeded shows when service was back.
    if (last < first || !table.isLost(last)) {
      return Optional.empty();
    }
    int rows = last - first + 1;
    double served =
        1 - (double) IntStream.rangeClosed(first, last).filter(table::isLost).count() / rows;
    long meanGap = (table.scheduled(last) - start) / rows;
    long busyUntil = IntStream.rangeClosed(first, last).mapToLong(table::ended).max().orElseThrow();
    long least = Math.min(end, busyUntil) - start;
    long pause = SuccessGap.MIN_IDLE;
    double chance = 1;
    for (int next = last + 1;
        next < table.size() && !table.isLost(next) && chance > Significance.LEVEL;
        next++) {
      if (table.scheduled(next) - busyUntil > pause) {
        return Optional.of(new RecoveryRange(least, Math.max(end, table.ended(next)) - start));
      }
      // After a success, only an unusual gap between arrivals is a pause.
      pause = Math.max(pause, Significance.CONCLUSIVE * meanGap);
      busyUntil = Math.max(busyUntil, table.ended(next));
      chance *= served;
    }
    return Optional.empty();
  }

  public boolean contains(long nanos) {
    return least < nanos && nanos < most;
  }

  /** Returns {@code 0.91–10.27 s}. */
  public String inWords() {
    return NumberFormats.stretch(least, most);
  }
}
