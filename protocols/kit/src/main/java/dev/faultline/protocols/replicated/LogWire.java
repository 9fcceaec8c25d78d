package dev.faultline.protocols.replicated;

import org.jspecify.annotations.Nullable;

/**
 * How the operations of any state machine, and the replies to them, travel in the messages of a
 * protocol.
 *
 * @param <M> those messages
 * @param <O> the operations
 * @param <R> their results
 */
public interface LogWire<M, O, R> {
  /** See {@link Wire#request}. */
  M request(Session session, long sequence, O operation);

  /** See {@link Wire#openSession}. */
  default @Nullable M openSession(Session asking, long sequence) {
    return null;
  }

  /** See {@link Wire#reply}. */
  @Nullable Reply reply(M message);

  /** The result that a {@link Reply.Done} carries, as what it is. */
  R result(Object carried);

  /** Does an operation need no session? Then any server may answer it, where the system says so. */
  default boolean isRead(O operation) {
    return false;
  }
}
