package dev.faultline.program.worker;

import dev.faultline.program.wire.WorkerRequest;
import dev.faultline.program.wire.WorkerResponse;

/** What a worker runs for one incarnation of a node. */
interface NodeProcess {
  WorkerResponse handle(WorkerRequest request);

  /** Releases the process; returns false if some of its threads remain. */
  boolean destroy();
}
