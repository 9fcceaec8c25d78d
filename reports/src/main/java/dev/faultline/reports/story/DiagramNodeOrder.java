package dev.faultline.reports.story;

import dev.faultline.fault.FaultSpan;
import dev.faultline.recording.Happening.Step;
import dev.faultline.values.NodeId;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Comparator;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;

/** Orders the nodes of a diagram by first appearance, which keeps its arrows short. */
public final class DiagramNodeOrder {
  private final ExplanationInput account;
  private final Set<NodeId> nodes = new LinkedHashSet<>();

  public DiagramNodeOrder(ExplanationInput account, Collection<Long> events) {
    this.account = account;
    for (long event : events) {
      account
          .recording()
          .step(event)
          .filter(step -> !step.isFault())
          .map(Step::node)
          .ifPresent(nodes::add);
    }
  }

  /** Adds a node that has no event in the diagram, but missed or lost something relevant. */
  void add(NodeId node) {
    nodes.add(node);
  }

  public List<NodeId> nodes() {
    return List.copyOf(nodes);
  }

  /** Returns the diagram's rows, with the servers on each side of the first partition adjacent. */
  List<NodeId> lanes(List<FaultSpan> faults) {
    faults.stream()
        .filter(fault -> fault.kind().haltsNodes())
        .filter(fault -> account.minimal() || fault.nodes().stream().noneMatch(nodes::contains))
        .forEach(fault -> nodes.addAll(fault.nodes()));
    List<List<NodeId>> sides =
        faults.stream()
            .map(fault -> PartitionSideFinder.of(account, fault))
            .filter(found -> !found.isEmpty())
            .findFirst()
            .orElse(List.of());
    Set<NodeId> servers = account.servers();
    Deque<NodeId> bySide =
        new ArrayDeque<>(
            nodes.stream()
                .filter(servers::contains)
                .sorted(Comparator.comparingInt(server -> side(server, sides)))
                .toList());
    return nodes.stream().map(node -> servers.contains(node) ? bySide.remove() : node).toList();
  }

  private static int side(NodeId server, List<List<NodeId>> sides) {
    return IntStream.range(0, sides.size())
        .filter(side -> sides.get(side).contains(server))
        .findFirst()
        .orElse(sides.size());
  }
}
