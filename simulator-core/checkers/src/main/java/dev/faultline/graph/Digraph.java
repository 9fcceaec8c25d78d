package dev.faultline.graph;

import dev.faultline.values.IntList;

/**
 * A directed multigraph that can grow. Vertices and edges are numbered from 0, in the order in
 * which they are added, and each edge has an {@code int} label.
 */
public final class Digraph {
  /** Stands for no vertex or no edge. */
  public static final int NONE = -1;

  private final IntList firstOut = new IntList();
  private final IntList nextOut = new IntList();
  private final IntList sources = new IntList();
  private final IntList targets = new IntList();
  private final IntList labels = new IntList();

  public Digraph(int vertices) {
    for (int i = 0; i < vertices; i++) {
      addVertex();
    }
  }

  public int addVertex() {
    firstOut.add(NONE);
    return firstOut.size() - 1;
  }

  public int addEdge(int source, int target, int label) {
    int edge = targets.size();
    sources.add(source);
    targets.add(target);
    labels.add(label);
    nextOut.add(firstOut.get(source));
    firstOut.set(source, edge);
    return edge;
  }

  public int vertices() {
    return firstOut.size();
  }

  public int edges() {
    return targets.size();
  }

  /** Returns the newest edge that leaves a vertex, or {@link #NONE}. */
  public int firstOut(int vertex) {
    return firstOut.get(vertex);
  }

  /** Returns the next older edge with the same source, or {@link #NONE}. */
  public int nextOut(int edge) {
    return nextOut.get(edge);
  }

  public int source(int edge) {
    return sources.get(edge);
  }

  public int target(int edge) {
    return targets.get(edge);
  }

  public int label(int edge) {
    return labels.get(edge);
  }
}
