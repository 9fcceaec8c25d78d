package dev.faultline.order;

import dev.faultline.node.Node;
import java.util.function.Consumer;
import org.apiguardian.api.API;

/**
 * A node that carries out the orders of an operator, one at a time. It asks the servers, and asks
 * again until an answer comes.
 *
 * @param <M> the protocol's messages
 */
@API(status = API.Status.STABLE)
public interface Administrator<M> extends Node<M> {
  /**
   * Starts to carry out an order. The last one has ended, or was given up.
   *
   * @param done called at most once, from a handler of this node
   */
  void carryOut(Order order, Consumer<OrderOutcome> done);

  /** Stops asking for the present order. What has begun may still come to its end. */
  void giveUp();
}
