package dev.faultline.isolation;

import static java.util.Objects.requireNonNull;

import dev.faultline.graph.Digraph;
import dev.faultline.graph.StronglyConnectedComponents;
import dev.faultline.values.IntList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * A strongly connected component of a dependency graph, as a graph of its own.
 *
 * @param originals the vertex in the whole graph, for each vertex of this one
 */
record StronglyConnectedComponent(Digraph graph, IntList originals) {
  /** Returns the components that have a cycle, in the order of their first transactions. */
  static Collection<StronglyConnectedComponent> of(Digraph whole) {
    StronglyConnectedComponents components = new StronglyConnectedComponents(whole);
    Map<Integer, StronglyConnectedComponent> cyclic = new LinkedHashMap<>();
    int[] local = new int[whole.vertices()];
    for (int vertex = 0; vertex < whole.vertices(); vertex++) {
      if (components.isOnCycle(vertex)) {
        StronglyConnectedComponent component =
            cyclic.computeIfAbsent(
                components.of(vertex),
                id -> new StronglyConnectedComponent(new Digraph(0), new IntList()));
        local[vertex] = component.graph.addVertex();
        component.originals.add(vertex);
      }
    }
    for (int edge = 0; edge < whole.edges(); edge++) {
      int source = whole.source(edge);
      int target = whole.target(edge);
      if (components.of(source) == components.of(target)) {
        requireNonNull(cyclic.get(components.of(source)))
            .graph
            .addEdge(local[source], local[target], whole.label(edge));
      }
    }
    return cyclic.values();
  }
}
