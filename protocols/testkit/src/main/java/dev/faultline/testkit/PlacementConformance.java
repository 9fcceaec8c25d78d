package dev.faultline.testkit;

import dev.faultline.clock.ClockSettings;
import dev.faultline.disk.DiskSettings;
import dev.faultline.network.Domain;
import dev.faultline.network.Domain.Extent;
import dev.faultline.network.Domains;
import dev.faultline.network.Geography;
import dev.faultline.network.LinkSettings;
import dev.faultline.network.Locality;
import dev.faultline.network.NetworkSettings;
import dev.faultline.network.Placement;
import dev.faultline.network.Topology;
import dev.faultline.random.Chance;
import dev.faultline.simulation.Healing;
import dev.faultline.simulation.Misfit;
import dev.faultline.simulation.Protocol;
import dev.faultline.simulation.RunSettings;
import dev.faultline.simulation.Tier;
import dev.faultline.values.AcceptedConfigKeys;
import dev.faultline.values.CommonKey;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Checks that the loss of one region, or else of one zone or rack, takes no item's replicas all at
 * once, unless the system warns of it.
 */
final class PlacementConformance {
  /** The number of domains at the widest level, and of parts in each domain. */
  private static final int FAN_OUT = 3;

  private static final int SERVERS = FAN_OUT * FAN_OUT * FAN_OUT;

  private PlacementConformance() {}

  private record Located(Placement placement) implements Topology {
    @Override
    public Locality locality(NodeId node) {
      return placement.locality(node);
    }

    @Override
    public Duration roundTrip(String from, String to) {
      return Duration.ZERO;
    }
  }

  static <C extends Record> List<String> violations(Protocol<C> protocol) {
    C config = protocol.defaults();
    List<NodeId> nodes = new ArrayList<>();
    for (Tier tier : protocol.tiers()) {
      nodes.addAll(
          tier.numbered(tier.equals(protocol.tiers().getFirst()) ? SERVERS : tier.usual()));
    }
    if (protocol.replicaSets(config, nodes, Topology.FLAT).isEmpty()) {
      return AcceptedConfigKeys.of(config.getClass()).accepts(CommonKey.REPLICAS.key())
          ? List.of(
              "it has a replication factor, so Protocol.replicaSets must say where replicas go")
          : List.of();
    }
    List<NodeId> servers = protocol.tiers().getFirst().among(nodes);
    List<String> violations = new ArrayList<>();
    for (Extent widest : Extent.values()) {
      RunSettings run = run(nodes, consecutive(servers, widest));
      Placement placement = run.placement();
      placement.sites().stream()
          .filter(site -> site.extent() == widest)
          .filter(site ->
              protocol.replicaSets(config, nodes, new Located(placement)).stream()
                  .anyMatch(
                      set -> set.size() > 1 && new HashSet<>(site.servers()).containsAll(set)))
          .findFirst()
          .filter(site -> !warns(protocol, nodes, run))
          .ifPresent(site ->
              violations.add(
                  "all replicas of an item are in one "
                      + widest.word()
                      + " of three; place them with FailureDomains"));
    }
    return violations;
  }

  private static <C extends Record> boolean warns(
      Protocol<C> protocol, List<NodeId> nodes, RunSettings run) {
    List<Misfit> flat =
        protocol
            .deploy(protocol.defaults(), nodes, Optional.empty())
            .misfits(run(nodes, Domains.NONE));
    return !flat.containsAll(
        protocol.deploy(protocol.defaults(), nodes, Optional.empty()).misfits(run));
  }

  /** Puts consecutive servers into one domain, which is the worst case for a fixed placement. */
  private static Domains consecutive(List<NodeId> servers, Extent widest) {
    List<List<Domain>> levels = new ArrayList<>();
    int count = 1;
    for (Extent extent : Extent.values()) {
      count *= extent.compareTo(widest) < 0 ? 1 : FAN_OUT;
      int size = SERVERS / count;
      levels.add(
          IntStream.range(0, extent.compareTo(widest) < 0 ? 0 : count)
              .mapToObj(i ->
                  new Domain(
                      extent.word() + i, servers.subList(i * size, (i + 1) * size), List.of()))
              .toList());
    }
    return new Domains(levels.get(0), levels.get(1), levels.get(2));
  }

  private static RunSettings run(List<NodeId> nodes, Domains domains) {
    NetworkSettings network =
        new NetworkSettings(
            LinkSettings.CALM,
            List.of(),
            true,
            Geography.of(domains),
            Optional.empty(),
            List.of(),
            Optional.empty(),
            Optional.empty());
    return new RunSettings(
        1,
        Chance.PLAIN,
        Duration.ofMinutes(1),
        nodes,
        List.of(),
        Optional.empty(),
        network,
        DiskSettings.DEFAULT,
        ClockSettings.TRUE,
        Optional.empty(),
        List.of(),
        List.of(),
        Optional.empty(),
        List.of(),
        false,
        Healing.ALL,
        RunSettings.Bounds.DEFAULT);
  }
}
