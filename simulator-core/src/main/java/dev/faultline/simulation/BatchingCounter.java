package dev.faultline.simulation;

import dev.faultline.history.LedgerEntry;
import dev.faultline.history.Operation;
import dev.faultline.workload.Counter;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;

/**
 * Hands entries to a counter in batches, in their order. One at a time, between the handlers of a
 * run, the counter's tables drop out of the processor's caches and counting costs twice as much.
 */
final class BatchingCounter implements Counter {

  private static final int BATCH = 512;

  private final Counter target;
  private final List<LedgerEntry> batch = new ArrayList<>();
  private final BitSet wasStarted = new BitSet();

  /** For a counter that needs nothing but the entries. */
  BatchingCounter(Counter target) {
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
    // Never within an instant: a fault may yet begin at it, and the size would move a figure.
    if (batch.size() >= BATCH
        && batch.getLast().operation().completed() < entry.operation().completed()) {
      flush();
    }
    wasStarted.set(batch.size(), started);
    batch.add(entry);
  }

  @Override
  public boolean isOverdue(long due, long now) {
    flush();
    return target.isOverdue(due, now);
  }

  /** Brings the counter up to date. */
  void flush() {
    for (int i = 0; i < batch.size(); i++) {
      target.ended(batch.get(i), wasStarted.get(i));
    }
    batch.clear();
  }
}
