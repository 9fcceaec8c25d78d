package dev.faultline.program.launcher;

import dev.faultline.node.ExternalResourceOwner;
import dev.faultline.program.wire.WorkerRequest;
import dev.faultline.program.wire.WorkerResponse;

/** Runs the processes of one simulation. */
public interface ProcessHost extends ExternalResourceOwner {
  /** Returns the id for the run's next process. */
  long newProcess();

  WorkerResponse call(WorkerRequest request);
}
