package dev.faultline.isolation;

import dev.faultline.graph.Digraph;
import dev.faultline.isolation.KeyVersion.Evidence;
import dev.faultline.isolation.KeyVersion.Successor;
import dev.faultline.values.BinarySearch;
import dev.faultline.values.IntList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.function.IntPredicate;
import java.util.function.IntUnaryOperator;

/**
 * Builds Adya's direct serialization graph, with process or real-time edges if they are asked for.
 *
 * <p>The first vertices are the transactions. Where many transactions precede many others, they are
 * connected through auxiliary vertices, so that the size of the graph stays linear.
 */
final class DependencyGraph {
  /** Up to this many readers or writers, direct edges take less space than auxiliary vertices. */
  private static final int MAX_DIRECT = 4;

  private final IndexedHistory history;
  private final Digraph graph;
  private boolean empty = true;

  DependencyGraph(
      IndexedHistory history, TransactionOrderConstraint precedence, boolean exhaustive) {
    this.history = history;
    graph = new Digraph(history.size());
    switch (precedence) {
      case NONE -> {}
      case PROCESS ->
          addProcessOrder(
              DependencyEdgeLabel.PROCESS, exhaustive ? history::isCommitted : history::isOk);
      case REALTIME -> {
        addRealTimeOrder();
        // A process may invoke a transaction at the instant at which its previous one completed.
        addProcessOrder(DependencyEdgeLabel.REALTIME, history::isCommitted);
      }
    }
    history.versions().forEach(this::addDependencies);
  }

  Digraph graph() {
    return graph;
  }

  /** Returns whether Elle's graph would have no vertex. */
  boolean isEmpty() {
    return empty;
  }

  private void addDependencies(KeyVersion version) {
    boolean installed = isInstalled(version);
    for (int i = 0; installed && i < version.readers.size(); i++) {
      link(
          version.writer,
          version.readers.get(i),
          DependencyEdgeLabel.of(DependencyEdgeLabel.WR, version));
    }
    IntList overwriters = new IntList();
    for (Successor successor : version.successors) {
      if (isInstalled(successor.version())) {
        overwriters.add(successor.version().writer);
        if (installed && successor.evidence() != Evidence.READ_BEFORE_WRITE) {
          link(
              version.writer,
              successor.version().writer,
              DependencyEdgeLabel.of(DependencyEdgeLabel.WW, version));
        }
      }
    }
    linkAll(version.readers, overwriters, DependencyEdgeLabel.of(DependencyEdgeLabel.RW, version));
  }

  /** An append of unknown outcome that nobody read has no outgoing edge, and is on no cycle. */
  private boolean isInstalled(KeyVersion version) {
    return switch (history.type()) {
      case LIST -> version.writer != Digraph.NONE && !history.isAborted(version.writer);
      case REGISTER -> version.overwrittenBy == null && history.isCommitted(version.writer);
    };
  }

  /** Links each source to each target other than itself. */
  private void linkAll(IntList sources, IntList targets, int label) {
    if (Math.min(sources.size(), targets.size()) > MAX_DIRECT) {
      linkThroughChains(sources, targets.stream().sorted().distinct().toArray(), label);
      return;
    }
    for (int i = 0; i < sources.size(); i++) {
      for (int j = 0; j < targets.size(); j++) {
        link(sources.get(i), targets.get(j), label);
      }
    }
  }

  /** Links each source to a chain of the targets before it, and to a chain of those after it. */
  private void linkThroughChains(IntList sources, int[] targets, int label) {
    int count = targets.length;
    int ascending = addChain(count, i -> targets[i]);
    int descending = addChain(count, i -> targets[count - 1 - i]);
    for (int i = 0; i < sources.size(); i++) {
      int source = sources.get(i);
      int own = Math.max(-1, Arrays.binarySearch(targets, source));
      if (own + 1 < count) {
        link(source, ascending + own + 1, label);
      }
      if (own > 0) {
        link(source, descending + count - own, label);
      }
    }
  }

  /** Adds vertices of which the i-th leads to all targets from the i-th on; returns the first. */
  private int addChain(int length, IntUnaryOperator target) {
    int first = graph.vertices();
    for (int i = 0; i < length; i++) {
      graph.addEdge(graph.addVertex(), target.applyAsInt(i), DependencyEdgeLabel.CONTINUATION);
      if (i > 0) {
        graph.addEdge(first + i - 1, first + i, DependencyEdgeLabel.CONTINUATION);
      }
    }
    return first;
  }

  private void addRealTimeOrder() {
    long[] invocations = new long[history.size()];
    Arrays.setAll(invocations, transaction -> history.operation(transaction).invoked());
    int chain = addChain(history.size(), transaction -> transaction);
    for (int transaction = 0; transaction < history.size(); transaction++) {
      if (history.isOk(transaction)) {
        long completed = history.operation(transaction).completed();
        int next = BinarySearch.countWhile(invocations.length, i -> invocations[i] <= completed);
        if (next < history.size()) {
          link(transaction, chain + next, DependencyEdgeLabel.REALTIME);
        }
      }
    }
  }

  private void addProcessOrder(int label, IntPredicate targets) {
    Map<Long, Integer> latest = new HashMap<>();
    for (int transaction = 0; transaction < history.size(); transaction++) {
      long process = history.operation(transaction).process();
      Integer previous =
          history.isOk(transaction) ? latest.put(process, transaction) : latest.get(process);
      if (previous != null && targets.test(transaction)) {
        link(previous, transaction, label);
      }
    }
  }

  private void link(int source, int target, int label) {
    if (source != target) {
      graph.addEdge(source, target, label);
    }
    empty &= source == target && history.type() == KeyDataType.LIST;
  }
}
