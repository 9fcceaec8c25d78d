package dev.faultline.simulation;

import java.time.Duration;

/**
 * Detects hangs in the workers that run {@link ExternalProcessConfig}. A worker can be ended, so
 * its hang is an ordinary violation. Found through {@link java.util.ServiceLoader}.
 */
public interface WorkerJvmSupervisor {

  /**
   * Returns whether a thread is waiting for a worker, and if so applies the timeout to that wait.
   */
  boolean takeOver(long threadId, Duration hangTimeout);

  /** Ends all workers, so that later runs load the programs' classes again. */
  void discardWorkers();
}
