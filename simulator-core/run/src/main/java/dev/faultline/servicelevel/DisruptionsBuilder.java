package dev.faultline.servicelevel;

import dev.faultline.history.Disruptions;
import dev.faultline.history.OperationSummary;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Presents the service levels of a run as the stable {@link Disruptions}. */
final class DisruptionsBuilder {
  private static final long SECOND = 1_000_000_000;

  /** The maximum number of buckets; longer runs get longer buckets, to bound memory. */
  private static final long MAX_BUCKETS = 20_000;

  private final ServiceLevels levels;
  private final OperationTable table;
  private final FaultTimeline faults;
  private final long bucketLength;

  DisruptionsBuilder(ServiceLevels levels, OperationTable table) {
    this.levels = levels;
    this.table = table;
    this.faults = levels.faults();
    this.bucketLength = SECOND * Math.max(1, Math.ceilDiv(faults.until(), MAX_BUCKETS * SECOND));
  }

  Disruptions build() {
    Map<Long, Long> servedAfter = new TreeMap<>();
    for (OperationSummary.Span outage : levels.outageSpans()) {
      servedAfter.put(outage.to(), table.succeeded(outage.to(), bucketEnd(outage.to())));
    }
    List<Disruptions.Bucket> buckets = new ArrayList<>();
    for (int row = 0; row < table.size(); ) {
      long time = table.scheduled(row);
      int end = Math.max(row + 1, table.rowAt(bucketEnd(time)));
      buckets.add(bucket(Math.max(time - time % bucketLength, faults.changeUpTo(time)), row, end));
      row = end;
    }
    return new Disruptions(
        levels.measuresOutages() ? levels.objective().nanos() : Disruptions.NO_THRESHOLD,
        levels.losesOnlyOperationsInProgress(),
        table.lastSuccess(),
        levels.outageSpans(),
        buckets,
        servedAfter,
        levels.blockedTime(),
        levels.onlyRefusals());
  }

  private long bucketEnd(long time) {
    return Math.min(time - time % bucketLength + bucketLength, faults.changeAfter(time));
  }

  private Disruptions.Bucket bucket(long from, int first, int end) {
    double succeeded = 0;
    double lost = 0;
    double interrupted = 0;
    long firstLost = Long.MAX_VALUE;
    long lastLost = 0;
    double briefErrorNanos = 0;
    double slow = 0;
    double slowNanos = 0;
    long slowest = 0;
    long waitedUntil = 0;
    for (int row = first; row < end; row++) {
      double weight = table.weight(row);
      long time = table.scheduled(row);
      if (!table.isLost(row)) {
        succeeded += weight;
        slowest = Math.max(slowest, table.responseTime(row));
        if (time >= faults.first() && levels.isSlow(row)) {
          slow += weight;
          slowNanos += weight * (double) table.latency(row);
          waitedUntil = Math.max(waitedUntil, table.ended(row));
        }
      } else if (levels.objective().isLoss(table, row)) {
        long nextFault = faults.startAfter(time);
        lost += weight;
        interrupted += nextFault < faults.until() && nextFault <= table.ended(row) ? weight : 0;
        firstLost = Math.min(firstLost, time);
        lastLost = time;
        briefErrorNanos +=
            BlockedClients.isBriefError(table, row) ? weight * (double) table.latency(row) : 0;
      }
    }
    return new Disruptions.Bucket(
        from,
        bucketEnd(from),
        Math.round(succeeded),
        Math.round(lost),
        Math.round(interrupted),
        firstLost,
        lastLost,
        Math.round(briefErrorNanos),
        Math.round(slow),
        Math.round(slowNanos),
        slowest,
        waitedUntil);
  }
}
