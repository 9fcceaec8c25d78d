package dev.faultline.protocols.choreography;

import dev.faultline.node.Context;
import dev.faultline.protocols.business.BusinessFact;
import dev.faultline.protocols.business.BusinessFact.Recorded;
import dev.faultline.protocols.business.BusinessFact.SetAside;
import dev.faultline.protocols.business.Plan;
import dev.faultline.protocols.business.SagaGaugeTracker;
import dev.faultline.protocols.business.Step;
import dev.faultline.protocols.business.StepTimedOut;
import dev.faultline.protocols.choreography.ChoreographyMessage.Answer;
import dev.faultline.protocols.choreography.ChoreographyMessage.Submit;
import dev.faultline.protocols.choreography.Event.Ended;
import dev.faultline.protocols.choreography.Event.Late;
import dev.faultline.protocols.choreography.Event.Placed;
import dev.faultline.protocols.choreography.Event.Resumed;
import dev.faultline.protocols.choreography.Event.Stuck;
import dev.faultline.protocols.choreography.ParticipantLogRecord.ClientRequest;
import dev.faultline.protocols.client.TimerQueue;
import dev.faultline.protocols.kit.RequestId;
import dev.faultline.protocols.orders.OrdersOperation.Order;
import dev.faultline.protocols.orders.OrdersOperation.Resume;
import dev.faultline.protocols.orders.OrdersResult;
import dev.faultline.protocols.replicated.Session;
import dev.faultline.protocols.transactions.commitment.RequestFact.Attempted;
import dev.faultline.protocols.transactions.commitment.Txid;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.Optional;

/**
 * Accepts orders and responds to clients. It follows an order through events like any participant,
 * and publishes its placement, timeouts, resumption and end.
 */
final class OrderFrontend {
  private final Context<ChoreographyMessage> context;
  private final ChoreographyConfig config;
  private final Plan plan;
  private final SagaParticipantState service;
  private final ParticipantOutboxLog log;
  private final SagaGaugeTracker progress;
  private final TimerQueue<Late> timeouts;

  OrderFrontend(
      Context<ChoreographyMessage> context,
      ChoreographyConfig config,
      Plan plan,
      SagaParticipantState service,
      ParticipantOutboxLog log) {
    this.context = context;
    this.config = config;
    this.plan = plan;
    this.service = service;
    this.log = log;
    this.progress = new SagaGaugeTracker(context, plan);
    this.timeouts = new TimerQueue<>(context, "time limit", this::onTimeout);
  }

  void start() {
    progress.begin();
    service.acceptedOrders().forEach(id -> context.report(new Recorded(id)));
    for (OrderState state : service.orderStates()) {
      state.stuck().forEach(step -> context.report(new SetAside(state.id(), step)));
    }
  }

  // Clients.

  void submit(NodeId client, Submit submit) {
    RequestId request = new RequestId(new Session(client, submit.life()), submit.number());
    if (service.replies().begin(request)) {
      switch (submit.operation()) {
        case Order order -> place(request, order);
        case Resume(String customer) -> resume(request, customer);
      }
    } else {
      service
          .replies()
          .reply(request)
          .filter(clientRequest -> clientRequest.result().isPresent())
          .ifPresent(clientRequest -> log.whenDurable(() -> send(clientRequest)));
    }
  }

  private void place(RequestId request, Order order) {
    Txid id = service.next();
    context.report(new Attempted(request.session(), request.number(), id));
    log.append(new ParticipantLogRecord.Accepted(id, new ClientRequest(request, Optional.empty())));
    log.emit(new Placed(id, order));
  }

  private void resume(RequestId request, String customer) {
    List<OrderState> aside =
        service.orderStates().stream()
            .filter(state -> !state.stuck().isEmpty())
            .filter(state -> state.order().filter(it -> it.customer().equals(customer)).isPresent())
            .toList();
    aside.forEach(state -> log.emit(new Resumed(state.id())));
    answer(request, new OrdersResult.Resumed(aside.size()));
  }

  private void answer(RequestId request, OrdersResult result) {
    log.append(new ParticipantLogRecord.Answered(new ClientRequest(request, Optional.of(result))));
  }

  /** Responds to the client of an order, if that client is still waiting. */
  private void answer(Txid id, OrdersResult result) {
    service.clientRequest(id).ifPresent(waiting -> answer(waiting.id(), result));
  }

  /** Sends the result of a request, if it has one. */
  void send(ClientRequest clientRequest) {
    RequestId request = clientRequest.id();
    Session session = request.session();
    clientRequest
        .result()
        .map(result -> new Answer(session.life(), request.number(), result))
        .ifPresent(answer -> context.send(session.client(), answer));
  }

  // Orders.

  /** Reacts to a change in the state of an order. */
  void advance(OrderState state) {
    Txid id = state.id();
    List<String> toCompensate = state.toCompensate();
    Optional<String> refusedBy = state.refusedBy();
    if (state.isOver()) {
      progress.over(id);
    } else if (refusedBy.isPresent()) {
      progress.backward(id, state.done().stream().filter(toCompensate::contains).toList());
      state.stuck().stream()
          .findFirst()
          .ifPresent(step -> answer(id, new OrdersResult.SetAside(step)));
      if (toCompensate.isEmpty()) {
        end(id, false, failure(state, refusedBy.get()));
      }
    } else {
      progress.forward(id, state.done());
      if (state.done().size() == plan.steps().size()) {
        end(id, true, new OrdersResult.Completed());
      }
    }
    updateTimeouts(state);
  }

  /**
   * Returns the result of a failed order. A timeout takes precedence over a refusal, because steps
   * time out only while no refusal is known.
   */
  private OrdersResult failure(OrderState state, String step) {
    return state.late().isPresent()
        ? new OrdersResult.TimedOut(step)
        : new OrdersResult.Refused(step);
  }

  private void end(Txid id, boolean completed, OrdersResult result) {
    answer(id, result);
    log.emit(new Ended(id, completed));
  }

  private void onTimeout(Late late) {
    context.report(new StepTimedOut(late.id(), late.step()));
    log.emit(late);
  }

  /** Keeps a timeout running for each awaited step while the order can still be abandoned. */
  private void updateTimeouts(OrderState state) {
    boolean hasTime = state.isUndecided() && !state.isAbandoned();
    List<Step> awaited = hasTime ? plan.ready(state.done()) : List.of();
    for (Step step : plan.steps()) {
      Late late = new Late(state.id(), step.name());
      if (!awaited.contains(step)) {
        timeouts.cancel(late);
      } else if (!timeouts.isSet(late)) {
        timeouts.set(late, plan.limit(step, config.timeout()));
      }
    }
  }

  /** Reports the fact for an event that concerns the whole order. */
  void report(Event event) {
    switch (event) {
      case Stuck(Txid id, String step) -> context.report(new SetAside(id, step));
      case Resumed(Txid id) -> context.report(new BusinessFact.Resumed(id));
      case Ended(Txid id, boolean completed) ->
          context.report(new BusinessFact.Ended(id, completed));
      case Event other -> {} // of a service, which reports it
    }
  }
}
