package dev.faultline.check;

import static dev.faultline.check.HistoryPartition.NONE;

import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Deque;

/**
 * Infers from the results of some operations whether others took effect, and in which state. If
 * only one operation can produce an observed state, that operation took effect. If it can do so
 * from only one previous state, that state must have held too. A text that was read thus reveals
 * its appends and their order.
 */
final class OperationEffectInference {
  enum Role {
    /** The operation took effect: it returned a result, or it alone produces an observed state. */
    CERTAIN,
    /** The operation may have produced an observed state. */
    POSSIBLE,
    /** No operation observed the effect, so it can only serve to overwrite a state. */
    UNOBSERVED
  }

  private final HistoryPartition<?, ?, ?> partition;
  private final int[] needed;
  private final int[] witness;
  private final Role[] roles;
  private int unobserved;

  private final Deque<Integer> queue = new ArrayDeque<>();
  private final BitSet seen = new BitSet();

  /**
   * Runs the inference.
   *
   * @param needed the state that each operation is known to need; more are filled in
   * @param maxWords the memory limit in words; inference stops when it is reached
   */
  OperationEffectInference(HistoryPartition<?, ?, ?> partition, int[] needed, long maxWords) {
    this.partition = partition;
    this.needed = needed;
    witness = new int[needed.length];
    Arrays.fill(witness, NONE);
    roles = new Role[needed.length];
    Arrays.fill(roles, 0, partition.completed(), Role.CERTAIN);
    Arrays.fill(roles, partition.completed(), roles.length, Role.UNOBSERVED);
    unobserved = roles.length - partition.completed();
    for (int i = 0; i < partition.completed(); i++) {
      enqueue(i);
    }
    while (!queue.isEmpty() && partition.words() <= maxWords) {
      int needing = queue.remove();
      int state = needed[needing];
      int only = state == partition.initial() ? NONE : partition.producers().only(state);
      if (only != NONE) {
        conclude(only, state, needing);
      } else if (unobserved > 0) {
        partition.producers().all(state).forEach(i -> raise(i, Role.POSSIBLE));
      }
    }
  }

  /** Queues the state that this operation needs for analysis, unless it was queued before. */
  private void enqueue(int needing) {
    int state = needed[needing];
    if (state != NONE && !seen.get(state)) {
      seen.set(state);
      queue.add(needing);
    }
  }

  private void conclude(int only, int state, int needing) {
    raise(only, Role.CERTAIN);
    int origin = needed[only] == NONE ? partition.origin(only, state) : NONE;
    if (origin != NONE) {
      needed[only] = origin;
      witness[only] = witness[needing] == NONE ? needing : witness[needing];
      enqueue(only);
    }
  }

  private void raise(int i, Role role) {
    if (roles[i] == Role.UNOBSERVED) {
      unobserved--;
    }
    if (roles[i] != Role.CERTAIN) {
      roles[i] = role;
    }
  }

  Role role(int i) {
    return roles[i];
  }

  int witness(int i) {
    return witness[i];
  }
}
