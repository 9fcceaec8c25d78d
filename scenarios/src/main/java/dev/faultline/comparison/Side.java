package dev.faultline.comparison;

import dev.faultline.execution.CompletedRun;
import dev.faultline.values.NodeNames;
import java.util.List;

/**
 * One of the runs that are compared.
 *
 * @param name what it is called in tables and charts
 * @param measures what it is compared by
 */
public record Side(String name, CompletedRun run, Measures measures) {
  /** A run that is compared by all but its levels. */
  public Side(String name, CompletedRun run) {
    this(name, run, Measures.of(run.result()));
  }

  /** The names of nodes if all sides agree on them: the same id may play another part in each. */
  public static NodeNames commonNames(List<Side> sides) {
    List<NodeNames> names = sides.stream().map(side -> side.run().names()).distinct().toList();
    return names.size() == 1 ? names.getFirst() : NodeNames.NONE;
  }
}
