package dev.faultline.graph;

import dev.faultline.values.IntList;
import java.util.Optional;
import java.util.function.IntPredicate;

/**
 * Breadth-first search in a graph whose edges have the length 0 or 1. A search takes time only for
 * the part of the graph that it visits.
 */
public final class ShortestPaths {
  private final Digraph graph;
  private final int[] lastSearch;
  private final int[] reachedBy;
  private final IntList reached = new IntList();
  private final IntList longEdges = new IntList();
  private int search;
  private long steps;

  /** Prepares searches in a graph, which may gain edges afterwards, but no vertices. */
  public ShortestPaths(Digraph graph) {
    this.graph = graph;
    lastSearch = new int[graph.vertices()];
    reachedBy = new int[graph.vertices()];
  }

  /**
   * Returns the edges of a shortest path to a goal.
   *
   * @param usable selects the edges that the path may have
   * @param zeroLength selects the edges of length 0
   */
  public Optional<IntList> find(
      int source, IntPredicate goals, IntPredicate usable, IntPredicate zeroLength) {
    search++;
    reached.clear();
    longEdges.clear();
    reach(source, Digraph.NONE);
    int nextLongEdge = 0;
    for (int next = 0; next < reached.size(); next++) {
      int vertex = reached.get(next);
      if (goals.test(vertex)) {
        return Optional.of(pathTo(vertex));
      }
      expand(vertex, usable, zeroLength);
      while (next + 1 == reached.size() && nextLongEdge < longEdges.size()) {
        int edge = longEdges.get(nextLongEdge++);
        reach(graph.target(edge), edge);
      }
    }
    return Optional.empty();
  }

  /** Returns whether the last search reached a vertex. */
  public boolean hasReached(int vertex) {
    return lastSearch[vertex] == search;
  }

  /** Returns how many edges all searches have examined. */
  public long steps() {
    return steps;
  }

  private void expand(int vertex, IntPredicate usable, IntPredicate zeroLength) {
    for (int edge = graph.firstOut(vertex); edge != Digraph.NONE; edge = graph.nextOut(edge)) {
      steps++;
      if (!hasReached(graph.target(edge)) && usable.test(edge)) {
        if (zeroLength.test(edge)) {
          reach(graph.target(edge), edge);
        } else {
          longEdges.add(edge);
        }
      }
    }
  }

  private void reach(int vertex, int edge) {
    if (!hasReached(vertex)) {
      lastSearch[vertex] = search;
      reachedBy[vertex] = edge;
      reached.add(vertex);
    }
  }

  private IntList pathTo(int goal) {
    IntList backwards = new IntList();
    for (int edge = reachedBy[goal]; edge != Digraph.NONE; edge = reachedBy[graph.source(edge)]) {
      backwards.add(edge);
    }
    IntList path = new IntList();
    while (!backwards.isEmpty()) {
      path.add(backwards.removeLast());
    }
    return path;
  }
}
