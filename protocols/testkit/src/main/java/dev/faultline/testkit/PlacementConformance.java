package dev.faultline.testkit;

import dev.faultline.network.Domain;
import dev.faultline.network.Domain.Extent;
import dev.faultline.network.Domains;
import dev.faultline.network.Geography;
import dev.faultline.network.LinkSettings;
import dev.faultline.network.Locality;
import dev.faultline.network.NetworkSettings;
import dev.faultline.network.Placement;
import dev.faultline.network.Topology;
import dev.faultline.simulation.ConfigProblem;
import dev.faultline.simulation.Deployment;
import dev.faultline.simulation.Protocol;
import dev.faultline.simulation.RunSettings;
import dev.faultline.simulation.ServerTraits;
import dev.faultline.simulation.Tier;
import dev.faultline.values.AcceptedConfigKeys;
import dev.faultline.values.CommonConfigKey;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Checks that the loss of one region, or else of one zone or rack, takes no item's replicas all at
 * once, unless the system warns of exactly that.
 */
final class PlacementConformance {
  /** The number of domains at the widest level, and of parts in each domain. */
  private static final int FAN_OUT = 3;

  /** The numbers of servers to try, of which the first that the protocol accepts is checked. */
  private static final List<Integer> SIZES =
      List.of(FAN_OUT * FAN_OUT * FAN_OUT, FAN_OUT * FAN_OUT, FAN_OUT);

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
    for (int size : SIZES) {
      List<NodeId> nodes = new ArrayList<>();
      for (Tier tier : protocol.tiers()) {
        nodes.addAll(tier.numbered(tier.equals(protocol.tiers().getFirst()) ? size : tier.usual()));
      }
      Deployment<?> system;
      try {
        system = protocol.deploy(protocol.defaults(), nodes, Optional.empty());
      } catch (IllegalArgumentException refused) {
        continue;
      }
      return violations(protocol, system, nodes);
    }
    return List.of();
  }

  private static List<String> violations(
      Protocol<?> protocol, Deployment<?> system, List<NodeId> nodes) {
    ServerTraits traits = ServerTraits.of(system);
    if (traits.initialPlacement(Topology.FLAT).isEmpty()) {
      return AcceptedConfigKeys.of(protocol.defaults().getClass())
              .accepts(CommonConfigKey.REPLICAS.key())
          ? List.of(
              "it has a replication factor, so ServerTraits.initialPlacement must say where replicas go")
          : List.of();
    }
    List<NodeId> servers = protocol.tiers().getFirst().among(nodes);
    List<String> violations = new ArrayList<>();
    for (Extent widest : Extent.values()) {
      RunSettings worst = run(nodes, consecutive(servers, widest));
      RunSettings best = run(nodes, consecutive(interleaved(servers), widest));
      if (hasItemInOneDomain(traits, worst.placement(), widest) && !warns(system, worst, best)) {
        violations.add(
            "all replicas of an item are in one "
                + widest.word()
                + " of three; place them with FailureDomains");
      }
    }
    return violations;
  }

  private static boolean hasItemInOneDomain(
      ServerTraits traits, Placement placement, Extent extent) {
    List<List<NodeId>> items = traits.initialPlacement(new Located(placement));
    return placement.sites().stream()
        .filter(site -> site.extent() == extent)
        .anyMatch(site ->
            items.stream().anyMatch(item -> item.size() > 1 && site.servers().containsAll(item)));
  }

  /** Both runs have the same domains, so a warning that both give is not about the placement. */
  private static boolean warns(Deployment<?> system, RunSettings worst, RunSettings best) {
    List<String> unrelated = system.misfits(best).stream().map(ConfigProblem::setting).toList();
    return system.misfits(worst).stream().anyMatch(misfit -> !unrelated.contains(misfit.setting()));
  }

  /**
   * Reorders the servers so that {@link #consecutive} deals them to the domains of each level in
   * turn, which is the best case for a fixed placement.
   */
  private static List<NodeId> interleaved(List<NodeId> servers) {
    Comparator<Integer> byDomain =
        Comparator.<Integer>comparingInt(i -> i % FAN_OUT)
            .thenComparingInt(i -> i / FAN_OUT % FAN_OUT);
    return IntStream.range(0, servers.size()).boxed().sorted(byDomain).map(servers::get).toList();
  }

  /** Puts consecutive servers into one domain, which is the worst case for a fixed placement. */
  private static Domains consecutive(List<NodeId> servers, Extent widest) {
    List<List<Domain>> levels = new ArrayList<>();
    int count = 1;
    for (Extent extent : Extent.values()) {
      count = extent.compareTo(widest) < 0 ? 1 : Math.min(count * FAN_OUT, servers.size());
      int size = servers.size() / count;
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
    return RunSettings.calm(1, Duration.ofMinutes(1), nodes).with(network);
  }
}
