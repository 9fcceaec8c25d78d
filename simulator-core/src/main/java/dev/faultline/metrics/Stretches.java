package dev.faultline.metrics;

import dev.faultline.history.Disruptions.Bucket;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;

/** The stretches of all faults of a run, looked up by time. Times are virtual nanoseconds. */
final class Stretches {

  private final NavigableMap<Long, Long> endByStart = new TreeMap<>();
  private final long end;

  /** For a fault phase that ended at a moment. */
  Stretches(List<FaultImpact> impacts, long end) {
    impacts.forEach(each -> endByStart.merge(each.fault().from(), each.until(), Math::max));
    this.end = end;
  }

  /** When the first fault begins after the stretch of one, or else the fault phase ends. */
  long nextFault(FaultImpact impact) {
    return Objects.requireNonNullElse(endByStart.ceilingKey(impact.until()), end);
  }

  /** Whether a bucket touches the stretch of a fault that began after this one. */
  boolean isOfLaterFault(Bucket bucket, FaultImpact impact) {
    Map.Entry<Long, Long> last = endByStart.floorEntry(bucket.to());
    return last != null && last.getKey() > impact.fault().from() && last.getValue() > bucket.from();
  }
}
