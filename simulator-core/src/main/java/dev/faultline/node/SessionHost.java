package dev.faultline.node;

import dev.faultline.values.NodeId;

/**
 * A program that runs additional {@linkplain NodeId#session sessions} on its machine. Each has an
 * address of its own and shares the machine's links, clocks and faults.
 *
 * @param <M> the messages of its protocol
 */
public interface SessionHost<M> extends Node<M> {
  /** Handles a message for an additional session, which an earlier life may have opened. */
  void receive(NodeId session, NodeId from, M message);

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
