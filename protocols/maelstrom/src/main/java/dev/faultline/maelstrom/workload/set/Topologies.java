package dev.faultline.maelstrom.workload.set;

import dev.faultline.maelstrom.message.Json;
import dev.faultline.maelstrom.workload.TopologyKind;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.stream.IntStream;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Computes the neighbours of nodes, in the order in which Maelstrom lists them. */
final class Topologies {
  private static final int NONE = -1;

  private Topologies() {}

  /** Returns the neighbours by node. */
  static ObjectNode of(TopologyKind kind, List<NodeId> nodes) {
    ObjectNode topology = Json.object();
    if (kind == TopologyKind.LINE && nodes.size() == 1) {
      // Maelstrom's line of one node does not mention it.
      return topology;
    }
    for (int i = 0; i < nodes.size(); i++) {
      ArrayNode neighbours = topology.putArray(nodes.get(i).name());
      candidates(kind, i, nodes.size())
          .filter(other -> other >= 0 && other < nodes.size())
          .forEach(other -> neighbours.add(nodes.get(other).name()));
    }
    return topology;
  }

  /** Returns the indices of a node's neighbours, some of which may be out of range. */
  private static IntStream candidates(TopologyKind kind, int node, int count) {
    return switch (kind) {
      case GRID -> inGrid(node, (int) Math.ceil(Math.sqrt(count)));
      case LINE -> IntStream.of(node - 1, node + 1);
      case TOTAL -> IntStream.range(0, count).filter(other -> other != node);
      case TREE, TREE2 -> inTree(node, 2);
      case TREE3 -> inTree(node, 3);
      case TREE4 -> inTree(node, 4);
    };
  }

  /** Returns the nodes below, above, to the right and to the left. */
  private static IntStream inGrid(int node, int width) {
    int column = node % width;
    return IntStream.of(
        node + width,
        node - width,
        column == width - 1 ? NONE : node + 1,
        column == 0 ? NONE : node - 1);
  }

  /** Returns the parent and the children, in a tree that is filled level by level. */
  private static IntStream inTree(int node, int children) {
    return IntStream.concat(
        IntStream.of(Math.floorDiv(node - 1, children)),
        IntStream.rangeClosed(node * children + 1, node * children + children));
  }
}
