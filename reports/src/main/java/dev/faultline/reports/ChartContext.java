package dev.faultline.reports;

import dev.faultline.values.NodeNames;
import java.util.Optional;

/**
 * What charts need to know beyond the results that they draw.
 *
 * @param name of the scenario, or of what is compared
 * @param conditions the system and its network, so that an image can be read alone; may be empty
 * @param caveat what went wrong although the run passed
 * @param limits drawn as lines
 */
public record ChartContext(
    String name,
    String conditions,
    Optional<String> caveat,
    ChartThresholds limits,
    NodeNames names) {

  /** Returns the context of results whose scenario is unknown. */
  public static ChartContext of(String name) {
    return new ChartContext(name, "", Optional.empty(), ChartThresholds.NONE, NodeNames.NONE);
  }
}
