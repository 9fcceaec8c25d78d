package dev.faultline.protocols.balancer.system;

import dev.faultline.node.Context;
import dev.faultline.node.Timer;
import dev.faultline.order.Administrator;
import dev.faultline.order.Order;
import dev.faultline.order.OrderOutcome;
import dev.faultline.protocols.balancer.BalancerMessage;
import dev.faultline.protocols.balancer.health.HealthMessage.OrderDone;
import dev.faultline.protocols.balancer.health.HealthMessage.SetDraining;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Drains a server or balancer on the admin command {@code remove}; {@code add} restores it. */
final class DrainCommandHandler implements Administrator<BalancerMessage> {
  private static final Duration RETRY = Duration.ofMillis(100);

  private final Context<BalancerMessage> context;
  private final List<NodeId> drainable;
  private final Timer retry;
  private long orders;
  private @Nullable PendingCommand open;

  record View(long orders, Optional<NodeId> awaiting) {}

  private record PendingCommand(NodeId host, SetDraining message, Consumer<OrderOutcome> done) {}

  DrainCommandHandler(Context<BalancerMessage> context, List<NodeId> drainable) {
    this.context = context;
    this.drainable = drainable;
    this.retry = context.timer("ask again", this::sendCommand);
  }

  @Override
  public void start() {}

  @Override
  public void carryOut(Order order, Consumer<OrderOutcome> done) {
    if (order instanceof Order.Remove(NodeId host)) {
      begin(host, true, done);
    } else if (order instanceof Order.Add(NodeId host, boolean learner) && !learner) {
      begin(host, false, done);
    } else {
      done.accept(
          new OrderOutcome.Refused("nobody votes or leads here; the orders are remove and add"));
    }
  }

  private void begin(NodeId host, boolean draining, Consumer<OrderOutcome> done) {
    if (drainable.contains(host)) {
      open = new PendingCommand(host, new SetDraining(++orders, draining), done);
      sendCommand();
    } else {
      done.accept(new OrderOutcome.Refused(host + " shares its requests with no other"));
    }
  }

  private void sendCommand() {
    if (open != null) {
      context.send(open.host(), new BalancerMessage.Health(open.message()));
      retry.restart(RETRY);
    }
  }

  @Override
  public void receive(NodeId from, BalancerMessage message) {
    if (open != null
        && message instanceof BalancerMessage.Health(OrderDone(long order))
        && order == orders) {
      Consumer<OrderOutcome> done = open.done();
      giveUp();
      done.accept(new OrderOutcome.Done());
    }
  }

  @Override
  public void giveUp() {
    open = null;
    retry.cancel();
  }

  @Override
  public Record view() {
    return new View(orders, Optional.ofNullable(open).map(PendingCommand::host));
  }
}
