package dev.faultline.program.launcher;

import dev.faultline.simulation.external.ExternalProcessSupervisor;
import java.time.Duration;

/** Passes the hang timeout of a command or test to the workers. */
public final class WorkerPoolSupervisor implements ExternalProcessSupervisor {

  @Override
  public boolean takeOver(long threadId, Duration hangTimeout) {
    return WorkerPool.SHARED.takeOver(threadId, hangTimeout);
  }

  @Override
  public void discardWorkers() {
    WorkerPool.SHARED.discardAll();
  }
}
