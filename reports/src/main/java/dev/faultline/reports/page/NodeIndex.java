package dev.faultline.reports.page;

import dev.faultline.reports.story.ExplanationInput;
import dev.faultline.simulation.Simulation;
import dev.faultline.values.NodeId;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Assigns each node of a run its index on the page: servers first, then clients. */
final class NodeIndex {
  private final List<ReportPageData.Node> nodes;
  private final Map<NodeId, Integer> indexes = new HashMap<>();

  NodeIndex(PageRun run) {
    ExplanationInput account = run.account();
    Set<NodeId> clients = account.clients();
    Set<NodeId> all = new HashSet<>(clients);
    // A node with a tier serves others, even if the system does not count it as a server.
    clients.removeAll(run.tiers().keySet());
    all.addAll(account.servers());
    account.recording().starts().forEach(start -> all.add(start.node()));
    List<NodeId> ordered =
        all.stream()
            .sorted(
                Comparator.comparing((NodeId node) -> kind(node, clients))
                    .reversed()
                    .thenComparing(Comparator.naturalOrder()))
            .toList();
    ordered.forEach(node -> indexes.put(node, indexes.size()));
    this.nodes =
        ordered.stream()
            .map(node ->
                new ReportPageData.Node(run.names().of(node), kind(node, clients), note(node, run)))
            .toList();
  }

  /** Returns the note beside a node's name: its id if it has a display name, else its tier. */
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

  List<ReportPageData.Node> nodes() {
    return nodes;
  }

  /** Returns a node's index on the page. Fault events belong to no real node, and get index 0. */
  int of(NodeId node) {
    return indexes.getOrDefault(node, 0);
  }

  boolean has(NodeId node) {
    return indexes.containsKey(node);
  }

  List<Integer> of(List<NodeId> several) {
    return several.stream().map(this::of).toList();
  }
}
