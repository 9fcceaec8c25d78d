package dev.faultline.simulation.external;

import java.time.Duration;

/**
 * Detects hangs in the processes of an {@link ExternalProcessConfig}. A process can be ended, so
 * its hang is an ordinary violation. Found through {@link java.util.ServiceLoader}.
 */
public interface ExternalProcessSupervisor {

  /**
   * Returns whether a thread is waiting for a process, and if so applies the timeout to that wait.
   */
  boolean takeOver(long threadId, Duration hangTimeout);

  /**
   * Ends the processes that are kept between runs, so that later runs load the programs' classes
   * again.
   */
  default void discardWorkers() {}
}
