package dev.faultline.isolation;

import dev.faultline.graph.Digraph;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Resolves parallel edges as Elle does when it names a cycle: between two transactions only the
 * first of ww, wr, rw, process and real time counts, and real time is transitively reduced.
 */
final class ParallelEdgeResolver {
  /** A real-time edge across more transactions than this is not reduced, to bound the work. */
  private static final int MAX_SPAN = 32;

  private final IndexedHistory history;
  private final Digraph graph;
  private long steps;

  ParallelEdgeResolver(IndexedHistory history, Digraph graph) {
    this.history = history;
    this.graph = graph;
  }

  /** Returns how many edges have been examined. */
  long steps() {
    return steps;
  }

  /** Returns the cycle through the same transactions with the strongest edges. */
  DependencyCycle strongest(DependencyCycle cycle) {
    return new DependencyCycle(
        IntStream.range(0, cycle.edges().size())
            .mapToObj(i -> strongest(cycle.edges().get(i), cycle.after(i).source()))
            .toList());
  }

  private DependencyCycle.Edge strongest(DependencyCycle.Edge given, int target) {
    DependencyCycle.Edge best = given;
    for (int edge = graph.firstOut(given.source());
        edge != Digraph.NONE;
        edge = graph.nextOut(edge)) {
      steps++;
      if (graph.target(edge) == target
          && DependencyEdgeLabel.kind(graph.label(edge)) < best.kind()) {
        best = new DependencyCycle.Edge(given.source(), graph.label(edge));
      }
    }
    return best;
  }

  /** Returns the kind of a cycle if each real-time edge passes through what ran in between. */
  AnomalyCollector.Kind reducedKind(DependencyCycle cycle) {
    List<DependencyCycle.Edge> edges = new ArrayList<>();
    for (int i = 0; i < cycle.edges().size(); i++) {
      DependencyCycle.Edge edge = cycle.edges().get(i);
      int target = cycle.after(i).source();
      boolean reduce =
          edge.kind() == DependencyEdgeLabel.REALTIME && target - edge.source() <= MAX_SPAN;
      edges.add(edge);
      for (int between = edge.source() + 1; reduce && between < target; between++) {
        if (history.precedes(edges.getLast().source(), between)
            && history.precedes(between, target)) {
          edges.add(new DependencyCycle.Edge(between, DependencyEdgeLabel.REALTIME));
        }
      }
    }
    return strongest(new DependencyCycle(edges)).kind();
  }
}
