package dev.faultline.protocols.choreography;

import dev.faultline.node.Context;
import dev.faultline.protocols.business.BusinessFact;
import dev.faultline.protocols.business.BusinessFact.Gauge;
import dev.faultline.protocols.business.BusinessFact.Recorded;
import dev.faultline.protocols.business.OrderGauges;
import dev.faultline.protocols.business.Plan;
import dev.faultline.protocols.business.RetryBackoff;
import dev.faultline.protocols.business.ServicePlacement;
import dev.faultline.protocols.business.Step;
import dev.faultline.protocols.business.StepExecutor;
import dev.faultline.protocols.business.StepLedger.Entry;
import dev.faultline.protocols.business.StepLedger.State;
import dev.faultline.protocols.choreography.ChoreographyMessage.Answer;
import dev.faultline.protocols.choreography.ChoreographyMessage.Deliver;
import dev.faultline.protocols.choreography.ChoreographyMessage.Delivered;
import dev.faultline.protocols.choreography.ChoreographyMessage.Publish;
import dev.faultline.protocols.choreography.ChoreographyMessage.Published;
import dev.faultline.protocols.choreography.ChoreographyMessage.Submit;
import dev.faultline.protocols.choreography.ParticipantLogRecord.ClientRequest;
import dev.faultline.protocols.client.RequestRetrier;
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
 * A participant: it hosts services, which consume events and execute the next steps of the workflow
 * without being asked.
 */
final class Participant implements Role<ChoreographyMessage> {
  private final Context<ChoreographyMessage> context;
  private final NodeId broker;
  private final ChoreographyConfig config;
  private final Plan plan;
  private final ServicePlacement places;
  private final ChoreographyRules rules;

  /** This server's steps that a redelivered event executes again. */
  private final List<Step> repeatable;

  private final SagaParticipantState service;
  private final ParticipantOutboxLog log;
  private final StepExecutor executor;
  private final OrderGauges gauges;

  /** The message relay, which publishes the outbox to the broker. */
  private final EventSender relay;

  /** Retries compensations that fail. */
  private final RequestRetrier<Compensation> undoing;

  /** Retries steps that met a transient error. */
  private final RetryBackoff<Execution> backoff;

  /** The failed attempts at each compensation; never iterated. */
  private final Map<Compensation, Integer> failures = new HashMap<>();

  /**
   * The frontend that serves clients; present only on the server that runs the workflow's first
   * step.
   */
  private final Optional<OrderFrontend> frontend;

  private boolean ready;

  private record Compensation(Txid id, String step) {}

  private record Execution(Txid id, String step) {}

  Participant(
      Context<ChoreographyMessage> context,
      NodeId broker,
      ChoreographyConfig config,
      Plan plan,
      ServicePlacement places,
      ChoreographyRules rules) {
    this.context = context;
    this.broker = broker;
    this.config = config;
    this.plan = plan;
    this.places = places;
    this.rules = rules;
    this.repeatable = own(config.repeatableSteps());
    this.service =
        new SagaParticipantState(
            plan, config.initialBalance(), /* keepsEnded= */ !repeatable.isEmpty());
    this.log =
        new ParticipantOutboxLog(
            context,
            config.compactEvery().orElse(0),
            service,
            rules,
            this::advance,
            this::announce);
    this.executor =
        new StepExecutor(context, service.books(), rules, config.isolation(), this::enter);
    this.gauges = new OrderGauges(context);
    this.relay = new EventSender(context, config, "outbox", Publish::new);
    this.undoing = new RequestRetrier<>(context, "undo", config.retry(), this::tryToUndo);
    this.backoff = new RetryBackoff<>(context, config.retry(), task -> log.markChanged(task.id()));
    this.frontend =
        isOwn(plan.steps().getFirst())
            ? Optional.of(new OrderFrontend(context, config, plan, service, log))
            : Optional.empty();
  }

  private boolean isOwn(Step step) {
    return places.of(step.at()).equals(context.self());
  }

  /**
   * Recovers the state, then reports the facts and resends the events that a crash may have cut
   * off.
   */
  @Override
  public void start() throws LostWriteException {
    log.recover();
    log.whenDurable(() -> {
      ready = true;
      frontend.ifPresent(OrderFrontend::start);
      service.books().entries().forEach(this::report);
      if (plan.hasUnmatchedEffects()) {
        executor.recover(plan);
        gauges.tellUnmatched(service.books());
      }
      publish(service.outbox());
      service.orderStates().forEach(state -> log.markChanged(state.id()));
      reportGauge();
    });
  }

  /**
   * Ignores messages until the first sync completes, because recovered state may not be durable
   * yet.
   */
  @Override
  public void receive(NodeId from, ChoreographyMessage message) {
    if (ready) {
      switch (message) {
        case Submit submit -> frontend.ifPresent(it -> it.submit(from, submit));
        case Deliver(List<Event> events) -> consume(events);
        case Published(List<Event> events) -> {
          relay.acknowledged(broker, events);
          log.published(events);
        }
        case Publish publish -> {} // for the broker
        case Delivered delivered -> {} // for the broker
        case Answer answer -> {} // for clients
      }
    }
  }

  private void consume(List<Event> events) {
    for (Event event : events) {
      boolean seen = service.knows(event);
      if (rules.actsOn(seen)) {
        log.append(new ParticipantLogRecord.Heard(event));
        log.markChanged(event.id());
      }
      if (seen) {
        repeatSteps(event);
      }
    }
    log.whenDurable(() -> context.send(broker, new Delivered(events)));
  }

  /**
   * Executes again the steps that cannot recognize a redelivered event. The first execution is left
   * to {@link #advance}, because a step may still wait for other events.
   */
  private void repeatSteps(Event event) {
    Txid id = event.id();
    for (Step step : repeatable) {
      if (triggers(event, step) && hasBegun(id, step)) {
        executor.carryOutWithoutKey(id, service.state(id).order().orElseThrow(), step);
      }
    }
  }

  private boolean triggers(Event event, Step step) {
    List<String> before = plan.before(step.name());
    return before.isEmpty()
        ? event instanceof Event.Placed
        : event instanceof Event.Done done && before.contains(done.step());
  }

  private boolean hasBegun(Txid id, Step step) {
    return executor.isWorking(id, step) || service.books().entry(id, step.name()).isPresent();
  }

  // Executing the workflow.

  private void advance(OrderState state) {
    Optional<Order> order = state.order();
    if (state.isOver()) {
      // A step whose status is still being queried may have ended the order by refusing it.
      for (Step step : own(plan.steps())) {
        stop(new Compensation(state.id(), step.name()));
        backoff.forget(new Execution(state.id(), step.name()));
      }
      executor.settle(state.id());
    } else if (order.isPresent()) {
      advance(state, order.get());
    }
    frontend.ifPresent(it -> it.advance(state));
    reportGauge();
  }

  private void advance(OrderState state, Order order) {
    if (state.refusedBy().isPresent()) {
      own(plan.undoable(state.toCompensate()))
          .forEach(step -> undo(state, new Compensation(state.id(), step.name())));
    } else if (state.isAbandoned()) {
      own(plan.pivot().stream().toList()).forEach(step -> executor.refuse(state.id(), order, step));
    } else {
      own(plan.ready(state.done())).forEach(step -> execute(state.id(), order, step));
    }
  }

  private void execute(Txid id, Order order, Step step) {
    Execution task = new Execution(id, step.name());
    if (backoff.isWaiting(task)) {
      return;
    }
    if (executor.failsTransiently(id, order, step)) {
      backoff.failed(task);
    } else {
      executor.carryOut(id, order, step);
    }
  }

  private List<Step> own(Collection<Step> steps) {
    return steps.stream().filter(this::isOwn).toList();
  }

  private void undo(OrderState state, Compensation task) {
    if (!undoing.isAsking(task) && !state.stuck().contains(task.step())) {
      undoing.ask(task);
    }
  }

  /** After the last failed attempt, the order is set aside until an operator resumes it. */
  private void tryToUndo(Compensation task) {
    OrderState state = service.state(task.id());
    Step step = plan.step(task.step());
    executor.undo(task.id(), state.order().orElseThrow(), step, state.isResumed());
    if (executor.isWorking(task.id(), step)) {
      return; // The next attempt queries its status again.
    }
    boolean stuck =
        service
            .books()
            .entry(task.id(), task.step())
            .filter(line -> line.state() == State.STUCK)
            .isPresent();
    if (!stuck) {
      stop(task);
    } else if (failures.merge(task, 1, Integer::sum) >= config.attempts()) {
      stop(task);
      log.emit(new Event.Stuck(task.id(), task.step()));
    }
  }

  private void stop(Compensation task) {
    undoing.stop(task);
    failures.remove(task);
  }

  // Publishing.

  private void enter(Entry line) {
    log.append(new ParticipantLogRecord.LedgerUpdated(line));
    switch (line.state()) {
      case DONE -> log.emit(new Event.Done(line.id(), line.step()));
      case REFUSED -> log.emit(new Event.Refused(line.id(), line.step()));
      case UNDONE -> log.emit(new Event.Undone(line.id(), line.step()));
      case STUCK, SETTLED -> {} // these states publish no event
      case LATE, DUPLICATE, RECONCILED, UNRECONCILED -> gauges.tellUnmatched(service.books());
    }
  }

  /** Reports the facts before it publishes the events, so that checks see the cause first. */
  private void announce(List<ParticipantLogRecord> changes) {
    List<Event> events = new ArrayList<>();
    for (ParticipantLogRecord change : changes) {
      switch (change) {
        case ParticipantLogRecord.Heard(Event event) -> frontend.ifPresent(it -> it.report(event));
        case ParticipantLogRecord.LedgerUpdated(Entry line) -> report(line);
        case ParticipantLogRecord.Accepted(Txid id, ClientRequest clientRequest) ->
            context.report(new Recorded(id));
        case ParticipantLogRecord.Answered(ClientRequest clientRequest) ->
            frontend.ifPresent(it -> it.send(clientRequest));
        case ParticipantLogRecord.Enqueued(Event event) -> events.add(event);
        case ParticipantLogRecord.Published published -> {} // nothing to announce
        case ParticipantLogRecord.Totals totals -> {} // only in snapshots
      }
    }
    publish(events);
  }

  private void publish(Collection<Event> events) {
    frontend.ifPresent(it -> events.forEach(it::report));
    relay.deliver(broker, events);
  }

  private void report(Entry line) {
    BusinessFact.of(line).ifPresent(context::report);
  }

  private void reportGauge() {
    gauges.tell(Gauge.HELD, service.books().held());
  }

  private record View(long held, long waiting, long outbox) {}

  @Override
  public Record view() {
    return new View(service.books().held(), executor.waiting(), relay.unacknowledged());
  }
}
