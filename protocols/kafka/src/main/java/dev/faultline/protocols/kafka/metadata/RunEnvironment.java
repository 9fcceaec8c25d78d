package dev.faultline.protocols.kafka.metadata;

import dev.faultline.values.NodeId;
import java.util.List;
import java.util.Map;

/**
 * What a cluster's layout takes from the rest of a scenario.
 *
 * @param spares brokers that run from the start, and have no replicas until a command adds them
 * @param racks the rack of each broker by its location; empty unless {@code broker.rack} applies
 * @param finalPartitions for the topics that commands enlarge, their largest number of partitions
 * @param hasAdminCommands whether replicas can move, and partitions be created
 */
public record RunEnvironment(
    List<NodeId> spares,
    Map<NodeId, String> racks,
    Map<String, Integer> finalPartitions,
    boolean hasAdminCommands) {
  /** Before a run is known: a flat network without spares, on which commands may be given. */
  public static final RunEnvironment UNKNOWN =
      new RunEnvironment(List.of(), Map.of(), Map.of(), true);

  public RunEnvironment {
    spares = List.copyOf(spares);
    racks = Map.copyOf(racks);
    finalPartitions = Map.copyOf(finalPartitions);
  }
}
