package dev.faultline.program.launcher;

import dev.faultline.simulation.WorkerSupervisor;
import java.time.Duration;

/** Passes the hang timeout of a command or test to the workers. */
public final class WorkerPoolSupervisor implements WorkerSupervisor {

  @Override
  public boolean takeOver(long threadId, Duration hangTimeout) {
    return WorkerPool.SHARED.takeOver(threadId, hangTimeout);
  }
}
