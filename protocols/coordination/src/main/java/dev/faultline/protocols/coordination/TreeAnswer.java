package dev.faultline.protocols.coordination;

import dev.faultline.protocols.replicated.ConditionalWriteResult;
import java.util.List;

/** The results of the replicated state machine. */
public sealed interface TreeAnswer extends ConditionalWriteResult {
  /** Sessions, watches and refused requests are in the log too, but change no entry. */
  @Override
  default boolean changedData() {
    return this instanceof Served(News news, Response response)
        && (response instanceof Response.Made
            || response instanceof Response.Written
            || response instanceof Response.Removed);
  }

  record Opened(long session) implements TreeAnswer {}

  /** The response to a call. */
  record Served(News news, Response response) implements TreeAnswer {}

  /** A heartbeat has renewed the session, for one lease from when the heartbeat was sent. */
  record Renewed(News news) implements TreeAnswer {}

  /** A heartbeat did not renew the lease: the server tracks none, or has proposed the expiry. */
  record NotRenewed() implements TreeAnswer {}

  /** The session has expired, and the command had no effect. */
  record Expired() implements TreeAnswer {}

  /** The empty result of {@code TakeOffice} and {@code Expire}. */
  record Noted() implements TreeAnswer {}

  /** The undelivered notifications, in order, that a client must see before this revision. */
  record News(long revision, List<Notice> notices) {
    public News {
      notices = List.copyOf(notices);
    }
  }
}
