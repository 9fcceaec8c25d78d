package dev.faultline.node;

import dev.faultline.values.NodeId;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The work that a client does for one operation, which stops when the operation is abandoned. It
 * consists of the timers that the client starts when the operation is invoked, and those that their
 * handlers start.
 *
 * <p>A handler that restarts such a timer of an abandoned operation is a retry, so what it sends is
 * discarded. To the protocol that is a lost message. Handlers that restart none, such as those that
 * release a lock or expire a lease, run as usual.
 */
public final class OperationScope {
  private enum State {
    OPEN,
    ABANDONED,
    CLOSED
  }

  private final RetrySuppressor suppressor;
  private State state = State.OPEN;
  private @Nullable NodeId session;

  /** The timers whose retries were discarded, which wait for the client's next operation. */
  private List<NodeTimer> suspended = List.of();

  OperationScope(RetrySuppressor suppressor) {
    this.suppressor = suppressor;
  }

  /**
   * Begins the operation on a session, for the rest of the running handler. That ends the session's
   * abandoned operation.
   */
  public void enter(NodeId invoked) {
    suppressor.closeAbandoned(invoked);
    session = invoked;
    suppressor.enter(this);
    if (state == State.ABANDONED) { // It timed out while the machine was paused.
      suppressor.addAbandoned(invoked, this);
    }
  }

  /** Stops the retries until the client's next operation. */
  public void abandon() {
    state = State.ABANDONED;
    if (session != null) {
      suppressor.addAbandoned(session, this);
    }
  }

  /**
   * Ends the operation. Its timers may have further purposes, such as heartbeats, so they run
   * again.
   */
  public void close() {
    state = State.CLOSED;
    suspended.forEach(NodeTimer::resume);
  }

  boolean isAbandoned() {
    return state == State.ABANDONED;
  }

  boolean isClosed() {
    return state == State.CLOSED;
  }

  void suspend(NodeTimer timer) {
    timer.suspend();
    if (!suspended.contains(timer)) {
      suspended = Stream.concat(suspended.stream(), Stream.of(timer)).toList();
    }
  }
}
