package dev.faultline.protocols.business;

import dev.faultline.protocols.orders.OrdersOperation.Order;
import dev.faultline.random.Distribution;
import dev.faultline.values.About;
import dev.faultline.values.Share;
import dev.faultline.values.Spelled;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** What a service does for each order, and how it is undone. {@link Plan} checks them together. */
@About("A step of each order.")
public record Step(
    @Spelled("do") @About("What is done; the name of the step.") String name,
    @About(
            "What undoes it, when a later step fails; needed before the pivot by whatever takes"
                + " something.")
        Optional<String> undo,
    @About("The service that does it, one of services.") String at,
    @About("The steps that it waits for; the one before it when left out, none when empty.")
        Optional<List<String>> after,
    @About("What it takes: 1 item, 30 money. The order is refused where there is too little.")
        Optional<Amount> take,
    @About(
            "Whose that is: each customer has some, or there is some of each item; item when left"
                + " out.")
        Optional<Owner> of,
    @About("How many orders it refuses for reasons of its own.") Optional<Share> refuses,
    @About("How many of those that have to be undone it cannot undo, until somebody resumes them.")
        Optional<Share> sticks,
    @About(
            "Does it decide? Nothing is undone once it is done, and what comes behind it is"
                + " repeated until it succeeds. The last step decides when it has no undo.")
        Optional<Boolean> pivot,
    @About(
            "How long it may take before the order is given up; patience when left out. It does not"
                + " bind the pivot, nor what comes behind it.")
        Optional<Duration> within,
    @About(
            "How long the service works on it, on any number of orders at once: a duration or a distribution. Undoing takes no such time.")
        Optional<Distribution> duration) {
  public Step {
    after = after.map(List::copyOf);
  }

  /** One that is done as soon as it is asked for. */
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

  /** One that always succeeds and takes nothing. */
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

  /** The same, which takes this. */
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

  /** The same where everything is reserved first: it waits for no other, and can be undone. */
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

  /** The same as the pivot. */
  Step deciding() {
    return new Step(
        name, undo, at, after, take, of, refuses, sticks, Optional.of(true), within, duration);
  }

  /**
   * Where what it takes for an order is kept, {@code "payment/money of customer k1"}; empty when it
   * takes nothing.
   */
  public Optional<String> shelf(Order order) {
    return take.map(amount -> at + "/" + amount.what() + " of " + of.orElse(Owner.ITEM).in(order));
  }

  boolean isMarkedAsPivot() {
    return pivot.orElse(false);
  }
}
