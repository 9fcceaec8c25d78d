package dev.faultline.protocols.durable;

import dev.faultline.values.NodeId;

/**
 * The logic of one kind of server, which a {@link DurableNode} runs.
 *
 * @param <M> the protocol's messages
 */
public interface Role<M> {
  /**
   * Starts an incarnation.
   *
   * @throws LostWriteException if the disk lost a synced record
   */
  void start() throws LostWriteException;

  void receive(NodeId from, M message);

  /** Returns the state that traces and the debugger show. */
  Record view();
}
