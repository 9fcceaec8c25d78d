package dev.faultline.check;

import static dev.faultline.check.HistoryPartition.NONE;

import java.util.HashSet;
import java.util.Set;
import java.util.stream.IntStream;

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
 *   <li>The candidate that {@link OperationsByModelState#preferences} ranks first is tried first.
 *       The others are collected only if it fails, and those that may never have taken effect come
 *       last.
 *   <li>Only dead ends are memoized.
 * </ul>
 */
final class LinearizationSearch {
  enum End {
    FOUND,
    EXHAUSTED,
    /** The step or memory limit was hit. */
    GAVE_UP
  }

  /** Writing this many 64-bit words of state is charged to the search budget as one step. */
  static final long WORDS_PER_STEP = 64;

  /** Scanning this many operations is charged to the search budget as one step. */
  static final int SCANS_PER_STEP = 16;

  private final HistoryPartition<?, ?, ?> partition;
  private final PartialLinearization placement;
  private final boolean heuristic;
  private final LinearizationSearchBudget budget;
  private final long[] preferences;
  private final Hash128Set deadEnds = new Hash128Set();
  private final BacktrackingStack decisions = new BacktrackingStack();

  private int state;

  /** The part of the partition's work, in words written, that the budget has been charged for. */
  private long chargedWords;

  /** The operation to try first in the current state, or {@link HistoryPartition#NONE}. */
  private int preferred;

  /**
   * Prepares a search.
   *
   * @param heuristic whether operations with an unknown outcome are placed only where that seems to
   *     help; only a successful search is then conclusive
   */
  LinearizationSearch(
      HistoryPartition<?, ?, ?> partition, boolean heuristic, LinearizationSearchBudget budget) {
    this.partition = partition;
    this.budget = budget;
    placement = new PartialLinearization(partition);
    this.heuristic = heuristic;
    preferences = new OperationsByModelState(partition).preferences();
    state = partition.initial();
    chargedWords = partition.written();
  }

  /** Returns the operations linearized so far, in order; all of them after a successful search. */
  int[] order() {
    return placement.order();
  }

  End run() {
    placeReadOnly();
    decisions.push(state, placement.placed(), preferred);
    while (!placement.isComplete()) {
      chargeWriting();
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
        backtrack();
      }
    }
    return End.FOUND;
  }

  /** Linearizes an operation next, unless its result is impossible or leads to a dead end. */
  private void advance(int candidate) {
    int after = step(candidate);
    if (after == NONE || destroysNeededState(candidate, after)) {
      return;
    }
    placement.place(candidate);
    state = after;
    placeReadOnly();
    if (deadEnds.contains(placement.signature(state), placement.otherSignature())) {
      restoreTopDecision();
    } else {
      decisions.push(state, placement.placed(), preferred);
    }
  }

  /** Memoizes the current position as a dead end, and returns to the previous decision. */
  private void backtrack() {
    deadEnds.add(placement.signature(state), placement.otherSignature());
    decisions.pop();
    restoreTopDecision();
  }

  private void restoreTopDecision() {
    if (!decisions.isEmpty()) {
      state = decisions.state();
      placement.undo(decisions.placed());
    }
  }

  /** Collects more operations to try at the current position; returns false if none are left. */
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

  /** Linearizes the reads that match the current state, and picks the operation to try next. */
  private void placeReadOnly() {
    preferred = NONE;
    int firstInterchangeable = NONE;
    int scanned = 0;
    long deadline = HistoryPartition.NEVER;
    for (int i = placement.firstCertain(); beganBy(i, deadline); i = placement.after(i)) {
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

  /** Prefers an operation that needs the current state, since it must precede any change of it. */
  private boolean isBetter(int i, int other) {
    boolean needsThis = partition.needed(i) == state;
    return needsThis == (partition.needed(other) == state)
        ? preferences[i] < preferences[other]
        : needsThis;
  }

  /** Returns whether the operation could be linearized next, without consulting the model. */
  private boolean isPossible(int i) {
    int needed = partition.needed(i);
    int prior = partition.prior(i);
    return (needed == NONE || needed == state) && (prior == NONE || !placement.isPending(prior));
  }

  /** Returns whether the operation overwrites a state that others need and cannot restore. */
  private boolean destroysNeededState(int candidate, int after) {
    int othersNeed = placement.needs(state) - (partition.needed(candidate) == state ? 1 : 0);
    if (after == state || othersNeed <= 0) {
      return false;
    }
    IntStream varying = partition.producers().allVarying(state);
    return placement.writes(state) == (partition.produced(candidate) == state ? 1 : 0)
        && varying.noneMatch(other -> other != candidate && placement.isPending(other));
  }

  /** Returns the earliest completion time of the pending operations. */
  private long deadline() {
    long deadline = HistoryPartition.NEVER;
    for (int i = placement.firstCertain(); beganBy(i, deadline); i = placement.after(i)) {
      deadline = Math.min(deadline, partition.returned(i));
    }
    return deadline;
  }

  /**
   * Collects the untried operations that certainly take effect. Of several writes that are never
   * read, only those that ended first are collected, because any other could swap places with them.
   */
  private void collectCertain() {
    long deadline = deadline();
    long earliestEnd = HistoryPartition.NEVER;
    for (int i = placement.firstCertain(); beganBy(i, deadline); i = placement.after(i)) {
      if (isPossible(i) && partition.isInterchangeable(i)) {
        earliestEnd = Math.min(earliestEnd, partition.returned(i));
      }
    }
    for (int i = placement.firstCertain(); beganBy(i, deadline); i = placement.after(i)) {
      if (i != decisions.preferred()
          && isPossible(i)
          && (!partition.isInterchangeable(i) || partition.returned(i) == earliestEnd)
          && step(i) != NONE) {
        decisions.offer(i, preferences);
      }
    }
  }

  /**
   * Collects the operations that may never have taken effect. Of equal ones, such as increments,
   * only the first is collected: all have begun, and none ever completes.
   */
  private void collectUncertain() {
    long deadline = deadline();
    Set<Object> offered = new HashSet<>();
    int scanned = 0;
    for (int i = placement.firstPossible(); beganBy(i, deadline); i = placement.after(i)) {
      scanned++;
      if (isPossible(i) && offered.add(partition.operation(i)) && changes(i)) {
        decisions.offer(i, preferences);
      }
    }
    budget.spendOnUnknown(scanned);
    if (!heuristic || isAnyBlocked(deadline)) {
      collectOverwrites(deadline);
    }
  }

  /** Collects the unobserved writes, which can only serve to overwrite the current state. */
  private void collectOverwrites(long deadline) {
    boolean found = false;
    int scanned = 0;
    for (int i = placement.firstUnobserved();
        beganBy(i, deadline) && !(heuristic && found);
        i = placement.after(i)) {
      scanned++;
      if (!(found && partition.isInterchangeable(i)) && changes(i)) {
        decisions.offer(i, preferences);
        found |= heuristic || partition.isInterchangeable(i);
      }
    }
    budget.spend(scanned / SCANS_PER_STEP);
  }

  private boolean beganBy(int i, long deadline) {
    return i != NONE && partition.invoked(i) <= deadline;
  }

  private boolean changes(int i) {
    int after = isPossible(i) ? step(i) : NONE;
    return after != NONE && after != state;
  }

  /** Returns whether only its result keeps some completed operation from being linearized next. */
  private boolean isAnyBlocked(long deadline) {
    for (int i = placement.firstCertain(); beganBy(i, deadline); i = placement.after(i)) {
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

  /** Charges the budget for the memory written to compute states, since long values are slow. */
  private void chargeWriting() {
    long steps = (partition.written() - chargedWords) / WORDS_PER_STEP;
    chargedWords += steps * WORDS_PER_STEP;
    budget.spend(steps);
  }
}
