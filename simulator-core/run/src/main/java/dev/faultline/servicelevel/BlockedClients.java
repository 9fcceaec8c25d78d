package dev.faultline.servicelevel;

import dev.faultline.history.BlockedTime;
import dev.faultline.history.Disruptions;
import dev.faultline.history.OperationClass;
import dev.faultline.history.Tally;
import java.util.SortedMap;
import java.util.TreeMap;

/** The time in which the clients of a closed loop waited for a bad operation, and sent no other. */
public final class BlockedClients {
  /** Times are rounded to this, to bound memory. */
  private static final long RESOLUTION = 10_000_000;

  private final OperationTable table;
  private final BlockedTime time;

  BlockedClients(ServiceLevels levels) {
    this.table = levels.table();
    boolean canBlock = levels.isClosedLoop() && levels.measuresOutages();
    SortedMap<Long, Long> changes = new TreeMap<>();
    for (int row = 0; row < table.size(); row++) {
      if (canBlock && blocksItsClient(levels, row)) {
        long end = Math.min(table.ended(row), levels.faults().until());
        long weight = Math.round(table.weight(row));
        changes.merge(table.scheduled(row) - table.scheduled(row) % RESOLUTION, weight, Long::sum);
        changes.merge(end - end % RESOLUTION, -weight, Long::sum);
      }
    }
    changes.values().removeIf(change -> change == 0);
    this.time = BlockedTime.of(changes);
  }

  private static boolean blocksItsClient(ServiceLevels levels, int row) {
    OperationTable table = levels.table();
    if (table.isLost(row)) {
      return !isBriefError(table, row) || levels.outageFinder().isInOutage(row);
    }
    long afterFault = table.ended(row) - Math.max(table.scheduled(row), levels.faults().first());
    return levels.isSlow(row)
        && (levels.outageFinder().isInOutage(row)
            || afterFault >= Disruptions.hang(levels.objective().nanos()));
  }

  /** Returns whether an operation failed too quickly to block its client. */
  static boolean isBriefError(OperationTable table, int row) {
    return table.isLost(row)
        && table.loss(row).reason().type() == OperationClass.FAILED
        && table.latency(row) < LatencyObjective.MIN_DEFAULT;
  }

  public BlockedTime time() {
    return time;
  }

  /** Returns the total latency of the errors in a period that were too brief to block a client. */
  public double briefErrorNanos(Tally.Span span) {
    double nanos = 0;
    int end = table.rowAt(span.to());
    for (int row = table.rowAt(span.from()); row < end; row++) {
      nanos += isBriefError(table, row) ? table.weight(row) * (double) table.latency(row) : 0;
    }
    return nanos;
  }
}
