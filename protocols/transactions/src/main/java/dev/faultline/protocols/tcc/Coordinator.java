package dev.faultline.protocols.tcc;

import dev.faultline.node.Context;
import dev.faultline.protocols.business.BusinessFact.Asked;
import dev.faultline.protocols.business.BusinessFact.AskedToUndo;
import dev.faultline.protocols.business.BusinessFact.Ended;
import dev.faultline.protocols.business.BusinessFact.Gauge;
import dev.faultline.protocols.business.BusinessFact.Recorded;
import dev.faultline.protocols.business.OrderGauges;
import dev.faultline.protocols.business.Places;
import dev.faultline.protocols.business.Plan;
import dev.faultline.protocols.business.Step;
import dev.faultline.protocols.business.Timeouts;
import dev.faultline.protocols.client.Alarms;
import dev.faultline.protocols.client.Retries;
import dev.faultline.protocols.durable.LostWriteException;
import dev.faultline.protocols.durable.Role;
import dev.faultline.protocols.kit.RequestId;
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

/** Has all services reserve, decides, and has all of them confirm, or all of them cancel. */
final class Coordinator implements Role<TccMessage> {
  private final Context<TccMessage> context;
  private final TccConfig config;
  private final Plan plan;
  private final Places places;
  private final TccLog log;
  private final OrderGauges gauges;
  private final Retries<Errand> errands;

  /** Services must not take for ever to reserve. */
  private final Alarms<Errand> limits;

  /** Orders that are being tried or cancelled; a crash forgets them, which cancels them all. */
  private final SortedMap<Txid, Attempt> open = new TreeMap<>();

  private long count;
  private boolean ready;

  private enum Phase {
    TRY,
    CONFIRM,
    CANCEL
  }

  /** What a service is asked for until it answers. */
  private record Errand(Phase phase, Txid id, String step) {}

  /**
   * An order that is not decided, or cancelled.
   *
   * @param result what the client is told: that it is completed, unless a step has failed
   */
  private record Attempt(Session session, long number, Order order, OrdersResult result) {
    Attempt failed(OrdersResult failure) {
      return new Attempt(session, number, order, failure);
    }

    RequestId request() {
      return new RequestId(session, number);
    }

    Answer answer() {
      return new Answer(session.life(), number, result);
    }
  }

  Coordinator(Context<TccMessage> context, TccConfig config, Plan plan, Places places) {
    this.context = context;
    this.config = config;
    this.plan = plan;
    this.places = places;
    this.log = new TccLog(context.disk(), config.compactEvery().orElse(0));
    this.gauges = new OrderGauges(context);
    this.errands = new Retries<>(context, "retry", config.retry(), this::ask);
    this.limits =
        new Alarms<>(context, "time limit", errand -> cancel(errand.id(), timedOut(errand.step())));
  }

  /** What was decided before a crash is confirmed; nobody else knows it. */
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

  /** Until its first sync is over it says nothing: what one crash spared, the next may lose. */
  @Override
  public void receive(NodeId from, TccMessage message) {
    if (ready) {
      switch (message) {
        case Submit submit -> submit(new Session(from, submit.life()), submit);
        case Reserved(Txid id, String step) -> {
          reserved(id, step);
          tell(from, id); // an earlier life may have asked for it
        }
        case Refused(Txid id, String step) -> notReserved(id, step, new OrdersResult.Refused(step));
        case Confirmed(Txid id, String step) -> confirmed(id, step);
        // In answer to a try, it means that the reservation has expired.
        case Cancelled(Txid id, String step) -> notReserved(id, step, timedOut(step));
        case Inquiry(Txid id) -> tell(from, id);
        case Request request -> {} // for services
        case Answer answer -> {} // for clients
      }
    }
  }

  private void submit(Session session, Submit submit) {
    switch (submit.operation()) {
      case Order order -> submit(session, submit.number(), order);
      // What is only reserved can always be given back, so no order waits for anybody.
      case Resume resume ->
          send(session, new Answer(submit.life(), submit.number(), new OrdersResult.Resumed(0)));
    }
  }

  private void submit(Session session, long number, Order order) {
    RequestId request = new RequestId(session, number);
    Optional<OrdersResult> result = log.replies().reply(request);
    if (result.isPresent()) {
      send(session, new Answer(session.life(), number, result.get()));
    } else if (log.replies().begin(request)) {
      begin(new Attempt(session, number, order, new OrdersResult.Completed()));
    }
  }

  private void send(Session session, Answer answer) {
    log.wal().whenDurable(() -> context.send(session.client(), answer));
  }

  // Try.

  private void begin(Attempt attempt) {
    Txid id = new Txid(log.life(), ++count);
    context.report(new Attempted(attempt.session(), attempt.number(), id));
    open.put(id, attempt);
    gauges.put(id, Set.of(Gauge.IN_FLIGHT));
    for (Step step : plan.steps()) {
      Errand errand = new Errand(Phase.TRY, id, step.name());
      context.report(new Asked(id, step.name()));
      limits.set(errand, step.within().orElse(config.patience()));
      errands.ask(errand);
    }
  }

  private void reserved(Txid id, String step) {
    if (stop(Phase.TRY, id, step) && !isAsking(Phase.TRY, id)) {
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
          context.send(attempt.session().client(), attempt.answer());
        });
  }

  private void confirm(Txid id) {
    context.report(new Recorded(id));
    gauges.put(id, Set.of(Gauge.COMPLETING));
    plan.steps().forEach(step -> errands.ask(new Errand(Phase.CONFIRM, id, step.name())));
  }

  /** From the first service that confirms to the last, others can see half of an order. */
  private void confirmed(Txid id, String step) {
    if (stop(Phase.CONFIRM, id, step)) {
      if (isAsking(Phase.CONFIRM, id)) {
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

  /** A service has nothing for an order: because it refused, or because it was asked to cancel. */
  private void notReserved(Txid id, String step, OrdersResult failure) {
    if (stop(Phase.TRY, id, step)) {
      cancel(id, failure);
    } else if (stop(Phase.CANCEL, id, step) && !isAsking(Phase.CANCEL, id)) {
      cancelled(id);
    }
  }

  private OrdersResult timedOut(String step) {
    return Timeouts.areReported(context)
        ? new OrdersResult.TimedOut(step)
        : new OrdersResult.Refused(step);
  }

  private void cancel(Txid id, OrdersResult failure) {
    open.put(id, attempt(id).failed(failure));
    gauges.put(id, Set.of(Gauge.COMPENSATING));
    for (Step step : plan.steps()) {
      Errand tried = new Errand(Phase.TRY, id, step.name());
      errands.giveUp(tried);
      limits.cancel(tried);
      context.report(new AskedToUndo(id, step.name()));
      errands.ask(new Errand(Phase.CANCEL, id, step.name()));
    }
  }

  /** Now that nothing is left of the order, its client may go on. */
  private void cancelled(Txid id) {
    Attempt attempt = attempt(id);
    open.remove(id);
    end(id, false);
    log.refuse(attempt.request(), attempt.result());
    send(attempt.session(), attempt.answer());
  }

  /** Whoever holds something for an order that nobody knows of may give it back. */
  private void tell(NodeId server, Txid id) {
    if (!open.containsKey(id) && !log.confirmed().contains(id)) {
      context.send(server, new Unknown(id, oldest()));
    }
  }

  // What services are asked.

  private void ask(Errand errand) {
    Txid id = errand.id();
    String step = errand.step();
    context.send(
        places.of(plan.step(step).at()),
        switch (errand.phase()) {
          case TRY -> new Try(id, oldest(), attempt(id).order(), step);
          case CONFIRM -> new Confirm(id, oldest(), step);
          case CANCEL -> new Cancel(id, oldest(), attempt(id).order(), step);
        });
  }

  private Attempt attempt(Txid id) {
    return Optional.ofNullable(open.get(id)).orElseThrow();
  }

  /** The first order that is not over. */
  private Txid oldest() {
    Txid next = new Txid(log.life(), count + 1);
    Txid tried = open.isEmpty() ? next : open.firstKey();
    Txid decided = log.confirmed().isEmpty() ? next : log.confirmed().first();
    return tried.compareTo(decided) < 0 ? tried : decided;
  }

  /**
   * A service has answered.
   *
   * @return was it asked?
   */
  private boolean stop(Phase phase, Txid id, String step) {
    Errand errand = new Errand(phase, id, step);
    boolean asked = errands.isAsking(errand);
    errands.stop(errand);
    limits.cancel(errand);
    return asked;
  }

  /** Does some service still have to answer? */
  private boolean isAsking(Phase phase, Txid id) {
    return plan.steps().stream()
        .anyMatch(step -> errands.isAsking(new Errand(phase, id, step.name())));
  }

  /** How many orders are tried or cancelled, and how many are being confirmed. */
  private record View(long open, long confirmed) {}

  @Override
  public Record view() {
    return new View(open.size(), log.confirmed().size());
  }
}
