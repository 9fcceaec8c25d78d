package dev.faultline.order;

import dev.faultline.node.Node;
import java.util.function.Consumer;
import org.apiguardian.api.API;

/**
 * An admin client: a node that executes admin commands one at a time. It sends requests to the
 * servers, and retries until it gets a response.
 *
 * @param <M> the protocol's messages
 */
@API(status = API.Status.STABLE)
public interface Administrator<M> extends Node<M> {
  /**
   * Starts executing a command. The previous command has completed or was abandoned.
   *
   * @param done called at most once, from a handler of this node
   */
  void carryOut(Order order, Consumer<OrderOutcome> done);

  /** Stops retrying the current command. Requests already sent may still take effect. */
  void giveUp();
}
