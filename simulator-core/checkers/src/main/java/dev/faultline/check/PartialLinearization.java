package dev.faultline.check;

import static dev.faultline.check.HistoryPartition.NONE;

import dev.faultline.values.Hash;
import java.util.Arrays;
import java.util.BitSet;

/**
 * The linearization under construction: which operations of a partition are already in it (placed)
 * and which are not (pending). Placements are undone in reverse order.
 */
final class PartialLinearization {
  private final HistoryPartition<?, ?, ?> partition;

  // One circular list of pending operations per role, by invocation, each with a sentinel.
  private final int certainEnd;
  private final int possibleEnd;
  private final int unobservedEnd;
  private final int[] next;
  private final int[] previous;

  private final BitSet isPlaced;

  /** For each state, the number of pending operations that can take effect only in that state. */
  private final int[] needs;

  /** For each state, the number of pending operations that can produce only that state. */
  private final int[] writes;

  private final int[] order;
  private int placed;
  private int pendingCompleted;

  // Two hash sums over the placed operations. Two different sets collide in both with probability
  // 2^-128, so sets need not be stored in full.
  private long sum;
  private long otherSum;

  PartialLinearization(HistoryPartition<?, ?, ?> partition) {
    this.partition = partition;
    int size = partition.size();
    certainEnd = size;
    possibleEnd = size + 1;
    unobservedEnd = size + 2;
    next = new int[size + 3];
    previous = new int[size + 3];
    isPlaced = new BitSet(size);
    needs = new int[partition.knownStates()];
    writes = new int[partition.knownStates()];
    order = new int[size];
    pendingCompleted = partition.completed();
    for (int end = certainEnd; end <= unobservedEnd; end++) {
      next[end] = previous[end] = end;
    }
    int unknown = partition.completed();
    for (int i = 0; i < partition.completed(); i++) {
      while (unknown < size && partition.invoked(unknown) < partition.invoked(i)) {
        append(unknown++);
      }
      append(i);
    }
    while (unknown < size) {
      append(unknown++);
    }
  }

  private void append(int i) {
    int end =
        switch (partition.role(i)) {
          case CERTAIN -> certainEnd;
          case POSSIBLE -> possibleEnd;
          case UNOBSERVED -> unobservedEnd;
        };
    next[i] = end;
    previous[i] = previous[end];
    next[previous[end]] = i;
    previous[end] = i;
    countPending(i, 1);
  }

  /** Returns whether every operation that returned a result is in the linearization. */
  boolean isComplete() {
    return pendingCompleted == 0;
  }

  /** Returns the first pending operation that certainly takes effect, or {@code NONE}. */
  int firstCertain() {
    return after(certainEnd);
  }

  /** Returns the next pending operation in the same list as {@code i}, which may be placed. */
  int after(int i) {
    return next[i] >= certainEnd ? NONE : next[i];
  }

  /** Returns the first pending operation that may have produced an observed state. */
  int firstPossible() {
    return after(possibleEnd);
  }

  /** Returns the first pending operation whose resulting state no other operation observed. */
  int firstUnobserved() {
    return after(unobservedEnd);
  }

  boolean isPending(int i) {
    return !isPlaced.get(i);
  }

  /** Returns the number of pending operations that can take effect only in this state. */
  int needs(int state) {
    return state < needs.length ? needs[state] : 0;
  }

  /** Returns the number of pending operations that can produce only this state. */
  int writes(int state) {
    return state < writes.length ? writes[state] : 0;
  }

  int placed() {
    return placed;
  }

  int[] order() {
    return Arrays.copyOf(order, placed);
  }

  void place(int i) {
    next[previous[i]] = next[i];
    previous[next[i]] = previous[i];
    order[placed++] = i;
    isPlaced.set(i);
    count(i, 1);
  }

  /** Removes operations from the end of the linearization until {@code remaining} are left. */
  void undo(int remaining) {
    while (placed > remaining) {
      int i = order[--placed];
      next[previous[i]] = i;
      previous[next[i]] = i;
      isPlaced.clear(i);
      count(i, -1);
    }
  }

  private void count(int i, int sign) {
    sum += sign * Hash.mix(2L * i + 1);
    otherSum += sign * Hash.mix(-2L * i - 2);
    if (i < partition.completed()) {
      pendingCompleted -= sign;
    }
    countPending(i, -sign);
  }

  private void countPending(int i, int change) {
    if (partition.needed(i) != NONE) {
      needs[partition.needed(i)] += change;
    }
    if (partition.produced(i) >= 0) {
      writes[partition.produced(i)] += change;
    }
  }

  /** Returns the first half of a 128-bit hash of the placed operations and the state. */
  long signature(int state) {
    return sum + Hash.mix(state + 1L);
  }

  /** Returns the second half of the 128-bit hash whose first half is {@link #signature}. */
  long otherSignature() {
    return otherSum;
  }
}
