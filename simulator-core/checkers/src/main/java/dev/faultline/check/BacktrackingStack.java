package dev.faultline.check;

import static dev.faultline.check.HistoryPartition.NONE;

import java.util.Arrays;
import java.util.List;

/**
 * The backtracking stack of the linearizability search. Each entry is a decision about which
 * operation to linearize next. It stores the model state, the number of operations linearized so
 * far, and the candidate operations, which are collected in stages.
 */
final class BacktrackingStack {
  /** Which candidate operations the search collects next for a decision. */
  enum Stage {
    /** Operations that certainly take effect. */
    CERTAIN,
    /** Operations that may never take effect. */
    UNCERTAIN,
    OVER
  }

  private static final List<Stage> STAGES = List.of(Stage.values());

  private int[] state = new int[32];
  private int[] placed = new int[32];
  private int[] preferred = new int[32];
  private byte[] stage = new byte[32];

  // The pool index of each decision's first and next candidate; its range ends where that of the
  // following decision begins.
  private int[] first = new int[32];
  private int[] next = new int[32];

  private int size;
  private int[] pool = new int[64];
  private int pooled;

  boolean isEmpty() {
    return size == 0;
  }

  int state() {
    return state[size - 1];
  }

  /** Returns how many operations had been linearized when the top decision was pushed. */
  int placed() {
    return placed[size - 1];
  }

  /** Returns the operation that the top decision tries first, or {@link HistoryPartition#NONE}. */
  int preferred() {
    return preferred[size - 1];
  }

  /** Pushes a decision with its first candidate operation, which may be {@code NONE}. */
  void push(int modelState, int placedSoFar, int candidate) {
    if (size == state.length) {
      state = Arrays.copyOf(state, size * 2);
      placed = Arrays.copyOf(placed, size * 2);
      preferred = Arrays.copyOf(preferred, size * 2);
      stage = Arrays.copyOf(stage, size * 2);
      first = Arrays.copyOf(first, size * 2);
      next = Arrays.copyOf(next, size * 2);
    }
    state[size] = modelState;
    placed[size] = placedSoFar;
    preferred[size] = candidate;
    stage[size] = 0;
    first[size] = pooled;
    next[size++] = pooled;
    if (candidate != NONE) {
      add(candidate);
    }
  }

  void pop() {
    size--;
    pooled = first[size];
  }

  /** Takes the top decision's next untried operation; {@code NONE} if there is none. */
  int next() {
    return next[size - 1] < pooled ? pool[next[size - 1]++] : NONE;
  }

  /** Discards the top decision's tried operations, and returns which kind to collect next. */
  Stage nextStage() {
    int now = stage[size - 1];
    pooled = next[size - 1] = first[size - 1];
    stage[size - 1] = (byte) Math.min(now + 1, STAGES.size() - 1);
    return STAGES.get(now);
  }

  /** Adds operation {@code i} to the top decision's candidates, in order of {@code preferences}. */
  void offer(int i, long[] preferences) {
    add(i);
    int at = pooled - 1;
    while (at > next[size - 1] && preferences[pool[at - 1]] > preferences[i]) {
      pool[at] = pool[at - 1];
      at--;
    }
    pool[at] = i;
  }

  private void add(int i) {
    if (pooled == pool.length) {
      pool = Arrays.copyOf(pool, pooled * 2);
    }
    pool[pooled++] = i;
  }
}
