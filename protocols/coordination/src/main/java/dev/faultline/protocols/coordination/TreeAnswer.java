package dev.faultline.protocols.coordination;

import java.util.List;

/** The results of the replicated state machine. */
public sealed interface TreeAnswer {
  record Opened(long session) implements TreeAnswer {}

  /** The response to a call. */
  record Served(News news, Response response) implements TreeAnswer {}

  /**
   * The response to a heartbeat that renewed the session. The session lasts for one lease from when
   * the heartbeat was sent.
   */
  record Renewed(News news) implements TreeAnswer {}

  /** The response to a heartbeat that the leader could not use to renew the lease. */
  record NotRenewed() implements TreeAnswer {}

  /** The session has expired, and the command had no effect. */
  record Expired() implements TreeAnswer {}

  /** The response to a leader's own command. */
  record Noted() implements TreeAnswer {}

  /**
   * The notifications that a client must deliver before it observes the tree at a revision.
   *
   * @param notices all undelivered notifications, in order
   */
  record News(long revision, List<Notice> notices) {
    public News {
      notices = List.copyOf(notices);
    }
  }
}
