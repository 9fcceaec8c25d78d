package dev.faultline.scenario.file;

import dev.faultline.fault.AddPartitions;
import dev.faultline.fault.Effect;
import dev.faultline.fault.GatedRollingRestart;
import dev.faultline.scenario.form.Value;
import dev.faultline.simulation.Deployment;
import dev.faultline.simulation.capability.PartitionedTopics;
import java.util.Optional;

/** Rejects the faults that need {@link PartitionedTopics} if the system cannot carry them out. */
final class PartitionFaultValidator {
  private PartitionFaultValidator() {}

  /** Checks a fault, whose effect is written under its kind in {@code written}. */
  static void check(Effect effect, Value written, String protocol, Deployment<?> deployment) {
    Optional<PartitionedTopics> system = deployment.capability(PartitionedTopics.class);

    if (effect instanceof GatedRollingRestart && system.isEmpty()) {
      throw written
          .get("waitFor")
          .orElse(written)
          .error(protocol + " does not report in-sync replicas; use 'every' instead");
    }
    if (effect instanceof AddPartitions command) {
      written.checked(() -> {
        system
            .orElseThrow(() -> new IllegalArgumentException(protocol + " cannot add partitions"))
            .requireValid(command);
        return command;
      });
    }
  }
}
