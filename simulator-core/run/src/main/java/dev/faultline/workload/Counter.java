package dev.faultline.workload;

import dev.faultline.history.LedgerEntry;
import dev.faultline.history.Operation;
import dev.faultline.servicelevel.OperationLabels;

/** A listener that counts operations as they start and end, with or without a history. */
public interface Counter {
  /** Called when a running client starts an operation; the time is in virtual nanoseconds. */
  void started(long now);

  /** Called when an operation has ended; {@code started} is whether {@link #started} saw it. */
  void ended(Operation operation, boolean started);

  /** Called with the ledger entry of an operation that has ended; runs call this overload. */
  default void ended(LedgerEntry entry, boolean started) {
    ended(entry.operation(), started);
  }

  /** Like {@link #ended(LedgerEntry, boolean)}, with what the client said about the operation. */
  default void ended(LedgerEntry entry, boolean started, OperationLabels labels) {
    ended(entry, started);
  }
}
