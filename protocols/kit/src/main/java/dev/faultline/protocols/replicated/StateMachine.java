package dev.faultline.protocols.replicated;

import java.util.List;
import org.apiguardian.api.API;

/**
 * What a replicated log drives. Every server executes the same operations in the same order and so
 * comes to the same state: results follow from the state and the operation, never from a clock, the
 * server or chance.
 *
 * @param <O> operations: immutable records
 * @param <R> results: immutable records
 */
@API(status = API.Status.STABLE)
public interface StateMachine<O, R> {
  /** Does an operation change nothing? Then it needs no place in the log. */
  boolean isRead(O operation);

  R execute(O operation);

  /** The whole state, in an order that is the same on every server: {@link Item.Piece}. */
  List<Item> snapshot();

  /** Becomes what it was when a snapshot was taken. */
  void restore(List<Item> snapshot);
}
