package dev.faultline.protocols.choreography;

import dev.faultline.protocols.business.Plan;
import dev.faultline.protocols.business.Step;
import dev.faultline.protocols.choreography.Event.Done;
import dev.faultline.protocols.choreography.Event.Ended;
import dev.faultline.protocols.choreography.Event.Late;
import dev.faultline.protocols.choreography.Event.OfService;
import dev.faultline.protocols.choreography.Event.Placed;
import dev.faultline.protocols.choreography.Event.Refused;
import dev.faultline.protocols.choreography.Event.Resumed;
import dev.faultline.protocols.choreography.Event.Stuck;
import dev.faultline.protocols.choreography.Event.Undone;
import dev.faultline.protocols.orders.OrdersOperation.Order;
import dev.faultline.protocols.transactions.commitment.Txid;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The state of a customer order at one server. It is the set of the order's known events, so
 * duplicates and the sequence of arrival do not matter.
 */
final class OrderState {
  private final Txid id;
  private final Plan plan;

  /** The known events of the order. A list is faster than a set for so few elements. */
  private final List<Event> events = new ArrayList<>();

  private boolean over;

  OrderState(Txid id, Plan plan) {
    this.id = id;
    this.plan = plan;
  }

  void add(Event event) {
    if (!knows(event)) {
      events.add(event);
    }
    over |= event instanceof Ended;
  }

  boolean knows(Event event) {
    return events.contains(event);
  }

  private <E extends Event> Optional<E> first(Class<E> type) {
    for (Event event : events) {
      if (type.isInstance(event)) {
        return Optional.of(type.cast(event));
      }
    }
    return Optional.empty();
  }

  private List<String> steps(Class<? extends OfService> type) {
    List<String> steps = new ArrayList<>();
    for (Event event : events) {
      if (type.isInstance(event)) {
        steps.add(type.cast(event).step());
      }
    }
    return steps;
  }

  List<Event> events() {
    return events;
  }

  Txid id() {
    return id;
  }

  /** Returns the order; empty until its {@code Placed} event arrives. */
  Optional<Order> order() {
    return first(Placed.class).map(Placed::order);
  }

  /** Returns the executed steps, including those that have been compensated since. */
  List<String> done() {
    return steps(Done.class);
  }

  /** Returns the steps whose compensation fails until the order is resumed. */
  List<String> stuck() {
    return isResumed() ? List.of() : steps(Stuck.class);
  }

  /** Returns whether the order was resumed, which means that its compensations no longer fail. */
  boolean isResumed() {
    return first(Resumed.class).isPresent();
  }

  Optional<String> late() {
    return first(Late.class).map(Late::step);
  }

  /** Returns whether the order can still either complete or fail. */
  boolean isUndecided() {
    return refusedBy().isEmpty() && !plan.isDecided(done());
  }

  /** Returns whether the pivot must be refused, because a step timed out. */
  boolean isAbandoned() {
    return isUndecided() && late().isPresent();
  }

  /** Returns the step that failed the order, if any. Without a pivot, a timeout is enough. */
  Optional<String> refusedBy() {
    Optional<String> refused = first(Refused.class).map(Refused::step);
    return refused.isPresent() || plan.pivot().isEmpty() ? late().or(() -> refused) : refused;
  }

  /**
   * Returns the steps of a failed order that still need a compensation, which also blocks a late
   * execution. Steps after a refused one never started, and need none.
   */
  List<String> toCompensate() {
    List<String> undone = steps(Undone.class);
    List<String> refused = steps(Refused.class);
    return plan.steps().stream()
        .filter(step -> step.undo().isPresent())
        .map(Step::name)
        .filter(step -> !undone.contains(step) && !refused.contains(step))
        .filter(step -> refused.stream().noneMatch(other -> plan.after(other).contains(step)))
        .toList();
  }

  boolean isOver() {
    return over;
  }
}
