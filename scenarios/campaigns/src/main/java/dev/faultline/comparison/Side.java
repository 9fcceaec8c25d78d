package dev.faultline.comparison;

import dev.faultline.execution.CompletedRun;
import dev.faultline.metrics.OutageExtent;
import dev.faultline.scenario.Protocols;
import dev.faultline.values.NodeId;
import dev.faultline.values.NodeNames;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * One of the runs in a comparison.
 *
 * @param name what it is called in tables and charts
 * @param measures the metrics by which it is compared
 * @param differentWork the settings in which it does other work than the first run
 */
public record Side(String name, CompletedRun run, Measures measures, List<String> differentWork) {
  public Side {
    differentWork = List.copyOf(differentWork);
  }

  /** Creates an entry that does the same work as the first run. */
  public Side(String name, CompletedRun run, Measures measures) {
    this(name, run, measures, List.of());
  }

  /** Creates an entry of a comparison from a run, with metrics that omit the run's gauges. */
  public Side(String name, CompletedRun run) {
    this(name, run, Measures.of(run.result()));
  }

  /**
   * Returns the display names of nodes for describing the faults of all compared runs at once. They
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

  /** Returns a copy that knows in which settings it does other work than the first run. */
  public Side comparedWith(CompletedRun first, Protocols protocols) {
    return new Side(
        name,
        run,
        measures,
        WorkloadDifferenceFinder.between(first.scenario(), run.scenario(), protocols));
  }

  /** Returns the longest outage, with the share of the load that it affected. */
  public OutageExtent longestOutage() {
    return OutageExtent.of(
        measures.availability().outages().stream()
            .max(Comparator.comparingLong(outage -> outage.to() - outage.from()))
            .stream()
            .toList(),
        run.result().traffic().serviceLevels());
  }

  public boolean doesDifferentWork() {
    return !differentWork.isEmpty();
  }
}
