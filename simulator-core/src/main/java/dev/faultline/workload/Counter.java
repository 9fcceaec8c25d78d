package dev.faultline.workload;

import dev.faultline.history.LedgerEntry;
import dev.faultline.history.Operation;

/** Counts operations as they come and go, beside a history or in its place. */
public interface Counter {
  /** A client that is up starts an operation now, virtual nanoseconds. */
  void started(long now);

  /**
   * An operation has ended just now.
   *
   * @param started was {@link #started} called for it?
   */
  void ended(Operation operation, boolean started);

  /** The same with the operation's class. This is what a run calls. */
  default void ended(LedgerEntry entry, boolean started) {
    ended(entry.operation(), started);
  }
}
