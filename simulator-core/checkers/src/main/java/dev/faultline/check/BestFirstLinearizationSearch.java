package dev.faultline.check;

import static dev.faultline.check.HistoryPartition.NONE;

import dev.faultline.check.LinearizationSearch.End;
import dev.faultline.history.Operation;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import org.jspecify.annotations.Nullable;

/**
 * Searches for a linearization that uses few operations of unknown outcome.
 *
 * <p>The depth-first {@link LinearizationSearch} uses such an operation to repair any wrong choice.
 * In a long history it then runs out of them, and tries all their subsets. This search reconsiders
 * its recent choices first. It also skips a position that it has reached with a subset of these
 * operations, since an unused one stays available. It needs more memory; when that runs out it
 * forgets its old choices, and then only success is conclusive.
 */
final class BestFirstLinearizationSearch {
  /** How many operations the search goes back before it uses one of unknown outcome. */
  private static final int PENALTY = 24;

  /** How many operations it can still go back once memory has run out. */
  private static final int REMEMBERED = 500;

  /** The approximate memory of a node without its arrays, in 64-bit words. */
  private static final int NODE_WORDS = 18;

  private static final int BIT_SET_WORDS = 5;

  /** A partial linearization, which ends with {@code operation}. */
  private static final class Node {
    @Nullable Node parent;
    final int operation;
    final LinearizationSearchState position;

    /** The linearized operations of unknown outcome, numbered group by group. */
    final BitSet used;

    /** The previous node with the same position. */
    @Nullable Node alternative;

    long priority;

    /** How many of the position's open operations have been tried; one more once it is deferred. */
    int tried;

    Node(@Nullable Node parent, int operation, LinearizationSearchState position, BitSet used) {
      this.parent = parent;
      this.operation = operation;
      this.position = position;
      this.used = used;
    }
  }

  private final HistoryPartition<?, ?, ?> partition;
  private final LinearizationSearchBudget budget;
  private final EquivalentOperationGroups equal;
  private final Map<LinearizationSearchState, Node> visited = new HashMap<>();
  private final PriorityQueue<Node> queue =
      new PriorityQueue<>((a, b) -> Long.compare(b.priority, a.priority));
  private final BitSet difference = new BitSet();
  private Node furthest;
  private long words;
  private boolean forgot;

  BestFirstLinearizationSearch(
      HistoryPartition<?, ?, ?> partition, LinearizationSearchBudget budget) {
    this.partition = partition;
    this.budget = budget;
    equal = new EquivalentOperationGroups(partition);
    furthest = new Node(null, NONE, LinearizationSearchState.start(partition), new BitSet());
    queue.add(furthest);
  }

  End run() {
    while (furthest.position.open().length > 0) {
      if (queue.isEmpty()) {
        return forgot ? End.GAVE_UP : End.EXHAUSTED;
      }
      if (words + partition.words() > budget.maxWords() && !forgetThePast()) {
        return End.GAVE_UP;
      }
      if (budget.isSpent(words + partition.words())) {
        return End.GAVE_UP;
      }
      long written = partition.written();
      expand(queue.element());
      budget.spend((partition.written() - written) / LinearizationSearch.WORDS_PER_STEP);
    }
    return End.FOUND;
  }

  /** Drops the nodes far behind the furthest; returns whether half of the memory is free then. */
  private boolean forgetThePast() {
    forgot = true;
    int horizon = furthest.position.linearized() - REMEMBERED;
    queue.removeIf(node -> node.position.linearized() < horizon);
    visited.keySet().removeIf(position -> position.linearized() < horizon);
    partition.forgetSteps();
    words = 0;
    for (Node latest : visited.values()) {
      for (Node node = latest; node != null; node = node.alternative) {
        node.parent = null;
        words += words(node);
      }
    }
    return words + partition.words() <= budget.maxWords() / 2;
  }

  private long words(Node node) {
    boolean ownsBitSet = node.operation >= partition.completed();
    return NODE_WORDS
        + node.position.open().length / 2L
        + (ownsBitSet ? BIT_SET_WORDS + node.used.length() / Long.SIZE : 0);
  }

  /** Returns how far an exhausted search came. */
  LongestLinearizablePrefix prefix() {
    List<Operation> order = new ArrayList<>();
    for (Node node = furthest; node.parent != null; node = node.parent) {
      order.add(partition.at(node.operation));
    }
    return new LongestLinearizablePrefix(
        order.reversed(), partition.at(furthest.position.open()[0]), true);
  }

  /** Takes the next step from the first node of the queue. */
  private void expand(Node node) {
    int[] open = node.position.open();
    int read = node.tried == 0 ? matchingRead(node) : NONE;
    if (read != NONE) {
      queue.remove();
      visit(node, read, node.position.state(), node.used);
    } else if (node.tried < open.length) {
      tryCompleted(node, open[node.tried++]);
    } else if (node.tried++ == open.length) {
      queue.remove();
      node.priority -= PENALTY;
      queue.add(node);
    } else {
      queue.remove();
      tryUnknown(node);
    }
  }

  /** Returns a read that can be linearized now; then nothing else needs to be tried. */
  private int matchingRead(Node node) {
    for (int i : node.position.open()) {
      if (partition.produced(i) == HistoryPartition.NOTHING
          && isReady(node, i)
          && step(node, i) != NONE) {
        return i;
      }
    }
    return NONE;
  }

  private void tryCompleted(Node node, int i) {
    if (partition.produced(i) != HistoryPartition.NOTHING
        && isReady(node, i)
        && !hasEarlierEqual(node, i)) {
      int after = step(node, i);
      if (after != NONE) {
        visit(node, i, after, node.used);
      }
    }
  }

  /** Returns whether an equal operation that completed earlier can take this one's place. */
  private boolean hasEarlierEqual(Node node, int i) {
    int[] open = node.position.open();
    budget.spend(open.length / LinearizationSearch.SCANS_PER_STEP);
    for (int k = 0; partition.returned(open[k]) < partition.returned(i); k++) {
      if (equal.areEqual(open[k], i) && isReady(node, open[k])) {
        return true;
      }
    }
    return false;
  }

  /** Tries the first available operation of each group of equal ones with an unknown outcome. */
  private void tryUnknown(Node node) {
    int offset = 0;
    for (int[] group : equal.unknown()) {
      if (partition.invoked(group[0]) > deadline(node)) {
        return;
      }
      int k = node.used.nextClearBit(offset) - offset;
      while (k < group.length && !isReady(node, group[k])) {
        k = node.used.nextClearBit(offset + k + 1) - offset;
      }
      int after =
          k < group.length && partition.invoked(group[k]) <= deadline(node)
              ? step(node, group[k])
              : NONE;
      if (after != NONE && after != node.position.state()) {
        BitSet used = (BitSet) node.used.clone();
        used.set(offset + k);
        visit(node, group[k], after, used);
      }
      offset += group.length;
    }
  }

  private void visit(Node parent, int operation, int state, BitSet used) {
    LinearizationSearchState position = parent.position.after(partition, operation, state);
    Node previous = visited.get(position);
    for (Node other = previous; other != null; other = other.alternative) {
      if (isSubset(other.used, used)) {
        return;
      }
    }
    Node node = new Node(parent, operation, position, used);
    node.alternative = previous;
    node.priority = parent.priority + position.linearized() - parent.position.linearized();
    visited.put(position, node);
    queue.add(node);
    words += words(node);
    if (deadline(node) > deadline(furthest)
        || (deadline(node) == deadline(furthest)
            && position.linearized() > furthest.position.linearized())) {
      furthest = node;
    }
  }

  private boolean isSubset(BitSet some, BitSet all) {
    if (some == all) {
      return true;
    }
    budget.spend(1 + some.length() / Long.SIZE / LinearizationSearch.WORDS_PER_STEP);
    difference.clear();
    difference.or(some);
    difference.andNot(all);
    return difference.isEmpty();
  }

  /** Returns the earliest completion time of the pending operations. */
  private long deadline(Node node) {
    int[] open = node.position.open();
    return open.length == 0 ? HistoryPartition.NEVER : partition.returned(open[0]);
  }

  private boolean isReady(Node node, int i) {
    return partition.prior(i) == NONE || !node.position.isOpen(partition, partition.prior(i));
  }

  private int step(Node node, int i) {
    budget.spend(1);
    return partition.stepWithoutInference(node.position.state(), i);
  }
}
