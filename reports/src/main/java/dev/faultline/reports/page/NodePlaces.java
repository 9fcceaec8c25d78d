package dev.faultline.reports.page;

import dev.faultline.reports.story.Account;
import dev.faultline.simulation.Simulation;
import dev.faultline.values.NodeId;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The nodes of a run: servers first, then clients. */
final class NodePlaces {
  private final List<PageData.Node> nodes;
  private final Map<NodeId, Integer> places = new HashMap<>();

  NodePlaces(PageRun run) {
    Account account = run.account();
    Set<NodeId> clients = account.clients();
    Set<NodeId> all = new HashSet<>(clients);
    all.addAll(account.servers());
    account.recording().starts().forEach(start -> all.add(start.node()));
    List<NodeId> ordered =
        all.stream()
            .sorted(
                Comparator.comparing((NodeId node) -> kind(node, clients))
                    .reversed()
                    .thenComparing(Comparator.naturalOrder()))
            .toList();
    ordered.forEach(node -> places.put(node, places.size()));
    this.nodes =
        ordered.stream()
            .map(node ->
                new PageData.Node(run.names().of(node), kind(node, clients), note(node, run)))
            .toList();
  }

  /** Beside a name stands the id, which messages and commands use; beside an id its tier. */
  private static String note(NodeId node, PageRun run) {
    return run.names().byNode().containsKey(node)
        ? node.name()
        : run.tiers().getOrDefault(node, "");
  }

  private static String kind(NodeId node, Set<NodeId> clients) {
    if (node.equals(Simulation.ADMINISTRATOR)) {
      return "administrator";
    }
    return clients.contains(node) ? "client" : "server";
  }

  List<PageData.Node> nodes() {
    return nodes;
  }

  /** The place of a node; that of none is 0, which only faults have. */
  int of(NodeId node) {
    return places.getOrDefault(node, 0);
  }

  List<Integer> of(List<NodeId> several) {
    return several.stream().map(this::of).toList();
  }
}
