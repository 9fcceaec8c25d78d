package dev.faultline.node;

import dev.faultline.values.NodeId;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A program that runs additional {@linkplain NodeId#session sessions} on its machine. Each has an
 * address of its own and shares the machine's links, clocks and faults.
 *
 * @param <M> the messages of its protocol
 */
public interface MultiSessionNode<M> extends Node<M> {
  /** Handles a message for an additional session, which an earlier incarnation may have opened. */
  void receive(NodeId session, NodeId from, M message);

  /** Returns the addresses of all sessions, including the host's own. */
  List<NodeId> sessions();

  /** Returns the program of a session, or null if an earlier incarnation opened it. */
  @Nullable Node<M> session(NodeId address);

  /** Returns whether the sessions' programs are {@link ConnectionListener}s. */
  boolean listens();

  /** Returns the context of an additional session, given the context of the hosting program. */
  static <M> Context<M> context(Context<M> host, NodeId session) {
    if (host instanceof NodeIncarnationContext<M> incarnation
        && session.machine().equals(incarnation.self())) {
      return new SessionContext<>(incarnation, session);
    }
    throw new IllegalArgumentException(
        host.self()
            + " cannot run the session "
            + session
            + ": it must be one of the client's own, started from the client's own context");
  }
}
