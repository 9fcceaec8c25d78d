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
 * @param witnesses the operations whose results reveal the states that the named ones saw or
 *     produced
 * @param message what is wrong, in one sentence
 */
record Contradiction(Kind kind, List<Operation> named, List<Operation> witnesses, String message) {
  Contradiction {
    named = List.copyOf(named);
    witnesses = List.copyOf(witnesses);
  }

  /** The kind of contradiction, which defines the meaning and order of the named operations. */
  enum Kind {
    /** An operation that observed a state, and the state's only producer, which began later. */
    TOO_EARLY,
    /** A failed operation, and an operation that observed the state it would have produced. */
    FAILED_WRITE,
    /** An operation that observed a state which no operation produces. */
    NEVER_WRITTEN,
    /** An operation that would have to take effect twice, and two operations that show it. */
    TWICE,
    /** Sequential operations, of which the last observed an overwritten state. */
    OUTDATED,
    /** Two pairs of sequential operations that need two states in opposite orders. */
    BOTH_ORDERS,
    /** The last operation of the longest valid order, if any, and the one that does not fit. */
    NO_ORDER
  }

  /** Returns the named operations and the witnesses, in the order of the message. */
  List<Operation> operations() {
    return Stream.concat(named.stream(), witnesses.stream()).toList();
  }

  /** Returns a copy with another operation at the front of the named ones. */
  Contradiction and(Operation first) {
    List<Operation> all = new ArrayList<>();
    all.add(first);
    all.addAll(named);
    return new Contradiction(kind, all, witnesses, message);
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
