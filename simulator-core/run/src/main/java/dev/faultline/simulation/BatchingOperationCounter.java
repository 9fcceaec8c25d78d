package dev.faultline.simulation;

import dev.faultline.history.LedgerEntry;
import dev.faultline.history.Operation;
import dev.faultline.workload.Counter;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * Passes ledger entries to a counter in ordered batches. Unbatched, the counter's tables are
 * evicted from the CPU cache between handlers, and counting costs twice as much.
 */
final class BatchingOperationCounter implements Counter {

  private static final int BATCH = 512;

  private final Consumer<LedgerEntry> target;
  private final List<LedgerEntry> batch = new ArrayList<>();

  BatchingOperationCounter(Consumer<LedgerEntry> target) {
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
    // A fault may still begin at this instant, so a batch must not end in the middle of it.
    if (batch.size() >= BATCH
        && batch.getLast().operation().completed() < entry.operation().completed()) {
      flush();
    }
    batch.add(entry);
  }

  void flush() {
    for (int i = 0; i < batch.size(); i++) {
      target.accept(batch.get(i));
    }
    batch.clear();
  }
}
