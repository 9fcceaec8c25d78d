package dev.faultline.comparison;

import dev.faultline.execution.CompletedRun;
import dev.faultline.values.NodeId;
import dev.faultline.values.NodeNames;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * One of the runs that are compared.
 *
 * @param name what it is called in tables and charts
 * @param measures what it is compared by
 */
public record Side(String name, CompletedRun run, Measures measures) {
  /** Creates a side that is compared without its gauges. */
  public Side(String name, CompletedRun run) {
    this(name, run, Measures.of(run.result()));
  }

  /**
   * Returns the node names of the first side, whose faults all sides share. A node that another
   * side names differently keeps its id, because it has another role there.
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
