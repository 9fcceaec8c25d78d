package dev.faultline.campaign;

import dev.faultline.execution.Progress;

/** Receives the progress of long work, and can cancel it. */
public interface ProgressMonitor {
  /**
   * Receives the progress of one phase of the work, such as shrinking. It is closed when the phase
   * ends.
   */
  interface Task extends Progress, AutoCloseable {
    @Override
    default void close() {}
  }

  /**
   * Is called when a phase starts.
   *
   * @param name a word for users, such as {@code shrinking}
   */
  default Task startTask(String name) {
    return share -> {};
  }

  /** Returns whether the work is to end early. It is called often, and from any thread. */
  default boolean isCancelled() {
    return false;
  }
}
