package dev.faultline.protocols.replicated;

import java.util.List;
import org.apiguardian.api.API;

/**
 * A replicated state machine. Every server executes the same operations in the same order, so it
 * must be deterministic: results depend only on the state and the operation, never on a clock, the
 * server or randomness.
 *
 * @param <O> operations: immutable records
 * @param <R> results: immutable records
 */
@API(status = API.Status.STABLE)
public interface StateMachine<O, R> {
  /** Returns whether an operation is read-only, and so needs no log entry. */
  boolean isRead(O operation);

  R execute(O operation);

  /** Returns the whole state as {@link Item.Piece}s, in the same order on every server. */
  List<Item> snapshot();

  /** Replaces the state with a snapshot. */
  void restore(List<Item> snapshot);
}
