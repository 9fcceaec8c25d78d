package dev.faultline.protocols.coordination;

import java.util.List;

/** The results of the replicated state machine. */
public sealed interface TreeAnswer {
  record Opened(long session) implements TreeAnswer {}

  /** To a call. */
  record Served(News news, Response response) implements TreeAnswer {}

  /** To a heartbeat: the session lasts for a lease from when that was sent. */
  record Renewed(News news) implements TreeAnswer {}

  /** To a heartbeat: the leader cannot promise that. */
  record NotRenewed() implements TreeAnswer {}

  /** The session has ended, and nothing was done. */
  record Expired() implements TreeAnswer {}

  /** To a leader's own command. */
  record Noted() implements TreeAnswer {}

  /**
   * What a session has to hear before it sees the tree as of a revision.
   *
   * @param notices all that it has not handed on, in order
   */
  record News(long revision, List<Notice> notices) {
    public News {
      notices = List.copyOf(notices);
    }
  }
}
