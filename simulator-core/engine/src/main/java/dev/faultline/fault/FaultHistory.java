package dev.faultline.fault;

import dev.faultline.network.Network;
import dev.faultline.node.Context;
import dev.faultline.node.RunScopedState;
import dev.faultline.values.NodeId;
import java.util.List;

/** The faults of a run so far. It is for simulating the nodes' environment, not for protocols. */
public interface FaultHistory {

  /** Returns the faults that have begun. One that still lasts has its planned end. */
  List<FaultSpan> spans();

  /** Returns whether a fault has cut or clogged a link, in either direction, since a time. */
  default boolean hasBlocked(NodeId one, NodeId other, long since) {
    return false;
  }

  static FaultHistory of(FaultInjector injector, Network network) {
    return new FaultHistory() {
      @Override
      public List<FaultSpan> spans() {
        return injector.spans();
      }

      @Override
      public boolean hasBlocked(NodeId one, NodeId other, long since) {
        return network.wasBlocked(one, other, since);
      }
    };
  }

  static FaultHistory of(Context<?> context) {
    return RunScopedState.of(context, FaultHistory.class, () -> List::of);
  }
}
