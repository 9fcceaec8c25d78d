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
 * How far an order is, as far as a server has heard. It is the set of the events about it: neither
 * their order counts, nor how often they came.
 */
final class Course {
  private final Txid id;
  private final Plan plan;

  /** Few, so a list is quicker than a set. */
  private final List<Event> events = new ArrayList<>();

  private boolean over;

  Course(Txid id, Plan plan) {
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

  /** What the customer wants; empty as long as only others have heard of it. */
  Optional<Order> order() {
    return first(Placed.class).map(Placed::order);
  }

  /** The steps that are done, whether they have been undone since or not. */
  List<String> done() {
    return steps(Done.class);
  }

  /** The steps that nobody can undo until the order is resumed. */
  List<String> stuck() {
    return isMended() ? List.of() : steps(Stuck.class);
  }

  /** Was it resumed? Then whatever was in the way of undoing is mended. */
  boolean isMended() {
    return first(Resumed.class).isPresent();
  }

  /** The step that takes too long. */
  Optional<String> late() {
    return first(Late.class).map(Late::step);
  }

  /** Can it still end one way or the other? */
  boolean isUndecided() {
    return refusedBy().isEmpty() && !plan.isDecided(done());
  }

  /** Is whoever does the pivot to refuse it, since some step takes too long? */
  boolean isGivenUp() {
    return isUndecided() && late().isPresent();
  }

  /**
   * What made it turn back; empty while it goes forward. Without a pivot, a late step is enough.
   */
  Optional<String> refusedBy() {
    Optional<String> refused = first(Refused.class).map(Refused::step);
    return refused.isPresent() || plan.pivot().isEmpty() ? late().or(() -> refused) : refused;
  }

  /**
   * The steps that have to be undone or put off for good, once it has turned back. What comes
   * behind a step that was refused has never begun.
   */
  List<String> left() {
    List<String> undone = steps(Undone.class);
    List<String> refused = steps(Refused.class);
    return plan.steps().stream()
        .filter(step -> step.undo().isPresent())
        .map(Step::name)
        .filter(step -> !undone.contains(step) && !refused.contains(step))
        .filter(step -> refused.stream().noneMatch(other -> plan.after(other).contains(step)))
        .toList();
  }

  /** Will nothing happen to it any more? */
  boolean isOver() {
    return over;
  }
}
