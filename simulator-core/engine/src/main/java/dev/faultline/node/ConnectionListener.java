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
   * Called when a message was not delivered because the peer's machine is up but its process is
   * not. The call comes one round trip after the message was sent.
   */
  void refused(NodeId peer, M message);

  /**
   * Called when the connection to a peer breaks; messages sent over it may or may not have been
   * delivered. The next message opens a new connection. Without {@code tcp}, every listener is
   * notified when a process ends, whether or not it has talked to that process.
   */
  void disconnected(NodeId peer);
}
