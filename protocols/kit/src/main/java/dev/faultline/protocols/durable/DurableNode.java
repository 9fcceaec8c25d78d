package dev.faultline.protocols.durable;

import dev.faultline.node.Context;
import dev.faultline.node.Node;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.function.LongFunction;

/**
 * One life of a server that has a role. When its disk lost something that others may rely on, it
 * says so and takes no further part.
 *
 * @param <M> the protocol's messages
 */
public abstract class DurableNode<M> implements Node<M> {
  private final Context<M> context;
  private final Role<M> role;
  private final LongFunction<Fact> damage;
  private boolean damaged;

  /**
   * @param damage the fact that a record of the write-ahead log was lost, by its position
   */
  protected DurableNode(Context<M> context, Role<M> role, LongFunction<Fact> damage) {
    this.context = context;
    this.role = role;
    this.damage = damage;
  }

  @Override
  public final void start() {
    try {
      role.start();
    } catch (LostWriteException lost) {
      damaged = true;
      context.report(damage.apply(lost.position()));
    }
  }

  @Override
  public final void receive(NodeId from, M message) {
    if (!damaged) {
      role.receive(from, message);
    }
  }

  @Override
  public final Record view() {
    return role.view();
  }
}
