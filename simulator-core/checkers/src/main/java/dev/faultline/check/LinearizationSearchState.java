package dev.faultline.check;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Which of a partition's completed operations are linearized, and the state after them. Unlike a
 * {@link PartialLinearization} it is immutable, and grows only with the concurrency.
 */
final class LinearizationSearchState {
  private final int state;

  /** The pending operations that began before any pending one completed, by completion. */
  private final int[] open;

  /** The operations with a lower number are linearized or open. */
  private final int begun;

  private LinearizationSearchState(
      HistoryPartition<?, ?, ?> partition, int state, int[] pending, int from) {
    long deadline = pending.length == 0 ? HistoryPartition.NEVER : partition.returned(pending[0]);
    int to = from;
    while (to < partition.completed() && partition.invoked(to) <= deadline) {
      deadline = Math.min(deadline, partition.returned(to++));
    }
    this.state = state;
    begun = to;
    open = to == from ? pending : Arrays.copyOf(pending, pending.length + to - from);
    for (int i = from; i < to; i++) {
      int at = pending.length + i - from;
      for (; at > 0 && partition.returned(open[at - 1]) > partition.returned(i); at--) {
        open[at] = open[at - 1];
      }
      open[at] = i;
    }
  }

  static LinearizationSearchState start(HistoryPartition<?, ?, ?> partition) {
    return new LinearizationSearchState(partition, partition.initial(), new int[0], 0);
  }

  /** Returns the position after an open operation, or one of unknown outcome, leads to a state. */
  LinearizationSearchState after(HistoryPartition<?, ?, ?> partition, int operation, int newState) {
    int[] rest = open;
    if (operation < partition.completed()) {
      rest = new int[open.length - 1];
      int size = 0;
      for (int other : open) {
        if (other != operation) {
          rest[size++] = other;
        }
      }
    }
    return new LinearizationSearchState(partition, newState, rest, begun);
  }

  int state() {
    return state;
  }

  int[] open() {
    return open;
  }

  int linearized() {
    return begun - open.length;
  }

  /** Searches by bisection, because all the parts of a long operation are open at once. */
  boolean isOpen(HistoryPartition<?, ?, ?> partition, int operation) {
    int low = 0;
    int high = open.length;
    while (low < high) {
      int middle = (low + high) >>> 1;
      int order = Long.compare(partition.returned(open[middle]), partition.returned(operation));
      if (order < 0 || (order == 0 && open[middle] < operation)) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    return low < open.length && open[low] == operation;
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof LinearizationSearchState that
        && state == that.state
        && begun == that.begun
        && Arrays.equals(open, that.open);
  }

  @Override
  public int hashCode() {
    return Arrays.hashCode(open) + state * 0x9E3779B9;
  }
}
