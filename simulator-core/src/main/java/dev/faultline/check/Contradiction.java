package dev.faultline.check;

import dev.faultline.history.Operation;
import dev.faultline.history.Outcome;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * A few operations that by themselves cannot be put into an order.
 *
 * @param named those that contradict each other, in the order in which the message names them
 * @param witnesses those whose results show what the named ones found or left
 * @param message what is wrong, in one sentence
 */
record Contradiction(Kind kind, List<Operation> named, List<Operation> witnesses, String message) {
  Contradiction {
    named = List.copyOf(named);
    witnesses = List.copyOf(witnesses);
  }

  /** What the named operations are, in their order. */
  enum Kind {
    /** One that found a state, and the only one that leaves it, which began later. */
    TOO_EARLY,
    /** A failed one, and one that found what it would have left. */
    FAILED_WRITE,
    /** One that found a state which none leaves. */
    NEVER_WRITTEN,
    /** One that would have to take effect twice, and two that show it. */
    TWICE,
    /** Several, one after the other, of which the last found a state that was gone. */
    OUTDATED,
    /** Two pairs, each one after the other, that need two states in opposite orders. */
    BOTH_ORDERS,
    /** The end of the longest order, if it has one, and the operation that does not fit. */
    NO_ORDER
  }

  /** All, in the order in which the message names them. */
  List<Operation> operations() {
    return Stream.concat(named.stream(), witnesses.stream()).toList();
  }

  /** The same with one more operation, the first that the message names. */
  Contradiction and(Operation first) {
    List<Operation> all = new ArrayList<>();
    all.add(first);
    all.addAll(named);
    return new Contradiction(kind, all, witnesses, message);
  }

  /** When the last of the operations that returned a result did. */
  long shows() {
    return operations().stream()
        .filter(operation -> operation.outcome() instanceof Outcome.Ok)
        .mapToLong(Operation::completed)
        .max()
        .orElse(Long.MAX_VALUE);
  }
}
