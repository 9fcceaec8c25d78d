package dev.faultline.protocols.replicated;

import dev.faultline.protocols.replicated.Sessions.Executed;
import org.apiguardian.api.API;

/**
 * A piece of the state of a {@link StateMachine} and its {@link Sessions}. Snapshots consist of
 * them, in an order that is the same on every server.
 */
@API(status = API.Status.STABLE)
public sealed interface Item {
  /** A key and its value. */
  record Pair(String key, String value) implements Item {}

  /**
   * Something else that a state machine holds.
   *
   * @param state an immutable record
   */
  record Piece(Object state) implements Item {}

  /** The log opens sessions: one that the snapshot does not have has expired. */
  record SessionsOpened() implements Item {}

  /**
   * What a session executed last. A session that was used later comes later.
   *
   * @param last the session's last command that took effect
   */
  record Used(Session session, Executed last) implements Item {}
}
