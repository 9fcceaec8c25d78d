package dev.faultline.consistency;

import dev.faultline.history.Operation;
import dev.faultline.history.Outcome;
import java.util.Comparator;

/**
 * An operation that may have taken effect.
 *
 * @param index its place in the order of invocation
 * @param session a number from 0
 */
record HistoryEvent(int index, int session, Operation operation) {
  static final Comparator<HistoryEvent> BY_COMPLETION =
      Comparator.comparingLong(HistoryEvent::completed).thenComparingInt(HistoryEvent::index);

  boolean isOk() {
    return operation.outcome() instanceof Outcome.Ok;
  }

  long invoked() {
    return operation.invoked();
  }

  /** Returns the latest time at which the operation can have taken effect. */
  long completed() {
    return isOk() ? operation.completed() : Long.MAX_VALUE;
  }

  boolean precedesInSession(HistoryEvent other) {
    return session == other.session && index < other.index;
  }

  boolean precedesInRealTime(HistoryEvent other) {
    return completed() < other.invoked() || precedesInSession(other);
  }
}
