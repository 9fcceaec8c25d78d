package dev.faultline.fault;

import dev.faultline.node.Context;
import dev.faultline.node.RunScopedState;
import java.util.List;

/** The faults of a run so far. It is for simulating the nodes' environment, not for protocols. */
public interface FaultHistory {

  /** Returns the faults that have begun. One that still lasts has its planned end. */
  List<FaultSpan> spans();

  static FaultHistory of(Context<?> context) {
    return RunScopedState.of(context, FaultHistory.class, () -> List::of);
  }
}
