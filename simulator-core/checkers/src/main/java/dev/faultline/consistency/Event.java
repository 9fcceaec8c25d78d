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
record Event(int index, int session, Operation operation) {
  static final Comparator<Event> BY_COMPLETION =
      Comparator.comparingLong(Event::completed).thenComparingInt(Event::index);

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

  boolean precedesInSession(Event other) {
    return session == other.session && index < other.index;
  }

  boolean precedesInRealTime(Event other) {
    return completed() < other.invoked() || precedesInSession(other);
  }
}
