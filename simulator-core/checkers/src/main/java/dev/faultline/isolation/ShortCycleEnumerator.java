package dev.faultline.isolation;

import dev.faultline.graph.Digraph;
import dev.faultline.graph.ShortestPaths;
import dev.faultline.graph.StronglyConnectedComponents;
import dev.faultline.isolation.AnomalyCollector.Kind;
import dev.faultline.values.IntList;
import java.util.Optional;
import java.util.function.IntPredicate;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;

/**
 * Enumerates short cycles of one kind in a component.
 *
 * <p>It selects the edges that such a cycle may have, computes their strongly connected components,
 * and closes each edge within one by a shortest path. So the first cycle takes linear time, except
 * for G-single, where many edges may have no path back. If the component has more severe cycles,
 * the enumeration may return those too.
 */
final class ShortCycleEnumerator {
  private final Digraph graph;
  private final IntUnaryOperator transactionOf;
  private final int required;
  private final IntPredicate onPath;
  private final StronglyConnectedComponents cyclic;
  private final StronglyConnectedComponents order;
  private final ShortestPaths paths;
  private int nextEdge;

  /** Prepares the search; {@code split} is the component's {@link StartCommitDependencyGraph}. */
  ShortCycleEnumerator(StronglyConnectedComponent component, Digraph split, Kind kind) {
    boolean single = kind.type() == AnomalyType.G_SINGLE;
    boolean nonadjacent = single || kind.type() == AnomalyType.G_NONADJACENT;
    graph = nonadjacent ? split : component.graph();
    transactionOf =
        vertex ->
            component
                .originals()
                .get(nonadjacent ? StartCommitDependencyGraph.original(vertex) : vertex);
    required =
        switch (kind.type()) {
          case G0 -> DependencyEdgeLabel.WW;
          case G1C -> DependencyEdgeLabel.WR;
          default -> DependencyEdgeLabel.RW;
        };
    onPath = edgesUpTo(single ? DependencyEdgeLabel.WR : required, kind.precedence());
    cyclic = new StronglyConnectedComponents(graph, edgesUpTo(required, kind.precedence()));
    order = single && cyclic.hasCycle() ? new StronglyConnectedComponents(graph, onPath) : cyclic;
    paths = new ShortestPaths(graph);
  }

  /** Returns the next cycle, unless there is none or the total of steps has reached a limit. */
  Optional<DependencyCycle> next(long maxSteps) {
    while (!isExhausted() && steps() < maxSteps) {
      int edge = nextEdge++;
      if (kindOf(edge) == required
          && cyclic.of(graph.source(edge)) == cyclic.of(graph.target(edge))) {
        Optional<IntList> path = path(graph.target(edge), graph.source(edge));
        if (path.isPresent()) {
          return Optional.of(cycle(edge, path.get()));
        }
      }
    }
    return Optional.empty();
  }

  boolean isExhausted() {
    return nextEdge == graph.edges() || !cyclic.hasCycle();
  }

  long steps() {
    return paths.steps();
  }

  private Optional<IntList> path(int source, int goal) {
    // A vertex that is topologically after the goal cannot lead to it.
    IntPredicate mayLeadToGoal =
        vertex -> order.of(vertex) >= order.of(goal) && cyclic.of(vertex) == cyclic.of(goal);
    return paths.find(
        source,
        vertex -> vertex == goal,
        edge -> mayLeadToGoal.test(graph.target(edge)) && onPath.test(edge),
        edge -> kindOf(edge) == DependencyEdgeLabel.CONTINUATION);
  }

  /** Selects the dependencies up to one of ww, wr and rw, and the edges of the precedence. */
  private IntPredicate edgesUpTo(int weakest, TransactionOrderConstraint precedence) {
    int firstOther =
        precedence == TransactionOrderConstraint.NONE
            ? DependencyEdgeLabel.CONTINUATION
            : DependencyEdgeLabel.PROCESS;
    return edge -> kindOf(edge) <= weakest || kindOf(edge) >= firstOther;
  }

  private int kindOf(int edge) {
    return DependencyEdgeLabel.kind(graph.label(edge));
  }

  /**
   * The path may pass the commit of the transaction whose start is its goal. With the closing edge
   * last, the loop between those two is selected, which has no adjacent anti-dependencies.
   */
  private DependencyCycle cycle(int closing, IntList path) {
    return DependencyCycle.within(
        IntStream.concat(path.stream(), IntStream.of(closing))
            .filter(edge -> kindOf(edge) != DependencyEdgeLabel.CONTINUATION)
            .mapToObj(edge ->
                new DependencyCycle.Edge(
                    transactionOf.applyAsInt(graph.source(edge)), graph.label(edge)))
            .toList());
  }
}
