package dev.faultline.node;

import dev.faultline.values.NodeId;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What a client has sent for one operation. Once the operation is abandoned, a message that equals
 * one of these is a retry, and is discarded. Any other message is sent: it may release a lock, or
 * be the late write of a paused client that a checker must see.
 */
public final class OperationScope {
  private final RetrySuppressor suppressor;
  private @Nullable NodeId session;
  private boolean isAbandoned;

  /**
   * What the invocation and timers have sent. Lists, because only abandoned operations search them.
   */
  private final List<Object> requests = new ArrayList<>(1);

  /**
   * What handlers of messages have sent. These may be answers, so only a timer's copy is a retry.
   */
  private final List<Object> reactions = new ArrayList<>(0);

  OperationScope(RetrySuppressor suppressor) {
    this.suppressor = suppressor;
  }

  /** Announces that the running handler starts a new session for this operation. */
  public void startSession() {
    suppressor.begin(RetrySuppressor.Handler.START);
  }

  /** Begins the operation on a session, which ends the session's previous operation. */
  public void enter(NodeId invoked) {
    session = invoked;
    suppressor.enter(invoked, this);
  }

  /** Stops the retries until the session's next operation. */
  public void abandon() {
    isAbandoned = true;
  }

  /** Ends the operation, which has got its result. */
  public void close() {
    if (session != null) {
      suppressor.leave(session, this);
    }
  }

  /** Notes a message of the operation, and returns whether it must be discarded. */
  boolean discards(Object message, RetrySuppressor.Handler handler) {
    // An operation can time out before it is invoked, if its machine is paused.
    if (!isAbandoned || handler == RetrySuppressor.Handler.INVOCATION) {
      (handler == RetrySuppressor.Handler.OTHER ? reactions : requests).add(message);
      return false;
    }
    return requests.contains(message)
        || (handler == RetrySuppressor.Handler.TIMER && reactions.contains(message));
  }
}
