package dev.faultline.protocols.replicated;

import dev.faultline.values.NodeId;
import java.util.Optional;
import org.apiguardian.api.API;

/** A server's reply to an operation of a client. */
@API(status = API.Status.STABLE)
public sealed interface Reply {
  /** Returns the operation's session; each incarnation of a client numbers operations from 1. */
  Session session();

  /** Returns the number of the operation in its session. */
  long sequence();

  /** The operation took effect. */
  record Done(Session session, long sequence, Object result) implements Reply {}

  /**
   * A session was registered.
   *
   * @param session the provisional session that requested it
   * @param opened the session that the client uses from now on
   */
  record Opened(Session session, long sequence, Session opened) implements Reply {}

  /** The session has expired, so it is unknown whether the operation took effect. */
  record Expired(Session session, long sequence) implements Reply {}

  /**
   * A redirect: the server is not the leader. The operation may still take effect.
   *
   * @param hint the presumed leader
   */
  record AskElsewhere(Session session, long sequence, Optional<NodeId> hint) implements Reply {}
}
