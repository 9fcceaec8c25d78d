package dev.faultline.protocols.durable;

import dev.faultline.values.NodeId;

/**
 * What a server is for, where servers are for different things; see {@link DurableNode}.
 *
 * @param <M> the protocol's messages
 */
public interface Role<M> {
  /**
   * A life begins.
   *
   * @throws LostWriteException when the disk lost something that a sync had covered
   */
  void start() throws LostWriteException;

  void receive(NodeId from, M message);

  /** What debuggers show of it. */
  Record view();
}
