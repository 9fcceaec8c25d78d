package dev.faultline.comparison;

import dev.faultline.execution.CompletedRun;
import dev.faultline.values.NodeId;
import dev.faultline.values.NodeNames;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * One of the runs in a comparison.
 *
 * @param name what it is called in tables and charts
 * @param measures the metrics by which it is compared
 */
public record Side(String name, CompletedRun run, Measures measures) {
  /** Creates an entry of a comparison from a run, with metrics that omit the run's gauges. */
  public Side(String name, CompletedRun run) {
    this(name, run, Measures.of(run.result()));
  }

  /**
   * Returns the display names of nodes for describing the faults that all compared runs share. They
   * are the names of the first run. A node that another run names differently is shown by its id,
   * because it has another role there.
   */
  public static NodeNames commonNames(List<Side> sides) {
    Map<NodeId, String> names = new LinkedHashMap<>(sides.getFirst().run().names().byNode());
    for (Side side : sides) {
      Map<NodeId, String> own = side.run().names().byNode();
      names
          .entrySet()
          .removeIf(
              name -> !own.getOrDefault(name.getKey(), name.getValue()).equals(name.getValue()));
    }
    return new NodeNames(names);
  }
}
