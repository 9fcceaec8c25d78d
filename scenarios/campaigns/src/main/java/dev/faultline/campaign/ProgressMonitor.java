package dev.faultline.campaign;

import dev.faultline.execution.Progress;

/** Receives the progress of long work, and can cancel it. */
public interface ProgressMonitor {
  /** Receives the progress of one phase, such as shrinking, and is closed at its end. */
  interface Task extends Progress, AutoCloseable {
    @Override
    default void close() {}
  }

  /** Is called when a phase starts. Users see its name, such as {@code shrinking}. */
  default Task startTask(String name) {
    return share -> {};
  }

  /** Returns whether the work is to end early. It is called often, and from any thread. */
  default boolean isCancelled() {
    return false;
  }
}
