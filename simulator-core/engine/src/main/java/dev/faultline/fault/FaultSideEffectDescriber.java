package dev.faultline.fault;

import dev.faultline.engine.Slowdown;
import dev.faultline.node.Machine;
import dev.faultline.values.Durations;
import dev.faultline.values.NodeId;
import java.util.List;

/** Describes what a fault does beyond what the scenario states. */
final class FaultSideEffectDescriber {
  private FaultSideEffectDescriber() {}

  /** Returns the suffix of the label of a fault on these nodes; usually empty. */
  static String of(Effect effect, List<NodeId> nodes, Cluster cluster) {
    return switch (effect) {
      case Effect.Partition(Cut.Isolate isolate) -> clients(effect, nodes, cluster);
      case Effect.Partition(Cut.Split split) -> clients(effect, nodes, cluster);
      case Effect.Slow slow -> assumedServiceTime(slow, cluster.machines(nodes));
      default -> "";
    };
  }

  /** Returns what to append to the reason why a partition met no message; usually empty. */
  static String advice(Cut cut, List<NodeId> nodes, Cluster cluster) {
    if (cluster.hasServices()) {
      return "; partitions between servers never cut off clients or services";
    }
    if (!(cut instanceof Cut.Isolate || cut instanceof Cut.Split) || cluster.clients().isEmpty()) {
      return "";
    }
    return nodes.stream()
        .filter(node -> cluster.isServer(node) && !cluster.isStandalone(node))
        .findFirst()
        .map(node -> "; to cut off clients, write partition: [[" + node + "], [clients]]")
        .orElse("");
  }

  /** Returns the servers that a partition cuts off although their clients still reach them. */
  static List<NodeId> connected(Effect effect, List<NodeId> nodes, Cluster cluster) {
    return effect instanceof Effect.Partition
        ? serversWithClients(nodes, cluster).stream()
            .filter(it -> !cluster.isStandalone(it))
            .toList()
        : List.of();
  }

  /** Returns the groups of nodes that a partition keeps together; none for another fault. */
  static List<List<NodeId>> sides(Effect effect, List<NodeId> nodes) {
    return switch (effect) {
      case Effect.Partition(Cut.Groups(List<List<NodeId>> groups)) -> groups;
      case Effect.Partition other -> List.of(nodes.isEmpty() ? other.named() : nodes);
      default -> List.of();
    };
  }

  private static List<NodeId> serversWithClients(List<NodeId> nodes, Cluster cluster) {
    return cluster.clients().isEmpty()
        ? List.of()
        : nodes.stream().filter(it -> cluster.isServer(it) || cluster.isOrchestrated(it)).toList();
  }

  /** Says whether the servers that a partition cuts off keep their clients. */
  private static String clients(Effect effect, List<NodeId> nodes, Cluster cluster) {
    List<NodeId> servers = serversWithClients(nodes, cluster);
    List<NodeId> connected = connected(effect, nodes, cluster);
    if (connected.isEmpty()) {
      return servers.isEmpty() ? "" : " (clients cut off)";
    }
    return connected.size() == servers.size()
        ? " (clients connected)"
        : " (clients connected to " + FaultLabels.names(connected) + ")";
  }

  private static String assumedServiceTime(Effect.Slow slow, List<Machine<?>> machines) {
    long nanos = machines.stream().mapToLong(Machine::assumedServiceNanos).max().orElse(0);
    if (nanos == 0 || slow.factor() == 1) {
      return "";
    }
    long total = Slowdown.stretched(nanos, slow.factor()) + slow.by().toNanos();
    return " (assumed " + Durations.format(total) + " per message)";
  }
}
