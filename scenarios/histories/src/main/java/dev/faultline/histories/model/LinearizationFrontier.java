package dev.faultline.histories.model;

import dev.faultline.history.Operation;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;

/**
 * Tracks which operations may come next in a linearization that is built without backtracking. An
 * operation is <em>enabled</em> once all that precede it are placed. Operations are list indexes.
 */
final class LinearizationFrontier {
  static final int NONE = -1;

  private final List<Operation> operations;
  private final int[] byCompletion;

  /** The operation of the same process that precedes this one although the times do not show it. */
  private final int[] prior;

  private final Map<Integer, List<Integer>> waitingForPrior = new HashMap<>();
  private final Deque<Integer> newlyEnabled = new ArrayDeque<>();
  private final BitSet placed = new BitSet();
  private int begun;
  private int completed;

  /** Starts with nothing placed; the operations are by invocation, and none has failed. */
  LinearizationFrontier(List<Operation> operations) {
    this.operations = operations;
    byCompletion =
        IntStream.range(0, operations.size())
            .filter(i -> HistoryOperationHelpers.isOk(operations.get(i)))
            .boxed()
            .sorted(Comparator.comparingLong(i -> operations.get(i).completed()))
            .mapToInt(i -> i)
            .toArray();
    prior = new int[operations.size()];
    Map<Long, Integer> latest = new HashMap<>();
    for (int i = 0; i < prior.length; i++) {
      Operation operation = operations.get(i);
      int last = latest.getOrDefault(operation.process(), NONE);
      prior[i] = last != NONE && adjoins(operations.get(last), operation) ? last : NONE;
      if (HistoryOperationHelpers.isOk(operation)) {
        latest.put(operation.process(), i);
      }
    }
    advance();
  }

  private static boolean adjoins(Operation first, Operation second) {
    return first.completed() == second.invoked() || first.id() == second.id();
  }

  /** Returns whether the times alone say which operation precedes which. */
  boolean isIntervalOrder() {
    return Arrays.stream(prior).allMatch(i -> i == NONE);
  }

  /** Returns whether all operations that returned a result are placed. */
  boolean isComplete() {
    return completed == byCompletion.length;
  }

  /** Returns the pending operation that completed first; it is always enabled. */
  int mostUrgent() {
    return byCompletion[completed];
  }

  boolean isEnabled(int i) {
    return i < begun && (prior[i] == NONE || placed.get(prior[i]));
  }

  /** Returns a pending, enabled operation that precedes one that is not enabled. */
  int enabledPredecessor(int i) {
    int predecessor = i < begun ? i : mostUrgent();
    while (!isEnabled(predecessor)) {
      predecessor = prior[predecessor];
    }
    return predecessor;
  }

  /** Passes on the operations that have become enabled, each once; the action may place some. */
  void forEachNewlyEnabled(IntConsumer action) {
    while (!newlyEnabled.isEmpty()) {
      action.accept(newlyEnabled.remove());
    }
  }

  /** Appends an enabled operation to the linearization. */
  void place(int i) {
    placed.set(i);
    List<Integer> waiting = waitingForPrior.remove(i);
    if (waiting != null) {
      newlyEnabled.addAll(waiting);
    }
    advance();
  }

  private void advance() {
    while (!isComplete() && placed.get(mostUrgent())) {
      completed++;
    }
    long deadline = isComplete() ? Long.MAX_VALUE : operations.get(mostUrgent()).completed();
    while (begun < prior.length && operations.get(begun).invoked() <= deadline) {
      int i = begun++;
      if (isEnabled(i)) {
        newlyEnabled.add(i);
      } else {
        waitingForPrior.computeIfAbsent(prior[i], absent -> new ArrayList<>()).add(i);
      }
    }
  }
}
