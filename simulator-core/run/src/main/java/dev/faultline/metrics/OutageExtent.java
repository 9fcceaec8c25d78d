package dev.faultline.metrics;

import dev.faultline.servicelevel.OutageGroup;
import dev.faultline.servicelevel.ServiceLevels;
import dev.faultline.servicelevel.SubjectOutage;
import dev.faultline.values.NumberFormats;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * A time with outages, and how much of the load they affected. A time alone would rate the outage
 * of one shard like that of the whole system.
 *
 * @param share the mean share of the load whose subjects were out in that time; 1 without outages
 */
public record OutageExtent(long nanos, double share) {
  /** Explains {@link #describe}. */
  public static final String LEGEND =
      "a percentage marks partial outages, and is the mean share of the load that they affected";

  /** Measures outages that do not overlap, such as those of {@link Availability#outages}. */
  public static OutageExtent of(List<Availability.Outage> outages, ServiceLevels levels) {
    long nanos = 0;
    double weighted = 0;
    for (Availability.Outage outage : outages) {
      nanos += outage.to() - outage.from();
      weighted += weightedNanos(levels.outages(outage.from(), outage.to()));
    }
    return new OutageExtent(nanos, nanos == 0 ? 1 : weighted / (double) nanos);
  }

  /** Subjects can have operations in common, so their shares may add up to more than the load. */
  static double weightedNanos(List<SubjectOutage> outages) {
    NavigableMap<Long, Double> changes = new TreeMap<>();
    // By group, so that an outage of several parts has the share with which it is named.
    for (OutageGroup outage : OutageGroup.of(outages)) {
      changes.merge(outage.from(), outage.share(), Double::sum);
      changes.merge(outage.to(), -outage.share(), Double::sum);
    }
    double weighted = 0;
    double share = 0;
    long since = 0;
    for (Map.Entry<Long, Double> change : changes.entrySet()) {
      weighted += Math.min(1, share) * (double) (change.getKey() - since);
      share += change.getValue();
      since = change.getKey();
    }
    return weighted;
  }

  /** Returns whether the share, as it is printed, is below 100 %. */
  public boolean isPartial() {
    return share < 0.995;
  }

  public String describeShare() {
    return OutageGroup.percent(share);
  }

  /** Returns {@code 80 s}, or {@code 80 s (33 %)} for partial outages. */
  public String describe() {
    return NumberFormats.duration(nanos) + (isPartial() ? " (" + describeShare() + ")" : "");
  }
}
