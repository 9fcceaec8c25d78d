package dev.faultline.campaign.swarm;

import dev.faultline.campaign.WatchdogTaskRunner;
import dev.faultline.execution.SimulationStartListener;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Function;

/**
 * Runs the simulations that generating a scenario needs: profiling runs and prechecks.
 *
 * @param hangTimeout empty to run them on the calling thread, without a watchdog
 */
record ProbeRunner(Optional<Duration> hangTimeout) {
  /**
   * Returns the result of the work.
   *
   * @throws dev.faultline.campaign.HangException if one of its runs does not end
   */
  <T> T run(Function<SimulationStartListener, T> work) {
    return hangTimeout.isPresent()
        ? WatchdogTaskRunner.call(hangTimeout.get(), work)
        : work.apply(SimulationStartListener.NONE);
  }
}
