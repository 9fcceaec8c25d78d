package dev.faultline.simulation;

import dev.faultline.history.LedgerEntry;
import dev.faultline.history.Operation;
import dev.faultline.servicelevel.OperationLabels;
import dev.faultline.workload.Counter;
import java.util.ArrayList;
import java.util.List;

/**
 * Passes ledger entries to a counter in ordered batches. Unbatched, the counter's tables are
 * evicted from the CPU cache between handlers, and counting costs twice as much.
 */
final class BatchingOperationCounter implements Counter {

  private static final int BATCH = 512;

  private final Target target;
  private final List<Ended> batch = new ArrayList<>();

  /** Receives the operations in the order in which they ended. */
  interface Target {
    void accept(LedgerEntry entry, boolean started, OperationLabels labels);
  }

  private record Ended(LedgerEntry entry, boolean started, OperationLabels labels) {}

  BatchingOperationCounter(Target target) {
    this.target = target;
  }

  @Override
  public void started(long now) {}

  @Override
  public void ended(Operation operation, boolean started) {
    ended(LedgerEntry.of(operation), started);
  }

  @Override
  public void ended(LedgerEntry entry, boolean started) {
    ended(entry, started, new OperationLabels());
  }

  @Override
  public void ended(LedgerEntry entry, boolean started, OperationLabels labels) {
    if (batch.size() == BATCH) {
      flush();
    }
    batch.add(new Ended(entry, started, labels));
  }

  void flush() {
    for (int i = 0; i < batch.size(); i++) {
      Ended each = batch.get(i);
      target.accept(each.entry(), each.started(), each.labels());
    }
    batch.clear();
  }
}
