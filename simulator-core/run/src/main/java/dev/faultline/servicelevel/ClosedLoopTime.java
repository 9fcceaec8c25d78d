package dev.faultline.servicelevel;

import dev.faultline.history.BlockedTime;
import dev.faultline.history.Disruptions;
import dev.faultline.history.OperationSummary.Span;
import java.util.Optional;
import java.util.function.IntPredicate;

/**
 * Weighs the bad operations of a closed loop by time, as steady arrivals would. Each stands for its
 * latency and for the think time that follows it. Shares are those of all loops' time in a period.
 */
public final class ClosedLoopTime {
  private final ServiceLevels levels;
  private final OperationTable table;
  private final int loops;
  private final long thinkTime;
  private final BlockedTime onLosses;
  private final BlockedTime onLongWaits;

  /** Takes the number of closed-loop senders, which must be positive. */
  public ClosedLoopTime(ServiceLevels levels, int loops) {
    this.levels = levels;
    this.table = levels.table();
    this.loops = loops;
    this.thinkTime = meanThinkTime();
    this.onLosses = timeOf(row -> table.isLost(row) && !BlockedClients.isBriefError(table, row));
    this.onLongWaits = timeOf(this::isLongWait);
  }

  private long meanThinkTime() {
    long until = levels.faults().until();
    double idle = (double) loops * (double) until;
    double operations = 0;
    for (int row = 0; row < table.size(); row++) {
      idle -=
          table.weight(row) * (double) (Math.min(table.ended(row), until) - table.scheduled(row));
      operations += table.weight(row);
    }
    return (long) (Math.max(0, idle) / Math.max(1, operations));
  }

  private BlockedTime timeOf(IntPredicate blocks) {
    return BlockedClients.timeOf(levels, blocks, thinkTime);
  }

  /** What a shorter wait keeps from being sent would have succeeded too, and sooner. */
  private boolean isLongWait(int row) {
    return !table.isLost(row)
        && levels.measuresOutages()
        && table.latency(row) >= Disruptions.hang(0)
        && BlockedClients.blocksItsClient(levels, row);
  }

  /** Returns the share spent on operations that were lost, except brief errors. */
  public double lostShare(Span span) {
    return onLosses.share(span, loops);
  }

  /** Returns the {@link #lostShare} together with that of successes that hung. */
  public double blockedShare(Span span) {
    return lostShare(span) + onLongWaits.share(span, loops);
  }

  /** Returns the share spent on brief errors, of one kind of operation or of all. */
  public double briefErrorShare(Span span, Optional<String> kind) {
    double nanos = 0;
    int end = table.rowAt(span.to());
    for (int row = table.rowAt(span.from()); row < end; row++) {
      if (BlockedClients.isBriefError(table, row) && table.isOfKind(row, kind)) {
        // The count of scattered errors already stands for the think time between them.
        long after =
            levels.measuresOutages() && levels.outageFinder().isInOutage(row) ? thinkTime : 0;
        nanos += table.weight(row) * (double) (table.latency(row) + after);
      }
    }
    return nanos / loops / (double) (span.to() - span.from());
  }

  /** Estimates the operations that blocked clients would have sent in a period. */
  public long unsent(Span span) {
    Span run = new Span(0, levels.faults().until());
    double unblocked = Math.max(1, (1 - blockedShare(run)) * (double) run.to());
    double perNano = (double) levels.succeeded(0, run.to()) / unblocked;
    return Math.round(perNano * blockedShare(span) * (double) (span.to() - span.from()));
  }
}
