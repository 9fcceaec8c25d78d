package dev.faultline.protocols.business;

import dev.faultline.protocols.orders.OrdersOperation;
import java.util.List;
import java.util.Optional;

/**
 * What is done for orders, whichever protocol sees to it; the constants are a shop, for scenarios
 * without a business of their own.
 *
 * @param services that take part
 * @param steps of each order
 * @param opening what there is of everything at first
 */
public record Business(List<String> services, List<Step> steps, long opening) {
  /** The services that take part. */
  public static final List<String> SERVICES = List.of("orders", "payment", "stock", "shipping");

  /** What there is of everything at first. */
  public static final long OPENING = OrdersOperation.OPENING;

  private static final Step OPEN = Step.plain("open", Optional.of("cancel"), "orders");

  private static final Step CHARGE =
      Step.plain("charge", Optional.of("refund"), "payment")
          .taking(new Amount(OrdersOperation.PRICE, "money"), Owner.CUSTOMER);

  private static final Step RESERVE =
      Step.plain("reserve", Optional.of("release"), "stock")
          .taking(new Amount(1, "piece"), Owner.ITEM);

  /** The order is noted, paid, taken from stock and shipped; then it is closed. */
  public static final List<Step> STEPS =
      List.of(
          OPEN,
          CHARGE,
          RESERVE,
          Step.plain("ship", Optional.empty(), "shipping").deciding(),
          Step.plain("close", Optional.empty(), "orders"));

  /** The same where all of it is reserved at once: nothing decides, and nothing is left to do. */
  public static final List<Step> AT_ONCE =
      List.of(OPEN, CHARGE, RESERVE, Step.plain("ship", Optional.of("recall"), "shipping"));

  /** All of them. */
  public static final List<Countermeasure> ISOLATION = List.of(Countermeasure.values());

  /**
   * Makes sure that an order can be done, and that faults can aim at each service.
   *
   * @param other what the server is called that runs no service
   * @throws IllegalArgumentException when it cannot, or they cannot, beginning with the place of
   *     the setting
   */
  public void requirePossible(String other) {
    requireEnough();
    Places.requireNames(services, other);
  }

  private void requireEnough() {
    for (Step step : steps) {
      long taken = step.take().map(Amount::count).orElse(0L);
      if (taken > opening) {
        throw new IllegalArgumentException(
            "opening: '"
                + step.name()
                + "' takes "
                + taken
                + ", so no order could ever be done with "
                + opening);
      }
    }
  }

  /**
   * Makes sure that servers which are upgraded one after the other agree on what they do.
   *
   * @throws IllegalArgumentException when they do not, beginning with the name of the setting
   */
  public void requireSame(Business upgraded) {
    requireSame("services", services, upgraded.services);
    requireSame("steps", steps, upgraded.steps);
    requireSame("opening", opening, upgraded.opening);
  }

  private static void requireSame(String setting, Object before, Object after) {
    if (!before.equals(after)) {
      throw new IllegalArgumentException(
          setting + ": orders go on while servers are upgraded, so this has to stay as it is");
    }
  }
}
