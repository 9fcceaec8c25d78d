package dev.faultline.scenario.fault;

import dev.faultline.fault.Cut;
import dev.faultline.fault.LinkEnd;
import dev.faultline.fault.Target;
import dev.faultline.random.SeededRandom;
import dev.faultline.values.NodeId;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;

/** Generates random network partitions. */
public final class RandomPartitions {
  private static final double AROUND_SITES = 0.3;
  private static final double AROUND_CLIENTS = 0.15;

  private RandomPartitions() {}

  static Cut any(FaultParameterSource parameters, SeededRandom random) {
    if (!parameters.scene().sites().isEmpty() && random.at("around").chance(AROUND_SITES)) {
      return aroundSite(parameters.scene(), random);
    }
    if (!parameters.scene().clients().isEmpty() && random.at("clients").chance(AROUND_CLIENTS)) {
      return aroundClients(parameters.scene(), random);
    }
    if (parameters.scene().servers().size() == 1) {
      return groups(parameters.scene(), random);
    }
    return switch (random.at("shape").between(0, 9)) {
      case 0, 1, 2 -> new Cut.Isolate(parameters.one(random));
      case 3 -> new Cut.Isolate(parameters.target(random));
      case 4 -> new Cut.Split(parameters.target(random));
      case 5 -> new Cut.Bridge(parameters.one(random));
      case 6 -> new Cut.Ring();
      case 7 ->
          new Cut.OneWay(
              LinkEnd.of(parameters.some(random.at("from"))),
              LinkEnd.of(parameters.some(random.at("to"))));
      default -> groups(parameters.scene(), random);
    };
  }

  /** Draws a partial partition, or the isolation of a single server. */
  public static Cut partial(FaultParameterSource parameters, SeededRandom random) {
    if (parameters.scene().servers().size() == 1) {
      return groups(parameters.scene(), random);
    }
    return switch (random.at("shape").between(0, 9)) {
      case 0 -> new Cut.Isolate(parameters.one(random));
      case 1, 2 -> new Cut.Bridge(parameters.one(random));
      case 3 -> new Cut.Ring();
      case 4 ->
          new Cut.OneWay(
              LinkEnd.of(parameters.some(random.at("from"))),
              LinkEnd.of(parameters.some(random.at("to"))));
      default -> links(parameters.scene().servers(), random);
    };
  }

  /** Cuts off a region, a zone or a rack, together with its clients. */
  private static Cut aroundSite(FaultGenerationContext scene, SeededRandom random) {
    List<NodeId> inside = random.at("site").pick(scene.sites()).nodes();
    List<NodeId> outside = new ArrayList<>(scene.servers());
    outside.addAll(scene.clients());
    outside.removeAll(new HashSet<>(inside));
    return outside.isEmpty() ? groups(scene, random) : new Cut.Groups(List.of(inside, outside));
  }

  /** Cuts half of the clients off from all servers, so that their sessions and leases expire. */
  public static Cut aroundClients(FaultGenerationContext scene, SeededRandom random) {
    List<NodeId> clients = scene.clients();
    int half = Math.ceilDiv(clients.size(), 2);
    int first = random.at("first").between(0, clients.size() - half);
    return new Cut.Groups(List.of(clients.subList(first, first + half), scene.servers()));
  }

  /** Cuts each link between servers with equal probability, and at least one link. */
  private static Cut links(List<NodeId> servers, SeededRandom random) {
    double chance = random.at("chance").pick(List.of(0.3, 0.5, 0.7));
    List<Cut.Link> links = new ArrayList<>();
    for (int i = 0; i < servers.size(); i++) {
      for (NodeId other : servers.subList(i + 1, servers.size())) {
        if (random.at(servers.get(i).name()).at(other.name()).chance(chance)) {
          links.add(new Cut.Link(LinkEnd.of(servers.get(i)), LinkEnd.of(other)));
        }
      }
    }
    return links.isEmpty()
        ? new Cut.Links(
            List.of(new Cut.Link(LinkEnd.of(servers.getFirst()), LinkEnd.of(servers.getLast()))))
        : new Cut.Links(links);
  }

  /** Splits servers and clients into two sides; some nodes stay connected to both. */
  private static Cut groups(FaultGenerationContext scene, SeededRandom random) {
    List<List<NodeId>> sides = List.of(new ArrayList<>(), new ArrayList<>());
    List<NodeId> all = new ArrayList<>(scene.servers());
    all.addAll(scene.clients());
    for (NodeId node : all) {
      int side = random.at(node.name()).pick(List.of(0, 0, 1, 1, 2));
      if (side < sides.size()) {
        sides.get(side).add(node);
      }
    }
    if (all.size() == 1) {
      return new Cut.Isolate(new Target.Named(all)); // a single node has no links to cut
    }
    boolean apart = sides.stream().noneMatch(List::isEmpty);
    return apart
        ? new Cut.Groups(sides)
        : new Cut.Groups(List.of(List.of(all.getFirst()), List.of(all.getLast())));
  }
}
