package dev.faultline.isolation;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** A simple cycle of dependencies. Each edge leads to the source of the next one. */
record DependencyCycle(List<Edge> edges) {
  /** An edge, with its {@link DependencyEdgeLabel}. */
  record Edge(int source, int label) {
    int kind() {
      return DependencyEdgeLabel.kind(label);
    }
  }

  /** Returns the first simple cycle within a closed walk. */
  static DependencyCycle within(List<Edge> walk) {
    Map<Integer, Integer> positions = new HashMap<>();
    for (int i = 0; i < walk.size(); i++) {
      Integer earlier = positions.put(walk.get(i).source, i);
      if (earlier != null) {
        return new DependencyCycle(walk.subList(earlier, i));
      }
    }
    return new DependencyCycle(walk);
  }

  /** Returns the edge that follows the one at an index. */
  Edge after(int index) {
    return edges.get((index + 1) % edges.size());
  }

  boolean intersects(DependencyCycle other) {
    Set<Integer> transactions = edges.stream().map(Edge::source).collect(Collectors.toSet());
    return other.edges.stream().anyMatch(edge -> transactions.contains(edge.source));
  }

  long count(int kind) {
    return edges.stream().filter(edge -> edge.kind() == kind).count();
  }

  AnomalyCollector.Kind kind() {
    return new AnomalyCollector.Kind(type(), precedence());
  }

  private AnomalyType type() {
    long antiDependencies = count(DependencyEdgeLabel.RW);
    if (antiDependencies == 0) {
      return count(DependencyEdgeLabel.WR) == 0 ? AnomalyType.G0 : AnomalyType.G1C;
    }
    if (antiDependencies == 1) {
      return AnomalyType.G_SINGLE;
    }
    boolean adjacent =
        IntStream.range(0, edges.size())
            .anyMatch(i ->
                edges.get(i).kind() == DependencyEdgeLabel.RW
                    && after(i).kind() == DependencyEdgeLabel.RW);
    return adjacent ? AnomalyType.G2_ITEM : AnomalyType.G_NONADJACENT;
  }

  private TransactionOrderConstraint precedence() {
    if (count(DependencyEdgeLabel.REALTIME) > 0) {
      return TransactionOrderConstraint.REALTIME;
    }
    return count(DependencyEdgeLabel.PROCESS) > 0
        ? TransactionOrderConstraint.PROCESS
        : TransactionOrderConstraint.NONE;
  }
}
