package dev.faultline.protocols.counter.invariants;

import dev.faultline.values.NodeId;
import java.util.List;

/**
 * @deprecated Use {@link CounterConvergenceInvariant}.
 */
@Deprecated
public final class Convergence extends CounterConvergenceInvariant {
  public Convergence(List<NodeId> servers) {
    super(servers);
  }
}
