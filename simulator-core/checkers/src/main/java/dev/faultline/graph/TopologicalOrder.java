package dev.faultline.graph;

import dev.faultline.values.IntList;
import java.util.Arrays;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/**
 * A topological order that is kept up to date as edges are added (Marchetti-Spaccamela, Nanni and
 * Rohnert, Information Processing Letters 1996). Removing an edge leaves it valid.
 */
public final class TopologicalOrder {
  private final Digraph graph;
  private final IntPredicate present;
  private final ShortestPaths paths;
  private final int[] vertices;
  private final int[] positions;
  private long moves;

  /**
   * Sorts an acyclic graph.
   *
   * @param present selects the edges that have not been removed; at first these are all
   * @param priority for each vertex; lower values come first where the edges allow it
   */
  public TopologicalOrder(Digraph graph, IntPredicate present, long[] priority) {
    this.graph = graph;
    this.present = present;
    paths = new ShortestPaths(graph);
    vertices = new int[graph.vertices()];
    positions = new int[graph.vertices()];
    int[] inDegree = new int[graph.vertices()];
    for (int edge = 0; edge < graph.edges(); edge++) {
      inDegree[graph.target(edge)]++;
    }
    Queue<Integer> ready =
        new PriorityQueue<>(
            (a, b) -> priority[a] != priority[b] ? Long.compare(priority[a], priority[b]) : a - b);
    IntStream.range(0, inDegree.length).filter(vertex -> inDegree[vertex] == 0).forEach(ready::add);
    for (int position = 0; position < vertices.length; position++) {
      int vertex = ready.remove();
      place(vertex, position);
      for (int edge = graph.firstOut(vertex); edge != Digraph.NONE; edge = graph.nextOut(edge)) {
        if (--inDegree[graph.target(edge)] == 0) {
          ready.add(graph.target(edge));
        }
      }
    }
  }

  public int vertexAt(int position) {
    return vertices[position];
  }

  public int positionOf(int vertex) {
    return positions[vertex];
  }

  /**
   * Returns the edges of a path from a vertex to one of the goals, if there is any.
   *
   * @param goals in ascending order
   * @param preferred the path has as few other edges as possible
   */
  public Optional<IntList> path(int source, int[] goals, IntPredicate preferred) {
    return paths.find(
        source,
        vertex -> Arrays.binarySearch(goals, vertex) >= 0,
        edgesUpTo(lastPosition(goals)),
        preferred);
  }

  /**
   * Moves a vertex, with what it leads to, behind vertices to which it has no {@link #path}. Edges
   * from those to it may then be added.
   *
   * @return the first position that changed, or the number of vertices if none did
   */
  public int moveAfter(int target, int[] sources) {
    int first = positions[target];
    int last = lastPosition(sources);
    if (last < first) {
      return vertices.length;
    }
    paths.find(target, vertex -> false, edgesUpTo(last), edge -> true);
    IntList moved = new IntList();
    int free = first;
    for (int position = first; position <= last; position++) {
      if (paths.hasReached(vertices[position])) {
        moved.add(vertices[position]);
      } else {
        place(vertices[position], free++);
      }
    }
    for (int i = 0; i < moved.size(); i++) {
      place(moved.get(i), free++);
    }
    moves += last - first;
    return first;
  }

  /** Returns how many edges were examined and vertices moved since the graph was sorted. */
  public long steps() {
    return paths.steps() + moves;
  }

  private IntPredicate edgesUpTo(int position) {
    return edge -> positions[graph.target(edge)] <= position && present.test(edge);
  }

  private int lastPosition(int[] some) {
    int last = -1;
    for (int vertex : some) {
      last = Math.max(last, positions[vertex]);
    }
    return last;
  }

  private void place(int vertex, int position) {
    vertices[position] = vertex;
    positions[vertex] = position;
  }
}
