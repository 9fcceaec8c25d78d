package dev.faultline.protocols.kafka.system;

import dev.faultline.network.Placement;
import dev.faultline.protocols.kafka.metadata.ClusterLayout;
import dev.faultline.protocols.kit.UnevenPlacementFinder;
import dev.faultline.simulation.Misfit;
import java.util.List;
import java.util.Optional;

/** Warns if the replicas are not spread over zones or racks as {@code broker.rack} would do it. */
final class ReplicaPlacementCheck {
  private ReplicaPlacementCheck() {}

  static Optional<Misfit> of(ClusterLayout layout, List<Placement.Site> all) {
    UnevenPlacementFinder uneven = new UnevenPlacementFinder(layout.plan().brokers(), all);
    return layout.partitions().stream()
        .flatMap(partition ->
            uneven
                .describe(layout.replicas(partition))
                .map(excess -> partition + " has " + excess)
                .stream())
        .findFirst()
        .map(problem ->
            new Misfit(
                "topics",
                problem
                    + ", which broker.rack would avoid; to spread replicas evenly, use as many zones as replicas, and assign equally many brokers to each, round robin",
                false));
  }
}
