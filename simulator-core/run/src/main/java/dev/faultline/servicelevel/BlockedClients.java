package dev.faultline.servicelevel;

import dev.faultline.history.BlockedTime;
import dev.faultline.history.Disruptions;
import dev.faultline.history.OperationClass;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.IntPredicate;

/** The time in which the clients of a closed loop waited for a bad operation, and sent no other. */
final class BlockedClients {
  /** Times are rounded to this, to bound memory. */
  private static final long RESOLUTION = 10_000_000;

  private BlockedClients() {}

  static BlockedTime timeOf(ServiceLevels levels) {
    return levels.isClosedLoop() && levels.measuresOutages()
        ? timeOf(levels, row -> blocksItsClient(levels, row), 0)
        : BlockedTime.NONE;
  }

  /** Returns the time of the selected operations, each extended by some nanoseconds. */
  static BlockedTime timeOf(ServiceLevels levels, IntPredicate blocks, long extension) {
    OperationTable table = levels.table();
    SortedMap<Long, Long> changes = new TreeMap<>();
    for (int row = 0; row < table.size(); row++) {
      if (blocks.test(row)) {
        long end = Math.min(table.ended(row) + extension, levels.faults().until());
        long weight = Math.round(table.weight(row));
        changes.merge(table.scheduled(row) - table.scheduled(row) % RESOLUTION, weight, Long::sum);
        changes.merge(end - end % RESOLUTION, -weight, Long::sum);
      }
    }
    changes.values().removeIf(change -> change == 0);
    return BlockedTime.of(changes);
  }

  static boolean blocksItsClient(ServiceLevels levels, int row) {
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
}
