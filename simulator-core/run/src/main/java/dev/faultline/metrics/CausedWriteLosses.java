package dev.faultline.metrics;

import dev.faultline.fault.FaultSpan;
import dev.faultline.history.Symptoms;
import dev.faultline.servicelevel.ServiceLevels;
import dev.faultline.servicelevel.Significance;
import java.util.Comparator;
import java.util.List;
import java.util.OptionalLong;
import java.util.PriorityQueue;
import java.util.Queue;

/**
 * Charges each lost write to at most one fault, by bisecting the faults with reruns. Some losses
 * show only after the recovery phase, so the reruns of {@link EarlierFaults} cannot serve.
 */
final class CausedWriteLosses {
  /** Enough to find one cause among 500 faults, or to separate any ten. */
  private static final int MAX_RUNS = 10;

  /**
   * The faults with indexes in {@code [from, to)}.
   *
   * @param without the writes that are lost with only the faults before them
   * @param with those that are lost with them too
   */
  private record Range(int from, int to, long without, long with) {
    long added() {
      return with - without;
    }
  }

  private final List<FaultSpan> faults;
  private final Symptoms.Counts lost;
  private final ServiceLevels levels;
  private int runs;

  private CausedWriteLosses(List<FaultSpan> faults, Symptoms.Counts lost, ServiceLevels levels) {
    this.faults = faults;
    this.lost = lost;
    this.levels = levels;
  }

  /** Returns, by the index of each fault, how many lost writes it adds to the faults before it. */
  static long[] of(List<FaultSpan> faults, Symptoms.Counts lost, ServiceLevels levels) {
    return new CausedWriteLosses(faults, lost, levels).bisect();
  }

  private long[] bisect() {
    long[] caused = new long[faults.size()];
    Queue<Range> ranges =
        new PriorityQueue<>(
            Comparator.comparingLong(Range::added).reversed().thenComparingInt(Range::from));
    long background = lostWithFaultsBefore(0, 0, lost.total());
    ranges.add(new Range(0, faults.size(), background, lost.total()));
    while (!ranges.isEmpty()) {
      Range range = ranges.remove();
      if (range.to() - range.from() == 1) {
        caused[range.from()] = isSignificant(range) ? range.added() : 0;
      } else if (range.added() > 0) {
        int middle = (range.from() + range.to()) / 2;
        long count = lostWithFaultsBefore(middle, range.without(), range.with());
        ranges.add(new Range(range.from(), middle, range.without(), count));
        ranges.add(new Range(middle, range.to(), count, range.with()));
      }
    }
    return caused;
  }

  /** Without a rerun, only the writes that were lost before the fault's start count. */
  private long lostWithFaultsBefore(int fault, long least, long most) {
    long known = Math.clamp(lostBeforeStart(fault), least, most);
    OptionalLong rerun =
        known < most && runs++ < MAX_RUNS
            ? levels.writesLostWithFaultsBefore(faults.get(fault))
            : OptionalLong.empty();
    return Math.clamp(rerun.orElse(known), known, most);
  }

  /** Any fault changes the timing, and with that the number of losses that have another cause. */
  private boolean isSignificant(Range fault) {
    long before = Math.min(fault.without(), lostBeforeStart(fault.from()));
    return Significance.exceeds(fault.with() - before, fault.without() - before);
  }

  private long lostBeforeStart(int fault) {
    return lost.between(0, faults.get(fault).from());
  }
}
