package dev.faultline.protocols.replicated;

import org.jspecify.annotations.Nullable;

/**
 * A codec between the requests and replies of any state machine and a protocol's messages.
 *
 * @param <M> those messages
 * @param <O> the operations
 * @param <R> their results
 */
public interface LogWire<M, O, R> {
  M request(Session session, long sequence, O operation);

  default @Nullable M openSession(Session asking, long sequence) {
    return null;
  }

  @Nullable Reply reply(M message);

  /** Casts the result of a {@link Reply.Done} to its type. */
  R result(Object carried);

  /**
   * Returns whether an operation is read-only. It then needs no session, and may go to a follower.
   */
  default boolean isRead(O operation) {
    return false;
  }
}
