package dev.faultline.check;

import static dev.faultline.check.HistoryPartition.NONE;

import java.util.Arrays;
import java.util.List;

/**
 * The backtracking stack of a search. Each decision chooses the next operation, and stores the
 * state, the number of placed operations and its candidates, which are collected in stages.
 */
final class DecisionStack {
  /** Which candidates to look for. */
  enum Stage {
    /** Operations that certainly take effect. */
    CERTAIN,
    /** Operations that may never take effect. */
    UNCERTAIN,
    /** All candidates have been collected. */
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

  /** Returns the model state at the top decision. */
  int state() {
    return state[size - 1];
  }

  /** Returns the number of placed operations at the top decision. */
  int placed() {
    return placed[size - 1];
  }

  /** Returns the first candidate of the top decision, or {@link HistoryPartition#NONE}. */
  int preferred() {
    return preferred[size - 1];
  }

  /** Pushes a decision with one candidate, or with none yet. */
  void open(int inState, int afterPlaced, int candidate) {
    if (size == state.length) {
      state = Arrays.copyOf(state, size * 2);
      placed = Arrays.copyOf(placed, size * 2);
      preferred = Arrays.copyOf(preferred, size * 2);
      stage = Arrays.copyOf(stage, size * 2);
      first = Arrays.copyOf(first, size * 2);
      next = Arrays.copyOf(next, size * 2);
    }
    state[size] = inState;
    placed[size] = afterPlaced;
    preferred[size] = candidate;
    stage[size] = 0;
    first[size] = pooled;
    next[size++] = pooled;
    if (candidate != NONE) {
      add(candidate);
    }
  }

  /** Pops the top decision. */
  void close() {
    size--;
    pooled = first[size];
  }

  /** Takes the next candidate of the latest decision; or {@link HistoryPartition#NONE}. */
  int next() {
    return next[size - 1] < pooled ? pool[next[size - 1]++] : NONE;
  }

  /** Discards the exhausted candidates and returns the stage to collect next. */
  Stage nextStage() {
    int now = stage[size - 1];
    pooled = next[size - 1] = first[size - 1];
    stage[size - 1] = (byte) Math.min(now + 1, STAGES.size() - 1);
    return STAGES.get(now);
  }

  /** Adds a candidate to the latest decision, sorted by preference among those not yet taken. */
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
