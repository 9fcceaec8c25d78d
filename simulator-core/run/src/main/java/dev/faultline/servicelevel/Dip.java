package dev.faultline.servicelevel;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * A period of degraded service: an outage, or more bad operations than in the baseline.
 *
 * @param to {@link #NO_END} if it was not seen to end
 * @param lost the operations that were lost in it
 */
public record Dip(long from, long to, boolean hasOutage, long lost) {
  public static final long NO_END = Long.MAX_VALUE;

  /** Merges the dips that overlap or touch, and returns all in time order. */
  static List<Dip> merged(List<Dip> dips) {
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
