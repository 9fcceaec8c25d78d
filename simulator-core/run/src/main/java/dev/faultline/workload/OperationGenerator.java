package dev.faultline.workload;

import dev.faultline.service.Chooser;
import dev.faultline.service.Service;

/** Generates the operations of all clients of one run, and may keep state between them. */
@FunctionalInterface
public interface OperationGenerator {
  /** A {@link Service} whose operations depend on the earlier ones of other clients. */
  interface Provider {
    OperationGenerator newGenerator(WorkloadSettings settings);
  }

  /**
   * Returns a client's next operation.
   *
   * @param client the index of the client, from 0
   * @param kind the kind that was drawn from the mix
   */
  Record next(int client, Service.Kind kind, Chooser choose);
}
