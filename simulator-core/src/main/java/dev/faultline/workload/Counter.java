package dev.faultline.workload;

import dev.faultline.history.Operation;

/** Counts operations as they come and go, in the place of a history. */
public interface Counter {
  /** A client that is up starts an operation now, virtual nanoseconds. */
  void started(long now);

  /**
   * An operation has ended just now.
   *
   * @param started was {@link #started} called for it?
   */
  void ended(Operation operation, boolean started);
}
