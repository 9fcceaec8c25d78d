package dev.faultline.isolation;

import static java.util.Objects.requireNonNull;

import dev.faultline.graph.Digraph;
import dev.faultline.graph.StronglyConnectedComponents;
import dev.faultline.graph.TopologicalOrder;
import dev.faultline.history.Operation;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.function.IntPredicate;

/**
 * An order of transactions that respects a dependency graph and the write orderings that are
 * currently assumed. Under snapshot isolation it orders starts and commits separately.
 */
final class TransactionSchedule {
  private final IndexedHistory history;
  private final boolean snapshots;
  private final Digraph graph;
  private final int knownEdges;
  private final TopologicalOrder order;

  /** The ordering that each edge after the known ones belongs to. */
  private final List<VersionOrderConstraint> owners = new ArrayList<>();

  private TransactionSchedule(IndexedHistory history, Digraph graph, boolean snapshots) {
    this.history = history;
    this.graph = graph;
    this.snapshots = snapshots;
    knownEdges = graph.edges();
    order =
        new TopologicalOrder(
            graph, edge -> edge < knownEdges || owner(edge).decisions != null, likelyTimes());
  }

  /** Returns a schedule, unless the dependencies have a cycle that allows none. */
  static Optional<TransactionSchedule> of(
      IndexedHistory history, Digraph dependencies, boolean snapshots) {
    Digraph graph = snapshots ? StartCommitDependencyGraph.of(dependencies) : dependencies;
    return new StronglyConnectedComponents(graph).hasCycle()
        ? Optional.empty()
        : Optional.of(new TransactionSchedule(history, graph, snapshots));
  }

  /**
   * Guesses that writers commit when they complete, and runs readers as early as possible. A writer
   * starts late, so that it overlaps no other, unless an unordered write could replace what it
   * read.
   */
  private long[] likelyTimes() {
    BitSet startsEarly = readersOfUnorderedVersions();
    long[] times = new long[graph.vertices()];
    Arrays.fill(times, Long.MIN_VALUE);
    for (KeyVersion version : history.versions()) {
      if (history.isCommitted(version.writer)) {
        Operation writer = history.operation(version.writer);
        long time = history.isOk(version.writer) ? writer.completed() : writer.invoked();
        times[start(version.writer)] = startsEarly.get(version.writer) ? writer.invoked() : time;
        times[commit(version.writer)] = time;
      }
    }
    return times;
  }

  private BitSet readersOfUnorderedVersions() {
    BitSet readers = new BitSet();
    for (KeyVersion version : history.versions()) {
      if (history.type() == KeyDataType.REGISTER && !version.isInitial()) {
        version.readers.stream().forEach(readers::set);
      }
    }
    return readers;
  }

  int length() {
    return graph.vertices();
  }

  /** Returns the transaction that commits at a position, or {@link Digraph#NONE}. */
  int committerAt(int position) {
    int vertex = order.vertexAt(position);
    int transaction = snapshots ? StartCommitDependencyGraph.original(vertex) : vertex;
    return transaction < history.size() && vertex == commit(transaction)
        ? transaction
        : Digraph.NONE;
  }

  /** Returns whether the later version is written after the earlier one was written and read. */
  boolean respects(KeyVersion earlier, KeyVersion later) {
    int overwritten = order.positionOf(commit(later.writer));
    for (int i = 0; i < earlier.readers.size(); i++) {
      if (order.positionOf(start(earlier.readers.get(i))) > overwritten) {
        return false;
      }
    }
    return order.positionOf(commit(earlier.writer)) < order.positionOf(start(later.writer));
  }

  /**
   * Returns the assumed orderings on a cycle that an ordering would close, if it would close one.
   */
  Optional<List<VersionOrderConstraint>> conflict(VersionOrderConstraint ordering) {
    int writer = ordering.later.writer;
    IntPredicate certain =
        edge -> edge < knownEdges || requireNonNull(owner(edge).decisions).isEmpty();
    return order
        .path(start(writer), earlierWriter(ordering), certain)
        .or(() -> order.path(commit(writer), earlierReaders(ordering), certain))
        .map(path ->
            path.stream().filter(edge -> edge >= knownEdges).mapToObj(this::owner).toList());
  }

  /**
   * Reorders the schedule for an ordering that has no {@link #conflict} and is about to be assumed.
   *
   * @return the first position that changed
   */
  int accommodate(VersionOrderConstraint ordering) {
    int writer = ordering.later.writer;
    int changed =
        Math.min(
            require(ordering, earlierWriter(ordering), start(writer)),
            require(ordering, earlierReaders(ordering), commit(writer)));
    ordering.hasEdges = true;
    return changed;
  }

  long steps() {
    return order.steps();
  }

  int addedEdges() {
    return owners.size();
  }

  private int require(VersionOrderConstraint ordering, int[] sources, int target) {
    for (int i = 0; !ordering.hasEdges && i < sources.length; i++) {
      graph.addEdge(sources[i], target, 0);
      owners.add(ordering);
    }
    return order.moveAfter(target, sources);
  }

  private int[] earlierWriter(VersionOrderConstraint ordering) {
    return new int[] {commit(ordering.earlier.writer)};
  }

  private int[] earlierReaders(VersionOrderConstraint ordering) {
    return ordering.earlier.readers.stream()
        .filter(reader -> reader != ordering.later.writer)
        .map(this::start)
        .toArray();
  }

  private VersionOrderConstraint owner(int edge) {
    return owners.get(edge - knownEdges);
  }

  private int start(int transaction) {
    return snapshots ? StartCommitDependencyGraph.start(transaction) : transaction;
  }

  private int commit(int transaction) {
    return snapshots ? StartCommitDependencyGraph.commit(transaction) : transaction;
  }
}
