package dev.faultline.metrics;

import dev.faultline.figures.MetricCollector;
import dev.faultline.history.Operation;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.List;
import org.apiguardian.api.API;

/** A collector that reads the history of a run. A gate on one of its metrics keeps the history. */
@API(status = API.Status.STABLE)
public interface HistoryMetricCollector extends MetricCollector {
  /**
   * Receives every operation by invocation, before {@link #measure}; not called if the run kept no
   * history. Leave costly work to {@code measure}, which most runs of a campaign never call.
   */
  void onHistory(List<Operation> history);

  @Override
  default void on(Fact fact, NodeId node, long time) {}
}
