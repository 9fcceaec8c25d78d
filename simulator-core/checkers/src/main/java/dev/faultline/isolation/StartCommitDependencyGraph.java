package dev.faultline.isolation;

import dev.faultline.graph.Digraph;

/**
 * Splits each vertex of a dependency graph into a start and a commit. An anti-dependency leads from
 * a start to a commit, and any other dependency from a commit to a start. The cycles that remain
 * have no adjacent anti-dependencies, and are those that snapshot isolation forbids.
 */
final class StartCommitDependencyGraph {
  private StartCommitDependencyGraph() {}

  static int start(int vertex) {
    return 2 * vertex;
  }

  static int commit(int vertex) {
    return 2 * vertex + 1;
  }

  static int original(int startOrCommit) {
    return startOrCommit / 2;
  }

  static Digraph of(Digraph graph) {
    Digraph split = new Digraph(2 * graph.vertices());
    for (int vertex = 0; vertex < graph.vertices(); vertex++) {
      split.addEdge(start(vertex), commit(vertex), DependencyEdgeLabel.CONTINUATION);
    }
    for (int edge = 0; edge < graph.edges(); edge++) {
      int source = graph.source(edge);
      int target = graph.target(edge);
      int label = graph.label(edge);
      switch (DependencyEdgeLabel.kind(label)) {
        case DependencyEdgeLabel.RW -> split.addEdge(start(source), commit(target), label);
        case DependencyEdgeLabel.CONTINUATION -> {
          split.addEdge(start(source), start(target), label);
          split.addEdge(commit(source), commit(target), label);
        }
        default -> split.addEdge(commit(source), start(target), label);
      }
    }
    return split;
  }
}
