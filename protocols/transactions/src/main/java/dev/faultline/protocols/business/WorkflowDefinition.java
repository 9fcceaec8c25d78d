package dev.faultline.protocols.business;

import dev.faultline.protocols.orders.OrdersOperation;
import java.util.List;
import java.util.Optional;

/**
 * A workflow definition, independent of the protocol that runs it. The constants define the default
 * workflow, a shop order.
 *
 * @param initialBalance the initial balance of every resource
 */
public record WorkflowDefinition(List<String> services, List<Step> steps, long initialBalance) {
  public static final List<String> SERVICES = List.of("orders", "payment", "stock", "shipping");

  public static final long OPENING = OrdersOperation.OPENING;

  private static final Step OPEN = Step.plain("open", Optional.of("cancel"), "orders");

  private static final Step CHARGE =
      Step.plain("charge", Optional.of("refund"), "payment")
          .taking(new Amount(OrdersOperation.PRICE, "money"), Owner.CUSTOMER);

  private static final Step RESERVE =
      Step.plain("reserve", Optional.of("release"), "stock")
          .taking(new Amount(1, "piece"), Owner.ITEM);

  /** The default steps: an order is opened, paid, taken from stock, shipped and closed. */
  public static final List<Step> STEPS =
      List.of(
          OPEN,
          CHARGE,
          RESERVE,
          Step.plain("ship", Optional.empty(), "shipping").asPivot(),
          Step.plain("close", Optional.empty(), "orders"));

  /** The default steps for try-confirm-cancel, which has no pivot and no steps after it. */
  public static final List<Step> AT_ONCE =
      List.of(OPEN, CHARGE, RESERVE, Step.plain("ship", Optional.of("recall"), "shipping"));

  public static final List<Countermeasure> ISOLATION = List.of(Countermeasure.values());

  /**
   * Checks that the initial balances cover one order, and that faults can target each service by
   * name.
   *
   * @param other the group name of the central server, which no service may use
   * @throws IllegalArgumentException if not; the message begins with the path of the setting
   */
  public void requirePossible(String other) {
    requireEnough();
    ServicePlacement.requireNames(services, other);
  }

  private void requireEnough() {
    for (Step step : steps) {
      long taken = step.take().map(Amount::count).orElse(0L);
      if (taken > initialBalance) {
        throw new IllegalArgumentException(
            "initialBalance: the step '"
                + step.name()
                + "' takes "
                + taken
                + ", so no order can complete with a balance of "
                + initialBalance);
      }
    }
  }

  /**
   * Checks that a rolling upgrade keeps the workflow, because orders in flight continue after it.
   *
   * @throws IllegalArgumentException if not; the message begins with the name of the setting
   */
  public void requireSame(WorkflowDefinition upgraded) {
    requireSame("services", services, upgraded.services);
    requireSame("steps", steps, upgraded.steps);
    requireSame("initialBalance", initialBalance, upgraded.initialBalance);
  }

  private static void requireSame(String setting, Object before, Object after) {
    if (!before.equals(after)) {
      throw new IllegalArgumentException(
          setting + ": an upgrade cannot change this, because orders are in progress during it");
    }
  }
}
