package dev.faultline.protocols.kafka.system;

import dev.faultline.network.Placement;
import dev.faultline.protocols.kafka.config.ResolvedTopicConfig;
import dev.faultline.protocols.kafka.metadata.ClusterLayout;
import dev.faultline.protocols.kit.UnevenPlacementFinder;
import dev.faultline.simulation.ConfigProblem;
import dev.faultline.values.NodeId;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Warns of replicas that share a zone or rack, and of those that are spread only in the model. */
final class ReplicaPlacementCheck {
  private ReplicaPlacementCheck() {}

  static Optional<ConfigProblem> of(ClusterLayout layout, List<Placement.Site> all) {
    UnevenPlacementFinder uneven = new UnevenPlacementFinder(layout.plan().brokers(), all);
    boolean isRackAware = !layout.placer().racks().isEmpty();
    return layout.partitions().stream()
        .flatMap(partition ->
            uneven
                .describe(layout.replicas(partition))
                .map(excess ->
                    partition + " has " + excess + advice(layout.topic(partition), isRackAware))
                .stream())
        .findFirst()
        .map(problem -> new ConfigProblem("topics", problem, false))
        .or(() -> isRackAware ? Optional.empty() : withoutRacks(layout, all, uneven));
  }

  private static String advice(ResolvedTopicConfig topic, boolean isRackAware) {
    return isRackAware || !topic.assignment().isEmpty() ? "" : ", which broker.rack would avoid";
  }

  private static Optional<ConfigProblem> withoutRacks(
      ClusterLayout layout, List<Placement.Site> all, UnevenPlacementFinder uneven) {
    if (layout.plan().config().broker().brokerRack().isPresent()) {
      return warning(
          "it has no effect, because the brokers are not in different zones, racks or regions of the network; or state 'racks'");
    }
    // Kafka may choose any brokers, so the worst case takes those of one site first.
    for (ResolvedTopicConfig topic : layout.plan().topics()) {
      for (Placement.Site site : topic.assignment().isEmpty() ? all : List.<Placement.Site>of()) {
        List<NodeId> worst =
            layout.plan().brokers().stream()
                .sorted(Comparator.comparing(broker -> !site.servers().contains(broker)))
                .limit(topic.replicationFactor())
                .toList();
        Optional<String> excess = uneven.describe(worst);
        if (excess.isPresent()) {
          return warning(
              "the replicas happen to be spread evenly here, but without this setting Kafka can put "
                  + excess.get()
                  + "; set it if your brokers have it");
        }
      }
    }
    return Optional.empty();
  }

  private static Optional<ConfigProblem> warning(String problem) {
    return Optional.of(new ConfigProblem("broker.broker.rack", problem, false));
  }
}
