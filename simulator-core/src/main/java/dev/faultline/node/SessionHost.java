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
public interface SessionHost<M> extends Node<M> {
  /** Handles a message for an additional session, which an earlier life may have opened. */
  void receive(NodeId session, NodeId from, M message);

  /** The addresses of its sessions, its own among them. */
  List<NodeId> sessions();

  /** The program of one of them; null for one that an earlier life opened. */
  @Nullable Node<M> session(NodeId address);

  /** Are those programs {@link ConnectionListener}s? */
  boolean listens();

  /**
   * The context of an additional session.
   *
   * @param host the context that the machine gave to this program
   */
  static <M> Context<M> context(Context<M> host, NodeId session) {
    if (host instanceof Life<M> life && session.machine().equals(life.self())) {
      return new SessionContext<>(life, session);
    }
    throw new IllegalArgumentException(host.self() + " cannot run the session " + session);
  }
}
