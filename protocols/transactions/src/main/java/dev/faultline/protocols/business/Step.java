package dev.faultline.protocols.business;

import dev.faultline.protocols.orders.OrdersOperation.Order;
import dev.faultline.random.Distribution;
import dev.faultline.values.About;
import dev.faultline.values.Share;
import dev.faultline.values.Spelled;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** A step of a workflow, with its compensation. {@link Plan} validates the steps together. */
@About("A step of each order.")
public record Step(
    @Spelled("do") @About("The name of the step.") String name,
    @About(
            "The name of its compensation, which runs when a later step fails; required for a"
                + " step before the pivot that takes a resource.")
        Optional<String> undo,
    @About("The service that executes it, one of services.") String at,
    @About("The steps that must finish first; the previous step if omitted, none if empty.")
        Optional<List<String>> after,
    @About(
            "The amount and resource that it consumes, such as 1 item or 30 money. The order is refused if the balance is too low.")
        Optional<Amount> take,
    @About("Whether the resource's balance is kept per customer or per item; item if omitted.")
        Optional<Owner> of,
    @About("The share of orders that it refuses regardless of the balance.")
        Optional<Share> refuses,
    @About("The share of its compensations that fail until the order is resumed.")
        Optional<Share> sticks,
    @About(
            "Whether it is the pivot: once it is executed nothing is compensated, and later"
                + " steps are retried until they succeed. The last step is the pivot if it has no"
                + " undo.")
        Optional<Boolean> pivot,
    @About(
            "Its timeout, after which the order is abandoned; the configuration's timeout if omitted. It applies neither to the pivot nor to later steps.")
        Optional<Duration> within,
    @About(
            "How long the service takes to execute it, for any number of orders in parallel: a"
                + " duration or a distribution. A compensation takes no such time.")
        Optional<Distribution> duration) {
  public Step {
    after = after.map(List::copyOf);
  }

  public Step(
      String name,
      Optional<String> undo,
      String at,
      Optional<List<String>> after,
      Optional<Amount> take,
      Optional<Owner> of,
      Optional<Share> refuses,
      Optional<Share> sticks,
      Optional<Boolean> pivot,
      Optional<Duration> within) {
    this(name, undo, at, after, take, of, refuses, sticks, pivot, within, Optional.empty());
  }

  /** Creates a step that always succeeds and takes no resource. */
  static Step plain(String name, Optional<String> undo, String at) {
    return new Step(
        name,
        undo,
        at,
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty());
  }

  Step taking(Amount amount, Owner owner) {
    return new Step(
        name,
        undo,
        at,
        after,
        Optional.of(amount),
        Optional.of(owner),
        refuses,
        sticks,
        pivot,
        within,
        duration);
  }

  /** Returns a copy for try-confirm-cancel: it has no predecessors and can be cancelled. */
  Step atOnce() {
    return new Step(
        name,
        undo.or(() -> Optional.of("cancel")),
        at,
        Optional.of(List.of()),
        take,
        of,
        refuses,
        Optional.empty(),
        Optional.empty(),
        within,
        duration);
  }

  Step asPivot() {
    return new Step(
        name, undo, at, after, take, of, refuses, sticks, Optional.of(true), within, duration);
  }

  /**
   * Returns the key of the balance that this step changes for an order, such as {@code
   * "payment/money of customer k1"}; empty if it takes nothing.
   */
  public Optional<String> shelf(Order order) {
    return take.map(amount -> at + "/" + amount.what() + " of " + of.orElse(Owner.ITEM).in(order));
  }

  boolean isMarkedAsPivot() {
    return pivot.orElse(false);
  }
}
