package dev.faultline.simulation.capability;

import dev.faultline.fault.AddPartitions;
import dev.faultline.fault.ReadinessProbe;
import dev.faultline.simulation.Deployment;

/**
 * A {@link Deployment} of replicated partitions. Scenarios can use {@code addPartitions}, and
 * {@code waitFor} in a rolling restart. Campaigns use its admin commands only as they are stated.
 */
public interface PartitionedTopics {
  /**
   * Validates a command.
   *
   * @throws IllegalArgumentException if it could never succeed; the message begins with its key
   */
  void requireValid(AddPartitions command);

  /** Returns the group whose name also targets the spares, which run in its role from the start. */
  String groupOfSpares();

  /** Creates the probe for one run. */
  ReadinessProbe readinessProbe();
}
