package dev.faultline.protocols.kafka.system;

import dev.faultline.network.Placement;
import dev.faultline.protocols.kafka.metadata.ClusterLayout;
import dev.faultline.protocols.kafka.metadata.TopicPartition;
import dev.faultline.simulation.Misfit;
import dev.faultline.values.NodeId;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/** Warns if the replicas are not spread over zones or racks as {@code broker.rack} would do it. */
final class ReplicaPlacementCheck {
  private ReplicaPlacementCheck() {}

  static Optional<Misfit> of(ClusterLayout layout, List<Placement.Site> sites) {
    List<Placement.Site> withBrokers =
        sites.stream()
            .filter(site -> !Collections.disjoint(site.servers(), layout.plan().brokers()))
            .toList();
    for (Placement.Site site : withBrokers) {
      long peers = withBrokers.stream().filter(other -> other.extent() == site.extent()).count();
      for (TopicPartition partition : layout.partitions()) {
        List<NodeId> replicas = layout.replicas(partition);
        long inSite = replicas.stream().filter(site.servers()::contains).count();
        if (inSite > Math.ceilDiv(replicas.size(), peers)) {
          return Optional.of(
              new Misfit(
                  "topics",
                  partition
                      + " has "
                      + inSite
                      + " replicas in "
                      + site.name()
                      + ", which broker.rack would avoid; replicas are spread evenly only if as many zones as replicas take the brokers in turn, the same number each",
                  false));
        }
      }
    }
    return Optional.empty();
  }
}
