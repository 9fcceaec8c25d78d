package dev.faultline.metrics;

import dev.faultline.fault.FaultSpan;
import dev.faultline.history.FaultObservations;
import dev.faultline.servicelevel.ServiceLevels;
import dev.faultline.servicelevel.Significance;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Charges each lost write to at most one fault, by bisecting the faults with reruns. Some losses
 * show only after the recovery phase, so the reruns of {@link EarlierFaults} cannot serve.
 */
final class CausedWriteLosses {
  /** Enough to separate any twenty faults, or to find a few causes among hundreds. */
  private static final int MAX_RUNS = 20;

  /** A kind of fault is rare if at most one in so many faults is of it. */
  private static final int RARE_ONE_IN = 8;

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
  private final FaultObservations.Counts lost;
  private final ServiceLevels levels;
  private int runs;

  private CausedWriteLosses(
      List<FaultSpan> faults, FaultObservations.Counts lost, ServiceLevels levels) {
    this.faults = faults;
    this.lost = lost;
    this.levels = levels;
  }

  /**
   * Returns, for each fault, how many lost writes it adds to the faults before it; empty where the
   * reruns did not suffice to tell.
   */
  static List<Optional<Long>> of(
      List<FaultSpan> faults, FaultObservations.Counts lost, ServiceLevels levels) {
    return faults.isEmpty() ? List.of() : new CausedWriteLosses(faults, lost, levels).bisect();
  }

  private List<Optional<Long>> bisect() {
    List<Optional<Long>> caused =
        new ArrayList<>(Collections.nCopies(faults.size(), Optional.of(0L)));
    Queue<Range> ranges =
        new PriorityQueue<>(
            Comparator.comparingLong(Range::added).reversed().thenComparingInt(Range::from));
    if (lost.total() > 0) {
      long background = Math.min(rerun(0).orElse(lostBeforeStart(0)), lost.total());
      ranges.add(new Range(0, faults.size(), background, lost.total()));
    }
    while (!ranges.isEmpty()) {
      Range range = ranges.remove();
      if (range.to() - range.from() == 1) {
        caused.set(range.from(), Optional.of(isSignificant(range) ? range.added() : 0));
      } else if (range.added() > 0) {
        List<Range> parts = split(range);
        ranges.addAll(parts);
        if (parts.isEmpty()) {
          Collections.fill(caused.subList(range.from(), range.to()), Optional.empty());
        }
      }
    }
    return caused;
  }

  /**
   * Splits at a fault of a rare kind, if any, so that frequent ones do not use up the reruns.
   * Without a rerun, the time of a loss decides between faults of one kind, and nothing between
   * others.
   */
  private List<Range> split(Range range) {
    Collection<List<Integer>> kinds =
        IntStream.range(range.from(), range.to())
            .boxed()
            .collect(
                Collectors.groupingBy(
                    i -> faults.get(i).kind().word(), TreeMap::new, Collectors.toList()))
            .values();
    List<Integer> rarest = Collections.min(kinds, Comparator.comparingInt(List::size));
    int at =
        RARE_ONE_IN * rarest.size() <= range.to() - range.from()
            ? Math.max(rarest.get(rarest.size() / 2), range.from() + 1)
            : (range.from() + range.to()) / 2;
    OptionalLong rerun = rerun(at);
    if (rerun.isEmpty() && kinds.size() > 1) {
      return List.of();
    }
    long count = Math.clamp(rerun.orElse(lostBeforeStart(at)), range.without(), range.with());
    return List.of(
        new Range(range.from(), at, range.without(), count),
        new Range(at, range.to(), count, range.with()));
  }

  private OptionalLong rerun(int firstOmitted) {
    return runs++ < MAX_RUNS
        ? levels.writesLostWithFaultsBefore(faults.get(firstOmitted))
        : OptionalLong.empty();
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
