package dev.faultline.check;

import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import org.apiguardian.api.API;

/**
 * A listener that receives every fact of a run but reports no violations. It serves, for example,
 * coverage and guided search.
 */
@API(status = API.Status.STABLE)
public interface FactObserver {
  /**
   * Called for each reported fact, after the handler that reported it has returned.
   *
   * @param time virtual nanoseconds
   * @param event the number of the event in which it was reported
   */
  void on(Fact fact, NodeId node, long time, long event);
}
