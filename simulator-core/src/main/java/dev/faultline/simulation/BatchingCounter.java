package dev.faultline.simulation;

import dev.faultline.history.LedgerEntry;
import dev.faultline.history.Operation;
import dev.faultline.workload.Counter;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * Hands entries to a counter in batches, in their order. One at a time, between the handlers of a
 * run, the counter's tables drop out of the processor's caches and counting costs twice as much.
 */
final class BatchingCounter implements Counter {

  private static final int BATCH = 512;

  private final Consumer<LedgerEntry> target;
  private final List<LedgerEntry> batch = new ArrayList<>();

  BatchingCounter(Consumer<LedgerEntry> target) {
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
    // A fault may yet begin at this instant, so the size of a batch must not cut one.
    if (batch.size() >= BATCH
        && batch.getLast().operation().completed() < entry.operation().completed()) {
      flush();
    }
    batch.add(entry);
  }

  /** Brings the counter up to date. */
  void flush() {
    for (int i = 0; i < batch.size(); i++) {
      target.accept(batch.get(i));
    }
    batch.clear();
  }
}
