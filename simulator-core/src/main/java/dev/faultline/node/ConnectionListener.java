package dev.faultline.node;

import dev.faultline.values.NodeId;
import org.apiguardian.api.API;

/**
 * Implemented by a {@link Node} that wants to know when a connection is refused or breaks. Each
 * call is a handler of its own. Other nodes notice such failures only by their timeouts.
 *
 * @param <M> the messages of its protocol
 */
@API(status = API.Status.STABLE)
public interface ConnectionListener<M> {
  /**
   * The peer's machine is up and its process is not, so this message was not delivered. The call
   * comes one round trip after the message was sent.
   */
  void refused(NodeId peer, M message);

  /**
   * The connection with a peer broke; what was sent over it may or may not have been delivered. The
   * next message opens a new one. On links that are not {@code tcp}, every listener is told when a
   * process ends, whether or not it has talked to it.
   */
  void disconnected(NodeId peer);
}
