package dev.faultline.protocols.replicated;

import dev.faultline.service.KvResult;
import dev.faultline.values.NodeId;
import java.util.Optional;
import org.apiguardian.api.API;

/** What a server tells a client about one of its operations. */
@API(status = API.Status.STABLE)
public sealed interface Reply {
  /** Whose operation it is about: an earlier life of a client numbered its own from 1, too. */
  Session session();

  /** Which of the session's operations it is about. */
  long sequence();

  /** The operation took effect. */
  record Done(Session session, long sequence, Object result) implements Reply {
    /** For programs that were compiled when every log was that of a key-value store. */
    public Done(Session session, long sequence, KvResult result) {
      this(session, sequence, (Object) result);
    }
  }

  /**
   * The log opened a session.
   *
   * @param session under which the client asked for it
   * @param opened under which it numbers its commands from now on
   */
  record Opened(Session session, long sequence, Session opened) implements Reply {}

  /** The session has expired; whether the operation took effect before, nobody knows. */
  record Expired(Session session, long sequence) implements Reply {}

  /**
   * The server does not lead, or no longer; whether the operation takes effect is open.
   *
   * @param hint who may be leading
   */
  record AskElsewhere(Session session, long sequence, Optional<NodeId> hint) implements Reply {}
}
