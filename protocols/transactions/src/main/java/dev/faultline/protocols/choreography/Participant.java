package dev.faultline.protocols.choreography;

import dev.faultline.node.Context;
import dev.faultline.protocols.business.Books.Entry;
import dev.faultline.protocols.business.Books.State;
import dev.faultline.protocols.business.BusinessFact;
import dev.faultline.protocols.business.BusinessFact.Gauge;
import dev.faultline.protocols.business.BusinessFact.Recorded;
import dev.faultline.protocols.business.Desk;
import dev.faultline.protocols.business.OrderGauges;
import dev.faultline.protocols.business.Places;
import dev.faultline.protocols.business.Plan;
import dev.faultline.protocols.business.Step;
import dev.faultline.protocols.choreography.Change.Wish;
import dev.faultline.protocols.choreography.ChoreographyMessage.Answer;
import dev.faultline.protocols.choreography.ChoreographyMessage.Deliver;
import dev.faultline.protocols.choreography.ChoreographyMessage.Delivered;
import dev.faultline.protocols.choreography.ChoreographyMessage.Publish;
import dev.faultline.protocols.choreography.ChoreographyMessage.Published;
import dev.faultline.protocols.choreography.ChoreographyMessage.Submit;
import dev.faultline.protocols.client.Retries;
import dev.faultline.protocols.durable.LostWriteException;
import dev.faultline.protocols.durable.Role;
import dev.faultline.protocols.orders.OrdersOperation.Order;
import dev.faultline.protocols.transactions.commitment.Txid;
import dev.faultline.values.NodeId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Runs some of the services. Nobody asks it for a step: it hears what happened to an order, and
 * does what the plan has next.
 */
final class Participant implements Role<ChoreographyMessage> {
  private final Context<ChoreographyMessage> context;
  private final NodeId broker;
  private final ChoreographyConfig config;
  private final Plan plan;
  private final Places places;
  private final ChoreographyRules rules;
  private final Memory memory;
  private final ServiceLog log;
  private final Desk desk;
  private final OrderGauges gauges;

  /** Brings the broker what is in the outbox. */
  private final Courier relay;

  /** Undoes steps, again and again where something is in the way. */
  private final Retries<ToUndo> undoing;

  /** How often a step could not be undone; looked up only. */
  private final Map<ToUndo, Integer> failures = new HashMap<>();

  /** The server of the first step also sees to clients. */
  private final Optional<Home> home;

  private boolean ready;

  private record ToUndo(Txid id, String step) {}

  Participant(
      Context<ChoreographyMessage> context,
      NodeId broker,
      ChoreographyConfig config,
      Plan plan,
      Places places,
      ChoreographyRules rules) {
    this.context = context;
    this.broker = broker;
    this.config = config;
    this.plan = plan;
    this.places = places;
    this.rules = rules;
    this.memory = new Memory(plan, config.opening());
    this.log =
        new ServiceLog(
            context, config.compactEvery().orElse(0), memory, rules, this::goOn, this::makeKnown);
    this.desk = new Desk(context, memory.books(), rules, config.isolation(), this::enter);
    this.gauges = new OrderGauges(context);
    this.relay = new Courier(context, config, "outbox", Publish::new);
    this.undoing = new Retries<>(context, "undo", config.retry(), this::tryToUndo);
    this.home =
        isOwn(plan.steps().getFirst())
            ? Optional.of(new Home(context, config, plan, memory, log))
            : Optional.empty();
  }

  private boolean isOwn(Step step) {
    return places.of(step.at()).equals(context.self());
  }

  /** What may not have been told before the crash is told again. */
  @Override
  public void start() throws LostWriteException {
    log.recover();
    log.onceSafe(() -> {
      ready = true;
      home.ifPresent(Home::start);
      memory.books().entries().forEach(this::report);
      publish(memory.outbox());
      memory.courses().forEach(course -> log.touch(course.id()));
      tellLevel();
    });
  }

  /** Until its first sync is over it says nothing: what one crash spared, the next may lose. */
  @Override
  public void receive(NodeId from, ChoreographyMessage message) {
    if (ready) {
      switch (message) {
        case Submit submit -> home.ifPresent(it -> it.submit(from, submit));
        case Deliver(List<Event> events) -> hear(events);
        case Published(List<Event> events) -> {
          relay.arrived(broker, events);
          log.published(events);
        }
        case Publish publish -> {} // for the broker
        case Delivered delivered -> {} // for the broker
        case Answer answer -> {} // for clients
      }
    }
  }

  private void hear(List<Event> events) {
    for (Event event : events) {
      if (rules.actsOn(memory.knows(event))) {
        log.note(new Change.Heard(event));
        log.touch(event.id());
      }
    }
    log.onceSafe(() -> context.send(broker, new Delivered(events)));
  }

  // What the plan has next.

  private void goOn(Course course) {
    Optional<Order> order = course.order();
    if (course.isOver()) {
      desk.settle(course.id());
    } else if (order.isPresent()) {
      goOn(course, order.get());
    }
    home.ifPresent(it -> it.goOn(course));
    tellLevel();
  }

  private void goOn(Course course, Order order) {
    if (course.refusedBy().isPresent()) {
      own(plan.undoable(course.left()))
          .forEach(step -> undo(course, new ToUndo(course.id(), step.name())));
    } else if (course.isGivenUp()) {
      own(plan.pivot().stream().toList()).forEach(step -> desk.refuse(course.id(), order, step));
    } else {
      own(plan.ready(course.done())).forEach(step -> desk.carryOut(course.id(), order, step));
    }
  }

  private List<Step> own(Collection<Step> steps) {
    return steps.stream().filter(this::isOwn).toList();
  }

  private void undo(Course course, ToUndo task) {
    if (!undoing.isAsking(task) && !course.stuck().contains(task.step())) {
      undoing.ask(task);
    }
  }

  /** After some attempts, somebody has to mend what is in the way. */
  private void tryToUndo(ToUndo task) {
    Course course = memory.course(task.id());
    Step step = plan.step(task.step());
    desk.undo(task.id(), course.order().orElseThrow(), step, course.isMended());
    boolean stuck =
        memory
            .books()
            .entry(task.id(), task.step())
            .filter(line -> line.state() == State.STUCK)
            .isPresent();
    if (!stuck) {
      stop(task);
    } else if (failures.merge(task, 1, Integer::sum) >= config.attempts()) {
      stop(task);
      log.tell(new Event.Stuck(task.id(), task.step()));
    }
  }

  private void stop(ToUndo task) {
    undoing.stop(task);
    failures.remove(task);
  }

  // What it tells.

  private void enter(Entry line) {
    log.note(new Change.Entered(line));
    switch (line.state()) {
      case DONE -> log.tell(new Event.Done(line.id(), line.step()));
      case REFUSED -> log.tell(new Event.Refused(line.id(), line.step()));
      case UNDONE -> log.tell(new Event.Undone(line.id(), line.step()));
      case STUCK, SETTLED -> {} // nobody else can do anything about it
    }
  }

  /** Facts come first: what others hear has happened. */
  private void makeKnown(List<Change> changes) {
    List<Event> events = new ArrayList<>();
    for (Change change : changes) {
      switch (change) {
        case Change.Heard(Event event) -> home.ifPresent(it -> it.report(event));
        case Change.Entered(Entry line) -> report(line);
        case Change.Accepted(Txid id, Wish wish) -> context.report(new Recorded(id));
        case Change.Answered(Wish wish) -> home.ifPresent(it -> it.send(wish));
        case Change.Told(Event event) -> events.add(event);
        case Change.Published published -> {} // nobody waits for it
        case Change.Totals totals -> {} // only in snapshots
      }
    }
    publish(events);
  }

  private void publish(Collection<Event> events) {
    home.ifPresent(it -> events.forEach(it::report));
    relay.bring(broker, events);
  }

  private void report(Entry line) {
    BusinessFact.of(line).ifPresent(context::report);
  }

  private void tellLevel() {
    gauges.tell(Gauge.HELD, memory.books().held());
  }

  /**
   * How much may be given back, how many orders wait for somebody else's, and how many events the
   * broker may not have.
   */
  private record View(long held, long waiting, long outbox) {}

  @Override
  public Record view() {
    return new View(memory.books().held(), desk.waiting(), relay.missing());
  }
}
