package dev.faultline.protocols.cache.system;

import dev.faultline.order.Administrator;
import dev.faultline.order.Order;
import dev.faultline.order.OrderOutcome;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.function.Consumer;

/** Refuses admin commands that name a cache node, and passes the others to the store. */
record CachedStoreAdministrator<M>(Administrator<M> store, List<NodeId> caches)
    implements Administrator<M> {
  @Override
  public void carryOut(Order order, Consumer<OrderOutcome> done) {
    named(order).stream()
        .filter(caches::contains)
        .findFirst()
        .ifPresentOrElse(
            cache ->
                done.accept(
                    new OrderOutcome.Refused(
                        cache + " is a cache node; use crash or stop to take it away")),
            () -> store.carryOut(order, done));
  }

  private static List<NodeId> named(Order order) {
    return switch (order) {
      case Order.Add add -> List.of(add.server());
      case Order.Remove remove -> List.of(remove.server());
      case Order.Replace replace -> List.of(replace.server(), replace.by());
      case Order.Members members -> members.servers();
      case Order.Transfer transfer -> List.of(transfer.to());
    };
  }

  @Override
  public void giveUp() {
    store.giveUp();
  }

  @Override
  public void start() {
    store.start();
  }

  @Override
  public void receive(NodeId from, M message) {
    store.receive(from, message);
  }

  @Override
  public Record view() {
    return store.view();
  }
}
