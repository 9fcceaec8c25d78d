package dev.faultline.simulation.capability;

import dev.faultline.history.Operation;
import dev.faultline.simulation.Deployment;
import dev.faultline.values.NodeId;
import dev.faultline.workload.FinalOperations;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * A {@link Deployment} that promises no progress. Its recovery phase has no probes: the faults and
 * the open operations end, and after a fixed time the clients may perform final operations.
 */
public interface ScriptedRecovery {
  /** A node that must start within a deadline of its own. The phase waits for it. */
  interface StartingNode {
    boolean isStarting();
  }

  /** Returns the time without faults and load that precedes the final operations. */
  Duration settlingTime();

  /**
   * Returns a function that creates the final operations of a client; empty if there are none.
   *
   * @param history the operations so far, which have all ended
   */
  Optional<Function<NodeId, FinalOperations>> finalOperations(List<Operation> history);
}
