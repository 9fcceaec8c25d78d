package dev.faultline.simulation.capability;

import dev.faultline.values.NodeId;
import java.util.List;
import java.util.Optional;

/** A configuration under which the servers of one tier also have the role of another. */
public interface CombinedTiersConfig {
  /** The servers that remain, and the configuration that says which have both roles. */
  record Combined(Record config, List<NodeId> nodes) {}

  /**
   * Merges the tiers of a scenario as it is read; empty for no change. A scenario that is valid
   * only with separate tiers keeps them, which the system should warn of.
   */
  Optional<Combined> combineTiers(List<NodeId> nodes);
}
