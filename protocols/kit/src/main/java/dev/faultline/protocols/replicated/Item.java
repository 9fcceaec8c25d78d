package dev.faultline.protocols.replicated;

import dev.faultline.protocols.replicated.Sessions.Executed;
import org.apiguardian.api.API;

/**
 * An item of a snapshot of a {@link StateMachine} and its {@link Sessions}. The order of items is
 * the same on every server.
 */
@API(status = API.Status.STABLE)
public sealed interface Item {
  /** A key and its value. */
  record Pair(String key, String value) implements Item {}

  /**
   * Any other part of a state machine's state.
   *
   * @param state an immutable record
   */
  record Piece(Object state) implements Item {}

  /**
   * A marker that client sessions are registered through the log. A session that is missing from
   * such a snapshot has expired.
   */
  record SessionsOpened() implements Item {}

  /**
   * The last command of a session. Sessions are listed from least to most recently used.
   *
   * @param last the session's last command that took effect
   */
  record Used(Session session, Executed last) implements Item {}
}
