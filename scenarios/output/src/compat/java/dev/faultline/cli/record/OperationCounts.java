package dev.faultline.cli.record;

import dev.faultline.history.Operation;
import dev.faultline.history.Readings;
import dev.faultline.history.Tally;
import dev.faultline.metrics.Traffic;
import java.util.List;

/**
 * The number of client operations with each outcome in the fault phase, without the writes of the
 * recovery phase.
 *
 * @param clientBusy operations that never started because their client was busy with successful
 *     ones
 * @deprecated Use {@link Traffic#outcomes}, which needs no history.
 */
@Deprecated
public record OperationCounts(long ok, long failed, long unknown, long clientBusy) {
  /** Creates counts in which no operation was skipped by a busy client. */
  public OperationCounts(long ok, long failed, long unknown) {
    this(ok, failed, unknown, 0);
  }

  /** Counts by outcome the operations scheduled up to {@code until}, in virtual nanoseconds. */
  public static OperationCounts of(List<Operation> history, long until) {
    Tally.Outcomes counted = Traffic.of(history, Readings.NONE, until, until).outcomes();
    return new OperationCounts(
        counted.ok(), counted.failed(), counted.unknown(), counted.clientBusy());
  }

  public long total() {
    return ok + failed + unknown + clientBusy;
  }
}
