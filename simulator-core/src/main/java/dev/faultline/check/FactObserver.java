package dev.faultline.check;

import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import org.apiguardian.api.API;

/** Sees every fact of a run and judges none: coverage, search strategies, witnesses. */
@API(status = API.Status.STABLE)
public interface FactObserver {
  /**
   * A node reported a fact; its handler has returned.
   *
   * @param time virtual nanoseconds
   * @param event the number of the event in which it was reported
   */
  void on(Fact fact, NodeId node, long time, long event);
}
