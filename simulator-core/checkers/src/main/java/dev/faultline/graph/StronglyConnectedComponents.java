package dev.faultline.graph;

import dev.faultline.values.IntList;
import java.util.Arrays;
import java.util.function.IntPredicate;

/**
 * The strongly connected components of a graph, by Tarjan's algorithm without recursion. They are
 * numbered in reverse topological order: no edge leads to a component with a higher number.
 */
public final class StronglyConnectedComponents {
  private final int[] component;
  private final IntList sizes = new IntList();

  /** Finds the components of the whole graph. */
  public StronglyConnectedComponents(Digraph graph) {
    this(graph, edge -> true);
  }

  /** Finds the components of the subgraph with the given edges. */
  public StronglyConnectedComponents(Digraph graph, IntPredicate edges) {
    component = new int[graph.vertices()];
    Arrays.fill(component, Digraph.NONE);
    Search search = new Search(graph, edges);
    for (int root = component.length - 1; root >= 0; root--) {
      if (component[root] == Digraph.NONE) {
        search.from(root);
      }
    }
  }

  public int count() {
    return sizes.size();
  }

  /** Returns the number of a vertex's component. */
  public int of(int vertex) {
    return component[vertex];
  }

  /** Returns whether a vertex is on a cycle with another vertex. */
  public boolean isOnCycle(int vertex) {
    return sizes.get(component[vertex]) > 1;
  }

  /** Returns whether there is a cycle of at least two vertices. */
  public boolean hasCycle() {
    return count() < component.length;
  }

  private final class Search {
    private final Digraph graph;
    private final IntPredicate edges;
    private final int[] index = new int[component.length];
    private final int[] lowLink = new int[component.length];
    private final int[] nextEdge = new int[component.length];
    private final IntList path = new IntList();
    private final IntList unassigned = new IntList();
    private int visited;

    Search(Digraph graph, IntPredicate edges) {
      this.graph = graph;
      this.edges = edges;
    }

    void from(int root) {
      enter(root);
      while (!path.isEmpty()) {
        int vertex = path.get(path.size() - 1);
        int edge = nextEdge[vertex];
        if (edge == Digraph.NONE) {
          leave(vertex);
        } else {
          nextEdge[vertex] = graph.nextOut(edge);
          if (edges.test(edge)) {
            follow(vertex, graph.target(edge));
          }
        }
      }
    }

    private void follow(int vertex, int target) {
      if (index[target] == 0) {
        enter(target);
      } else if (component[target] == Digraph.NONE) {
        lowLink[vertex] = Math.min(lowLink[vertex], index[target]);
      }
    }

    private void enter(int vertex) {
      index[vertex] = ++visited;
      lowLink[vertex] = visited;
      nextEdge[vertex] = graph.firstOut(vertex);
      path.add(vertex);
      unassigned.add(vertex);
    }

    private void leave(int vertex) {
      path.removeLast();
      if (lowLink[vertex] < index[vertex]) {
        int parent = path.get(path.size() - 1);
        lowLink[parent] = Math.min(lowLink[parent], lowLink[vertex]);
        return;
      }
      int before = unassigned.size();
      while (component[vertex] == Digraph.NONE) {
        component[unassigned.removeLast()] = sizes.size();
      }
      sizes.add(before - unassigned.size());
    }
  }
}
