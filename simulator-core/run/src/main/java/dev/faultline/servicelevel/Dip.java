package dev.faultline.servicelevel;

import dev.faultline.values.BinarySearch;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * A period of degraded service: an outage, or more bad operations than in the baseline.
 *
 * @param to {@link #NO_END} if it was not seen to end
 * @param lost the operations that were lost in it
 */
public record Dip(long from, long to, boolean hasOutage, long lost) {
  public static final long NO_END = Long.MAX_VALUE;

  /** Service that is normal for less than this has not shown that it recovered. */
  public static final long BRIEF = 1_000_000_000;

  /**
   * Returns its part from the first to the last of the other dips that overlap it after a time.
   *
   * @param others in time order
   */
  public Optional<Dip> partIn(List<Dip> others, long after) {
    return overlapping(Math.max(after, from), to, others).stream()
        .map(other -> new Dip(Math.max(from, other.from), Math.min(to, other.to), hasOutage, lost))
        .reduce((first, last) -> new Dip(first.from, last.to, hasOutage, lost));
  }

  /** Returns the dip that began before a time and lasts beyond it, of dips in time order. */
  public static Optional<Dip> at(long time, List<Dip> dips) {
    return overlapping(time, time, dips).stream().findFirst();
  }

  static List<Dip> overlapping(long from, long to, List<Dip> dips) {
    return BinarySearch.overlapping(from, to, dips, Dip::from, Dip::to);
  }

  /** Merges the dips that overlap or touch, and returns all in time order. */
  public static List<Dip> merged(List<Dip> dips) {
    List<Dip> merged = new ArrayList<>();
    for (Dip dip : dips.stream().sorted(Comparator.comparingLong(Dip::from)).toList()) {
      if (merged.isEmpty() || merged.getLast().to < dip.from) {
        merged.add(dip);
      } else {
        Dip last = merged.removeLast();
        merged.add(
            new Dip(
                last.from,
                Math.max(last.to, dip.to),
                last.hasOutage || dip.hasOutage,
                last.lost + dip.lost));
      }
    }
    return List.copyOf(merged);
  }
}
