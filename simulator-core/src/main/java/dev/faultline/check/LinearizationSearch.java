package dev.faultline.check;

import static dev.faultline.check.HistoryPartition.NONE;

import java.util.HashSet;
import java.util.Set;

/**
 * Searches for a linearization of a partition: an order that a single copy of the service could
 * have executed, in which no operation precedes one that had completed before it began.
 *
 * <p>Source: Wing and Gong, "Testing and Verifying Concurrent Objects" (JPDC 1993), with the
 * memoization of Lowe, "Testing for Linearizability" (CCPE 2017). These optimizations do not change
 * the result:
 *
 * <ul>
 *   <li>A completed read-only operation is placed as soon as possible, without backtracking,
 *       because it can be moved there in any order that has it later.
 *   <li>Only one of several interchangeable operations is tried.
 *   <li>A state is not left while a pending operation needs it and nothing can restore it.
 *   <li>The candidate that {@link OperationClustersByState#preferences} ranks first is tried first.
 *       The others are collected only if it fails, and those that may never have taken effect come
 *       last.
 *   <li>Only dead ends are memoized.
 * </ul>
 */
final class LinearizationSearch {
  /** How a search ended. */
  enum End {
    /** An order was found. */
    FOUND,
    /** No order exists. */
    EXHAUSTED,
    /** The step or memory limit was hit. */
    GAVE_UP
  }

  /** Writing this many 64-bit words of state is charged to the search budget as one step. */
  private static final long WORDS_PER_STEP = 64;

  /** Scanning this many operations is charged to the search budget as one step. */
  private static final int SCANS_PER_STEP = 16;

  private final HistoryPartition<?, ?, ?> partition;
  private final PartialLinearization placement;
  private final boolean heuristic;
  private final SearchBudget budget;
  private final long[] preferences;
  private final Hash128Set deadEnds = new Hash128Set();
  private final BacktrackingStack decisions = new BacktrackingStack();

  private int state;

  /** How much of {@link HistoryPartition#written} has already been charged to the search budget. */
  private long counted;

  /** The operation to try first in the current state, or {@link HistoryPartition#NONE}. */
  private int preferred;

  /**
   * Prepares a search.
   *
   * @param heuristic whether operations with an unknown outcome are placed only where that seems to
   *     help; only a successful search is then conclusive
   */
  LinearizationSearch(HistoryPartition<?, ?, ?> partition, boolean heuristic, SearchBudget budget) {
    this.partition = partition;
    this.budget = budget;
    placement = new PartialLinearization(partition);
    this.heuristic = heuristic;
    preferences = new OperationClustersByState(partition).preferences();
    state = partition.initial();
    counted = partition.written();
  }

  /**
   * Returns the operations linearized so far, in order; after a successful search, the whole
   * linearization.
   */
  int[] order() {
    return placement.order();
  }

  End run() {
    placeReadOnly();
    decisions.open(state, placement.placed(), preferred);
    while (!placement.isComplete()) {
      countWriting();
      if (budget.isSpent(deadEnds.words() + partition.words())) {
        return End.GAVE_UP;
      }
      if (decisions.isEmpty()) {
        return End.EXHAUSTED;
      }
      int candidate = decisions.next();
      if (candidate != NONE) {
        advance(candidate);
      } else if (!findMore()) {
        close();
      }
    }
    return End.FOUND;
  }

  /**
   * Appends a candidate operation to the linearization, unless it is impossible in the current
   * state or leads to a known dead end.
   */
  private void advance(int candidate) {
    int after = step(candidate);
    if (after == NONE || destroysNeededState(candidate, after)) {
      return;
    }
    placement.place(candidate);
    state = after;
    placeReadOnly();
    if (deadEnds.contains(placement.signature(state), placement.otherSignature())) {
      backToLatest();
    } else {
      decisions.open(state, placement.placed(), preferred);
    }
  }

  /**
   * Records the current position as a dead end and backtracks, after every candidate operation has
   * failed.
   */
  private void close() {
    deadEnds.add(placement.signature(state), placement.otherSignature());
    decisions.close();
    backToLatest();
  }

  private void backToLatest() {
    if (!decisions.isEmpty()) {
      state = decisions.state();
      placement.undo(decisions.placed());
    }
  }

  /**
   * Collects more candidate operations for the top decision of the backtracking stack.
   *
   * @return false when there are none left to collect
   */
  private boolean findMore() {
    switch (decisions.nextStage()) {
      case CERTAIN -> collectCertain();
      case UNCERTAIN -> collectUncertain();
      case OVER -> {
        return false;
      }
    }
    return true;
  }

  /**
   * Appends to the linearization all read-only operations whose results match the current state,
   * and picks the operation to try next.
   */
  private void placeReadOnly() {
    preferred = NONE;
    int firstInterchangeable = NONE;
    int scanned = 0;
    long deadline = HistoryPartition.NEVER;
    for (int i = placement.firstCertain();
        i != NONE && partition.invoked(i) <= deadline;
        i = placement.afterCertain(i)) {
      scanned++;
      boolean possible = isPossible(i);
      if (possible && partition.produced(i) == HistoryPartition.NOTHING && step(i) == state) {
        placement.place(i);
        continue;
      }
      deadline = Math.min(deadline, partition.returned(i));
      if (possible && partition.produced(i) != HistoryPartition.NOTHING) {
        preferred = preferred == NONE || isBetter(i, preferred) ? i : preferred;
        if (partition.isInterchangeable(i)
            && (firstInterchangeable == NONE
                || partition.returned(i) < partition.returned(firstInterchangeable))) {
          firstInterchangeable = i;
        }
      }
    }
    if (preferred != NONE && partition.isInterchangeable(preferred)) {
      preferred = firstInterchangeable;
    }
    budget.spend(scanned / SCANS_PER_STEP);
  }

  /**
   * Returns whether to try operation {@code i} before {@code other}. Operations that need the
   * current state go first, since they must precede any change of it.
   */
  private boolean isBetter(int i, int other) {
    boolean needsThis = partition.needed(i) == state;
    return needsThis == (partition.needed(other) == state)
        ? preferences[i] < preferences[other]
        : needsThis;
  }

  /**
   * Returns whether the operation could be linearized next, as far as can be told without applying
   * it to the model.
   */
  private boolean isPossible(int i) {
    int needed = partition.needed(i);
    int prior = partition.prior(i);
    return (needed == NONE || needed == state) && (prior == NONE || !placement.isPending(prior));
  }

  /**
   * Returns whether linearizing the candidate now would overwrite a state that pending operations
   * still need and that none of them can restore.
   */
  private boolean destroysNeededState(int candidate, int after) {
    int othersNeed = placement.needs(state) - (partition.needed(candidate) == state ? 1 : 0);
    return after != state
        && othersNeed > 0
        && partition
            .producers()
            .all(state)
            .noneMatch(other -> other != candidate && placement.isPending(other));
  }

  /** Returns the earliest completion time of the pending operations. */
  private long deadline() {
    long deadline = HistoryPartition.NEVER;
    for (int i = placement.firstCertain();
        i != NONE && partition.invoked(i) <= deadline;
        i = placement.afterCertain(i)) {
      deadline = Math.min(deadline, partition.returned(i));
    }
    return deadline;
  }

  /**
   * Collects, as candidates to linearize next, the operations that certainly take effect, except
   * the one already tried. Among interchangeable writes only those that ended first are collected,
   * because any other could swap places with them.
   */
  private void collectCertain() {
    long deadline = deadline();
    long earliestEnd = HistoryPartition.NEVER;
    for (int i = placement.firstCertain();
        i != NONE && partition.invoked(i) <= deadline;
        i = placement.afterCertain(i)) {
      if (isPossible(i) && partition.isInterchangeable(i)) {
        earliestEnd = Math.min(earliestEnd, partition.returned(i));
      }
    }
    for (int i = placement.firstCertain();
        i != NONE && partition.invoked(i) <= deadline;
        i = placement.afterCertain(i)) {
      if (i != decisions.preferred()
          && isPossible(i)
          && (!partition.isInterchangeable(i) || partition.returned(i) == earliestEnd)
          && step(i) != NONE) {
        decisions.offer(i, preferences);
      }
    }
  }

  /**
   * Collects, as candidates to linearize next, the operations that may never have taken effect.
   * Among equal operations, such as increments, only the first is collected: all have begun, and
   * none ever completes.
   */
  private void collectUncertain() {
    long deadline = deadline();
    Set<Object> offered = new HashSet<>();
    for (int i = placement.firstPossible();
        i != NONE && partition.invoked(i) <= deadline;
        i = placement.afterPossible(i)) {
      if (isPossible(i) && offered.add(partition.operation(i)) && changes(i)) {
        decisions.offer(i, preferences);
      }
    }
    if (!heuristic || isAnyBlocked(deadline)) {
      collectOverwrites(deadline);
    }
  }

  /**
   * Collects, as candidates to linearize next, the writes that no operation observed and that can
   * only serve to overwrite the current state. Only one of several interchangeable writes is
   * collected.
   */
  private void collectOverwrites(long deadline) {
    boolean found = false;
    int scanned = 0;
    for (int i = placement.firstUnobserved();
        i != NONE && partition.invoked(i) <= deadline && !(heuristic && found);
        i = placement.afterUnobserved(i)) {
      scanned++;
      if (!(found && partition.isInterchangeable(i)) && changes(i)) {
        decisions.offer(i, preferences);
        found |= heuristic || partition.isInterchangeable(i);
      }
    }
    budget.spend(scanned / SCANS_PER_STEP);
  }

  private boolean changes(int i) {
    int after = isPossible(i) ? step(i) : NONE;
    return after != NONE && after != state;
  }

  /**
   * Returns whether some completed operation could be linearized next, except that its result is
   * impossible in the current state.
   */
  private boolean isAnyBlocked(long deadline) {
    for (int i = placement.firstCertain();
        i != NONE && partition.invoked(i) <= deadline;
        i = placement.afterCertain(i)) {
      if (partition.needed(i) == NONE && isPossible(i) && step(i) == NONE) {
        return true;
      }
    }
    return false;
  }

  private int step(int i) {
    budget.spend(1);
    return partition.step(state, i);
  }

  /**
   * Charges the search budget for the memory written while computing states, because long values
   * are slow to process.
   */
  private void countWriting() {
    long steps = (partition.written() - counted) / WORDS_PER_STEP;
    counted += steps * WORDS_PER_STEP;
    budget.spend(steps);
  }
}
