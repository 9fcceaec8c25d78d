package dev.faultline.protocols.durable;

import dev.faultline.node.Context;
import dev.faultline.node.Node;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.function.LongFunction;

/**
 * One incarnation of a server that runs a {@link Role}. If its disk lost a synced record, it
 * reports a fact and ignores all messages.
 *
 * @param <M> the protocol's messages
 */
public abstract class DurableNode<M> implements Node<M> {
  private final Context<M> context;
  private final Role<M> role;
  private final LongFunction<Fact> damage;
  private boolean damaged;

  /**
   * @param damage creates the fact that reports a lost log record, given its position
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
