package dev.faultline.check;

import dev.faultline.history.Operation;
import dev.faultline.history.Outcome;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * A small set of operations that cannot be linearized on their own.
 *
 * @param named the conflicting operations, in the order in which the message names them
 * @param witnesses further operations, whose results reveal which states the conflicting operations
 *     saw or produced
 * @param message what is wrong, in one sentence
 */
record NonLinearizableSubset(
    Kind kind, List<Operation> named, List<Operation> witnesses, String message) {
  NonLinearizableSubset {
    named = List.copyOf(named);
    witnesses = List.copyOf(witnesses);
  }

  /**
   * The kind of contradiction. Each constant describes the operations in {@link
   * NonLinearizableSubset#named}, in list order.
   */
  enum Kind {
    /**
     * A read from the future: an operation observed a state, and the only operation that produces
     * that state began later.
     */
    TOO_EARLY,
    /**
     * An aborted read: a write failed, yet another operation observed the state that it would have
     * produced.
     */
    FAILED_WRITE,
    /** An operation that observed a state which no operation produces. */
    NEVER_WRITTEN,
    /** An operation that would have to take effect twice, and two operations that show it. */
    TWICE,
    /**
     * A stale read or a lost update: the operations ran one after another, and the last observed a
     * state that had already been overwritten.
     */
    OUTDATED,
    /**
     * Conflicting orders: one pair of operations shows state A before state B, and another pair
     * shows B before A.
     */
    BOTH_ORDERS,
    /**
     * No small contradiction was found. The operations are the last one of the longest linearizable
     * prefix, if any, and the first one whose result cannot be linearized.
     */
    NO_ORDER
  }

  /**
   * Returns the conflicting operations followed by the operations that serve as further evidence,
   * in the order of the message.
   */
  List<Operation> operations() {
    return Stream.concat(named.stream(), witnesses.stream()).toList();
  }

  /** Returns a copy with {@code first} added at the front of the conflicting operations. */
  NonLinearizableSubset and(Operation first) {
    List<Operation> all = new ArrayList<>();
    all.add(first);
    all.addAll(named);
    return new NonLinearizableSubset(kind, all, witnesses, message);
  }

  /** Returns the latest completion time among the operations that returned a result. */
  long detectionTime() {
    return operations().stream()
        .filter(operation -> operation.outcome() instanceof Outcome.Ok)
        .mapToLong(Operation::completed)
        .max()
        .orElse(Long.MAX_VALUE);
  }
}
