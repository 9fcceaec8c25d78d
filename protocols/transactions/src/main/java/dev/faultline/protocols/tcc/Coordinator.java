package dev.faultline.protocols.tcc;

import dev.faultline.node.Context;
import dev.faultline.protocols.business.BusinessFact.Asked;
import dev.faultline.protocols.business.BusinessFact.AskedToUndo;
import dev.faultline.protocols.business.BusinessFact.Ended;
import dev.faultline.protocols.business.BusinessFact.Gauge;
import dev.faultline.protocols.business.BusinessFact.Recorded;
import dev.faultline.protocols.business.OrderGauges;
import dev.faultline.protocols.business.Plan;
import dev.faultline.protocols.business.ServicePlacement;
import dev.faultline.protocols.business.Step;
import dev.faultline.protocols.business.StepTimedOut;
import dev.faultline.protocols.client.RequestRetrier;
import dev.faultline.protocols.client.TimerQueue;
import dev.faultline.protocols.durable.LostWriteException;
import dev.faultline.protocols.durable.Role;
import dev.faultline.protocols.kit.RequestId;
import dev.faultline.protocols.orders.OrdersOperation;
import dev.faultline.protocols.orders.OrdersOperation.Order;
import dev.faultline.protocols.orders.OrdersOperation.Resume;
import dev.faultline.protocols.orders.OrdersResult;
import dev.faultline.protocols.replicated.Session;
import dev.faultline.protocols.tcc.TccMessage.Answer;
import dev.faultline.protocols.tcc.TccMessage.Cancel;
import dev.faultline.protocols.tcc.TccMessage.Cancelled;
import dev.faultline.protocols.tcc.TccMessage.Confirm;
import dev.faultline.protocols.tcc.TccMessage.Confirmed;
import dev.faultline.protocols.tcc.TccMessage.Inquiry;
import dev.faultline.protocols.tcc.TccMessage.Refused;
import dev.faultline.protocols.tcc.TccMessage.Request;
import dev.faultline.protocols.tcc.TccMessage.Reserved;
import dev.faultline.protocols.tcc.TccMessage.Submit;
import dev.faultline.protocols.tcc.TccMessage.Try;
import dev.faultline.protocols.tcc.TccMessage.Unknown;
import dev.faultline.protocols.transactions.commitment.RequestFact.Attempted;
import dev.faultline.protocols.transactions.commitment.Txid;
import dev.faultline.values.NodeId;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The try-confirm-cancel coordinator: it asks all services to reserve, decides the outcome, and
 * then tells them all to confirm or all to cancel.
 */
final class Coordinator implements Role<TccMessage> {
  private final Context<TccMessage> context;
  private final TccConfig config;
  private final Plan plan;
  private final ServicePlacement places;
  private final TccCoordinatorLog log;
  private final OrderGauges gauges;
  private final RequestRetrier<Call> calls;
  private final TimerQueue<Call> timeouts;

  /**
   * Orders in the try or cancel phase. They are not logged, so a crash cancels them (presumed
   * abort).
   */
  private final SortedMap<Txid, Attempt> open = new TreeMap<>();

  private long count;
  private boolean ready;

  private enum Phase {
    TRY,
    CONFIRM,
    CANCEL
  }

  /** A request to a service, which is retried until the service responds. */
  private record Call(Phase phase, Txid id, String step) {}

  /**
   * An order that is undecided or being cancelled.
   *
   * @param result the response to the client: completed, unless a step has failed
   */
  private record Attempt(RequestId request, Order order, OrdersResult result) {}

  Coordinator(Context<TccMessage> context, TccConfig config, Plan plan, ServicePlacement places) {
    this.context = context;
    this.config = config;
    this.plan = plan;
    this.places = places;
    this.log = new TccCoordinatorLog(context.disk(), config.compactEvery().orElse(0));
    this.gauges = new OrderGauges(context);
    this.calls = new RequestRetrier<>(context, "retry", config.retry(), this::sendCall);
    this.timeouts = new TimerQueue<>(context, "time limit", this::onTimeout);
  }

  /**
   * Recovers the log, and resends the confirm requests for the recovered decisions, since no other
   * server knows those decisions.
   */
  @Override
  public void start() throws LostWriteException {
    log.recover();
    log.wal()
        .sync(() -> {
          ready = true;
          gauges.begin(Gauge.IN_FLIGHT, Gauge.COMPLETING, Gauge.COMPENSATING, Gauge.HALF_DONE);
          log.confirmed().forEach(this::confirm);
        });
  }

  /**
   * Ignores messages until the first sync completes, because recovered state may not be durable
   * yet.
   */
  @Override
  public void receive(NodeId from, TccMessage message) {
    if (ready) {
      switch (message) {
        case Submit(long incarnation, long number, OrdersOperation operation) ->
            submit(new RequestId(new Session(from, incarnation), number), operation);
        case Reserved(Txid id, String step) -> {
          reserved(id, step);
          replyIfUnknown(from, id); // an earlier incarnation may have sent the try
        }
        case Refused(Txid id, String step) -> notReserved(id, step, new OrdersResult.Refused(step));
        case Confirmed(Txid id, String step) -> confirmed(id, step);
        // In answer to a try, it means that the reservation has expired.
        case Cancelled(Txid id, String step) -> notReserved(id, step, timedOut(step));
        case Inquiry(Txid id) -> replyIfUnknown(from, id);
        case Request request -> {} // for services
        case Answer answer -> {} // for clients
      }
    }
  }

  private void submit(RequestId request, OrdersOperation operation) {
    switch (operation) {
      case Order order when log.replies().begin(request) -> begin(request, order);
      case Order duplicate ->
          log.replies().reply(request).ifPresent(result -> answer(request, result));
      // A reservation can always be cancelled, so no order is ever set aside.
      case Resume resume -> answer(request, new OrdersResult.Resumed(0));
    }
  }

  private void answer(RequestId request, OrdersResult result) {
    log.wal().whenDurable(() -> send(request, result));
  }

  private void send(RequestId request, OrdersResult result) {
    Session session = request.session();
    context.send(session.client(), new Answer(session.life(), request.number(), result));
  }

  // Try.

  private void begin(RequestId request, Order order) {
    Txid id = new Txid(log.incarnation(), ++count);
    context.report(new Attempted(request.session(), request.number(), id));
    open.put(id, new Attempt(request, order, new OrdersResult.Completed()));
    gauges.put(id, Set.of(Gauge.IN_FLIGHT));
    for (Step step : plan.steps()) {
      Call call = new Call(Phase.TRY, id, step.name());
      context.report(new Asked(id, step.name()));
      timeouts.set(call, step.within().orElse(config.timeout()));
      calls.ask(call);
    }
  }

  private void reserved(Txid id, String step) {
    if (stop(Phase.TRY, id, step) && !isPending(Phase.TRY, id)) {
      decide(id);
    }
  }

  // Confirm.

  private void decide(Txid id) {
    Attempt attempt = attempt(id);
    open.remove(id);
    log.confirm(id, attempt.request(), attempt.result());
    log.wal()
        .sync(() -> {
          confirm(id);
          send(attempt.request(), attempt.result());
        });
  }

  private void confirm(Txid id) {
    context.report(new Recorded(id));
    gauges.put(id, Set.of(Gauge.COMPLETING));
    plan.steps().forEach(step -> calls.ask(new Call(Phase.CONFIRM, id, step.name())));
  }

  /**
   * Handles a service's confirmation of a step, and ends the order after the last one. Between the
   * first confirmation and the last, the order is partially visible.
   */
  private void confirmed(Txid id, String step) {
    if (stop(Phase.CONFIRM, id, step)) {
      if (isPending(Phase.CONFIRM, id)) {
        gauges.put(id, Set.of(Gauge.COMPLETING, Gauge.HALF_DONE));
      } else {
        log.end(id);
        end(id, true);
      }
    }
  }

  private void end(Txid id, boolean completed) {
    context.report(new Ended(id, completed));
    gauges.put(id, Set.of());
  }

  // Cancel.

  /** Handles a service's reply that it holds no reservation, because it refused or cancelled. */
  private void notReserved(Txid id, String step, OrdersResult failure) {
    if (stop(Phase.TRY, id, step)) {
      cancel(id, failure);
    } else if (stop(Phase.CANCEL, id, step) && !isPending(Phase.CANCEL, id)) {
      cancelled(id);
    }
  }

  private void onTimeout(Call call) {
    context.report(new StepTimedOut(call.id(), call.step()));
    cancel(call.id(), timedOut(call.step()));
  }

  private OrdersResult timedOut(String step) {
    return new OrdersResult.TimedOut(step);
  }

  private void cancel(Txid id, OrdersResult failure) {
    Attempt attempt = attempt(id);
    open.put(id, new Attempt(attempt.request(), attempt.order(), failure));
    gauges.put(id, Set.of(Gauge.COMPENSATING));
    for (Step step : plan.steps()) {
      Call tried = new Call(Phase.TRY, id, step.name());
      calls.giveUp(tried);
      timeouts.cancel(tried);
      context.report(new AskedToUndo(id, step.name()));
      calls.ask(new Call(Phase.CANCEL, id, step.name()));
    }
  }

  /** Responds to the client once all services have cancelled. */
  private void cancelled(Txid id) {
    Attempt attempt = attempt(id);
    open.remove(id);
    end(id, false);
    log.refuse(attempt.request(), attempt.result());
    answer(attempt.request(), attempt.result());
  }

  /**
   * If this coordinator has no record of an order, tells the service that it may release its
   * reservation.
   */
  private void replyIfUnknown(NodeId server, Txid id) {
    if (!open.containsKey(id) && !log.confirmed().contains(id)) {
      context.send(server, new Unknown(id, oldest()));
    }
  }

  // Requests to services.

  private void sendCall(Call call) {
    Txid id = call.id();
    String step = call.step();
    context.send(
        places.of(plan.step(step).at()),
        switch (call.phase()) {
          case TRY -> new Try(id, oldest(), attempt(id).order(), step);
          case CONFIRM -> new Confirm(id, oldest(), step);
          case CANCEL -> new Cancel(id, oldest(), attempt(id).order(), step);
        });
  }

  private Attempt attempt(Txid id) {
    return Optional.ofNullable(open.get(id)).orElseThrow();
  }

  private Txid oldest() {
    Txid next = new Txid(log.incarnation(), count + 1);
    Txid tried = open.isEmpty() ? next : open.firstKey();
    Txid decided = log.confirmed().isEmpty() ? next : log.confirmed().first();
    return tried.compareTo(decided) < 0 ? tried : decided;
  }

  /** Stops retrying a request, and returns whether it was pending. */
  private boolean stop(Phase phase, Txid id, String step) {
    Call call = new Call(phase, id, step);
    boolean asked = calls.isAsking(call);
    calls.stop(call);
    timeouts.cancel(call);
    return asked;
  }

  /** Returns whether any service has yet to respond in this phase. */
  private boolean isPending(Phase phase, Txid id) {
    return plan.steps().stream().anyMatch(step -> calls.isAsking(new Call(phase, id, step.name())));
  }

  private record View(long open, long confirmed) {}

  @Override
  public Record view() {
    return new View(open.size(), log.confirmed().size());
  }
}
