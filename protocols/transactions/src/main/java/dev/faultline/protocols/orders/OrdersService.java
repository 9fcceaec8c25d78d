package dev.faultline.protocols.orders;

import dev.faultline.check.Model;
import dev.faultline.history.BusinessOutcome;
import dev.faultline.protocols.orders.OrdersOperation.Order;
import dev.faultline.protocols.orders.OrdersOperation.Resume;
import dev.faultline.service.Service;
import dev.faultline.values.Share;
import java.util.List;
import java.util.Optional;

/** The service {@code orders}: a shop in which each order has steps at several services. */
public final class OrdersService implements Service {
  public static final String NAME = "orders";

  /**
   * The kinds of operation that workloads generate. Resuming is an operator's action, so it is
   * generated only if the workload's mix asks for it.
   */
  private static final List<Kind> KINDS =
      List.of(
          Kind.writing(
              "order",
              Order.class,
              Share.ALL,
              choose -> new Order(choose.key(), choose.otherKey())),
          Kind.writing("resume", Resume.class, Share.NONE, choose -> new Resume(choose.key())));

  @Override
  public String name() {
    return NAME;
  }

  @Override
  public String about() {
    return "A shop: an order is paid, taken from stock and shipped, or nothing is left of it.";
  }

  @Override
  public List<Kind> kinds() {
    return KINDS;
  }

  @Override
  public List<BusinessOutcome> businessOutcomes() {
    return List.of(BusinessOutcome.values());
  }

  /**
   * There is no sequential model, because sagas are not isolated: an order may be refused for lack
   * of a resource that a compensation later returns.
   */
  @Override
  public Optional<Model<?, ?, ?>> model() {
    return Optional.empty();
  }
}
