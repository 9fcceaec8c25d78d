package dev.faultline.graph;

import dev.faultline.values.BinarySearch;
import dev.faultline.values.IntList;
import java.util.Arrays;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/**
 * Finds the edge that closed a graph's first cycle, by bisection. Each round that finds cycles
 * keeps only their edges, so the rounds get cheaper.
 */
public final class FirstCycle {
  private final Digraph graph;

  /** The number of each vertex in the subgraph that is being built. */
  private final int[] numbers;

  private FirstCycle(Digraph graph) {
    this.graph = graph;
    numbers = new int[graph.vertices()];
    Arrays.fill(numbers, Digraph.NONE);
  }

  /** Returns that edge, given that the usable edges form a cycle of at least two vertices. */
  public static int closingEdge(Digraph graph, IntPredicate usable) {
    FirstCycle search = new FirstCycle(graph);
    // The first round needs no copy of the graph, which may be large and have only short cycles.
    StronglyConnectedComponents components = new StronglyConnectedComponents(graph, usable);
    int[] edges =
        IntStream.range(0, graph.edges())
            .filter(edge -> usable.test(edge) && isOnCycle(graph, edge, components))
            .toArray();
    // So many of the edges are known to form no cycle.
    int acyclic = 0;
    while (acyclic < edges.length - 1) {
      int middle = (acyclic + edges.length) / 2;
      int[] cyclic = search.onCycles(Arrays.copyOf(edges, middle));
      if (cyclic.length == 0) {
        acyclic = middle;
      } else {
        int firstOpen = edges[acyclic];
        acyclic = BinarySearch.countWhile(cyclic.length, index -> cyclic[index] < firstOpen);
        edges = cyclic;
      }
    }
    return edges[acyclic];
  }

  /** Returns those of some edges that are on a cycle of them. */
  private int[] onCycles(int[] edges) {
    Digraph subgraph = new Digraph(0);
    for (int edge : edges) {
      subgraph.addEdge(
          number(graph.source(edge), subgraph), number(graph.target(edge), subgraph), edge);
    }
    StronglyConnectedComponents components = new StronglyConnectedComponents(subgraph);
    IntList cyclic = new IntList();
    for (int i = 0; i < edges.length; i++) {
      if (isOnCycle(subgraph, i, components)) {
        cyclic.add(edges[i]);
      }
      numbers[graph.source(edges[i])] = Digraph.NONE;
      numbers[graph.target(edges[i])] = Digraph.NONE;
    }
    return cyclic.stream().toArray();
  }

  private static boolean isOnCycle(
      Digraph graph, int edge, StronglyConnectedComponents components) {
    int source = graph.source(edge);
    int target = graph.target(edge);
    return source != target && components.of(source) == components.of(target);
  }

  private int number(int vertex, Digraph subgraph) {
    if (numbers[vertex] == Digraph.NONE) {
      numbers[vertex] = subgraph.addVertex();
    }
    return numbers[vertex];
  }
}
