package dev.faultline.protocols.kafka.system;

import dev.faultline.fault.AddPartitions;
import dev.faultline.fault.Effect;
import dev.faultline.network.Locality;
import dev.faultline.network.Placement;
import dev.faultline.protocols.kafka.config.ResolvedClusterConfig;
import dev.faultline.protocols.kafka.metadata.RunEnvironment;
import dev.faultline.simulation.RunSettings;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds in the settings of a run what the layout of its cluster depends on. */
final class RunEnvironmentResolver {
  private RunEnvironmentResolver() {}

  static RunEnvironment of(ResolvedClusterConfig plan, RunSettings run) {
    List<NodeId> spares = ResolvedClusterConfig.BROKERS.among(run.spares());
    Map<String, Integer> finalPartitions =
        run.effects(AddPartitions.class)
            .collect(Collectors.toMap(AddPartitions::topic, AddPartitions::to, Math::max));
    boolean hasCommands =
        !spares.isEmpty()
            || !finalPartitions.isEmpty()
            || run.effects().anyMatch(Effect.Order.class::isInstance);
    boolean isRackAware = plan.config().broker().brokerRack().isPresent();
    return new RunEnvironment(
        spares,
        isRackAware
            ? racks(ResolvedClusterConfig.BROKERS.among(run.servers()), run.placement())
            : Map.of(),
        finalPartitions,
        hasCommands);
  }

  /** Takes the first of zones, racks and regions in which the brokers differ. */
  private static Map<NodeId, String> racks(List<NodeId> brokers, Placement placement) {
    return Stream.<Function<Locality, String>>of(Locality::zone, Locality::rack, Locality::region)
        .map(level ->
            brokers.stream()
                .collect(
                    Collectors.toMap(
                        broker -> broker, broker -> level.apply(placement.locality(broker)))))
        .filter(racks -> Set.copyOf(racks.values()).size() > 1)
        .findFirst()
        .orElse(Map.of());
  }
}
