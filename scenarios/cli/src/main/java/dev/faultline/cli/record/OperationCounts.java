package dev.faultline.cli.record;

import dev.faultline.history.Operation;
import dev.faultline.history.Readings;
import dev.faultline.history.Tally;
import dev.faultline.metrics.Traffic;
import java.util.List;

/**
 * How the operations of a run's fault phase ended; the writes of the recovery do not count. For
 * programs that were written before {@link Traffic#outcomes}, which needs no history.
 *
 * @param clientBusy never started, though all that their client did meanwhile succeeded
 */
public record OperationCounts(long ok, long failed, long unknown, long clientBusy) {
  /** Of clients that had time for all of them. */
  public OperationCounts(long ok, long failed, long unknown) {
    this(ok, failed, unknown, 0);
  }

  /**
   * Counts a history.
   *
   * @param until operations that were due later are left out, virtual nanoseconds
   */
  public static OperationCounts of(List<Operation> history, long until) {
    Tally.Outcomes counted = Traffic.of(history, Readings.NONE, until, until).outcomes();
    return new OperationCounts(
        counted.ok(), counted.failed(), counted.unknown(), counted.clientBusy());
  }

  /** All of them. */
  public long total() {
    return ok + failed + unknown + clientBusy;
  }
}
