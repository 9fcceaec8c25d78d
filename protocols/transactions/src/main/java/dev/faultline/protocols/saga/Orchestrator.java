package dev.faultline.protocols.saga;

import dev.faultline.node.Context;
import dev.faultline.protocols.business.BusinessFact.Asked;
import dev.faultline.protocols.business.BusinessFact.AskedToUndo;
import dev.faultline.protocols.business.BusinessFact.Ended;
import dev.faultline.protocols.business.BusinessFact.Recorded;
import dev.faultline.protocols.business.BusinessFact.Resumed;
import dev.faultline.protocols.business.BusinessFact.SetAside;
import dev.faultline.protocols.business.Places;
import dev.faultline.protocols.business.Plan;
import dev.faultline.protocols.business.Progress;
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
import dev.faultline.protocols.saga.SagaMessage.Answer;
import dev.faultline.protocols.saga.SagaMessage.Do;
import dev.faultline.protocols.saga.SagaMessage.Done;
import dev.faultline.protocols.saga.SagaMessage.Refuse;
import dev.faultline.protocols.saga.SagaMessage.Refused;
import dev.faultline.protocols.saga.SagaMessage.Request;
import dev.faultline.protocols.saga.SagaMessage.Settle;
import dev.faultline.protocols.saga.SagaMessage.Settled;
import dev.faultline.protocols.saga.SagaMessage.Stuck;
import dev.faultline.protocols.saga.SagaMessage.Submit;
import dev.faultline.protocols.saga.SagaMessage.Undo;
import dev.faultline.protocols.saga.SagaMessage.Undone;
import dev.faultline.protocols.transactions.commitment.RequestFact.Attempted;
import dev.faultline.protocols.transactions.commitment.Txid;
import dev.faultline.values.NodeId;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedSet;

/** Has the steps of each order done, or those undone that were; after a crash it goes on. */
final class Orchestrator implements Role<SagaMessage> {
  private final Context<SagaMessage> context;
  private final SagaConfig config;
  private final Plan plan;
  private final Places places;

  /** Those that have to do with an order. */
  private final List<NodeId> servers;

  private final SagaRules rules;
  private final SagaLog log;
  private final Progress progress;
  private final Retries<Errand> errands;

  /** Steps that must not take for ever. */
  private final Alarms<Errand> limits;

  /** How often a service could not undo a step; looked up only. */
  private final Map<Errand, Integer> failures = new HashMap<>();

  private boolean ready;

  /** What services are asked for until they answer. */
  private sealed interface Errand {
    Txid id();

    record ToDo(Txid id, String step) implements Errand {}

    record ToUndo(Txid id, String step) implements Errand {}

    record ToSettle(Txid id, NodeId server) implements Errand {}
  }

  Orchestrator(
      Context<SagaMessage> context, SagaConfig config, Plan plan, Places places, SagaRules rules) {
    this.context = context;
    this.config = config;
    this.plan = plan;
    this.places = places;
    this.servers = places.of(plan);
    this.rules = rules;
    this.log = new SagaLog(context.disk(), config.compactEvery().orElse(0));
    this.progress = new Progress(context, plan);
    this.errands = new Retries<>(context, "retry", config.retry(), this::ask);
    this.limits = new Alarms<>(context, "time limit", this::loseHope);
  }

  /** Every order goes on where it was. */
  @Override
  public void start() throws LostWriteException {
    log.recover();
    log.wal()
        .sync(() -> {
          ready = true;
          progress.begin();
          List.copyOf(log.open()).forEach(this::goOn);
        });
  }

  /** What clients are told is written last, so that a crash may have spared all but that. */
  private void goOn(Saga saga) {
    context.report(new Recorded(saga.id()));
    if (isAllDone(saga)) {
      end(saga, new OrdersResult.Completed());
    } else if (saga.isForward()) {
      advance(saga);
    } else if (saga.isBackward()) {
      for (String step : saga.aside()) {
        context.report(new SetAside(saga.id(), step));
        answer(saga, new OrdersResult.SetAside(step));
      }
      goBack(saga);
    } else {
      answer(saga, saga.result().orElseThrow());
      finish(saga);
    }
  }

  /** Until its first sync is over it says nothing: what one crash spared, the next may lose. */
  @Override
  public void receive(NodeId from, SagaMessage message) {
    if (ready) {
      switch (message) {
        case Submit submit -> submit(new Session(from, submit.life()), submit);
        case Done(Txid id, String step) -> done(id, step);
        case Refused(Txid id, String step) -> refused(id, step);
        case Undone(Txid id, String step) -> undone(id, step);
        case Stuck(Txid id, String step) -> stuck(id, step);
        case Settled(Txid id) -> settled(id, from);
        case Request request -> {} // for services
        case Answer answer -> {} // for clients
      }
    }
  }

  // Clients.

  private void submit(Session session, Submit submit) {
    RequestId request = new RequestId(session, submit.number());
    if (log.replies().begin(request)) {
      switch (submit.operation()) {
        case Order order -> begin(request, order);
        case Resume(String customer) -> resume(request, customer);
      }
    } else {
      log.replies()
          .reply(request)
          .flatMap(result -> result)
          .ifPresent(result -> send(request, result));
    }
  }

  private void begin(RequestId request, Order order) {
    Saga saga = log.begin(request, order);
    context.report(new Attempted(request.session(), request.number(), saga.id()));
    log.wal()
        .sync(() -> {
          context.report(new Recorded(saga.id()));
          advance(saga);
        });
  }

  /** Unless the client was told something, and asks for something else by now. */
  private void answer(Saga saga, OrdersResult result) {
    if (log.replies().reply(saga.request()).filter(Optional::isEmpty).isPresent()) {
      log.answer(saga.request(), result);
      send(saga.request(), result);
    }
  }

  private void send(RequestId request, OrdersResult result) {
    Answer answer = new Answer(request.session().life(), request.number(), result);
    log.wal().whenDurable(() -> context.send(request.session().client(), answer));
  }

  // Forward.

  private void advance(Saga saga) {
    progress.forward(saga.id(), saga.done());
    for (Step step : plan.ready(saga.done())) {
      Errand errand = new Errand.ToDo(saga.id(), step.name());
      if (!errands.isAsking(errand)) {
        context.report(new Asked(saga.id(), step.name()));
        errands.ask(errand);
        if (!plan.isBehindPivot(step)) {
          limits.set(errand, plan.limit(step, config.patience()));
        }
      }
    }
  }

  private void done(Txid id, String step) {
    Errand errand = new Errand.ToDo(id, step);
    Optional<Saga> saga = log.find(id).filter(Saga::isForward);
    if (saga.isPresent() && errands.isAsking(errand)) {
      stop(errand);
      log.advance(saga.get(), step);
      if (isAllDone(saga.get())) {
        end(saga.get(), new OrdersResult.Completed());
      } else {
        rules.whenWritten(log.wal(), () -> saga.filter(Saga::isForward).ifPresent(this::advance));
      }
    }
  }

  /** Is the end of it all that is missing? A crash may have spared the last step alone. */
  private boolean isAllDone(Saga saga) {
    return saga.isForward() && saga.done().size() == plan.steps().size();
  }

  private void stop(Errand errand) {
    errands.stop(errand);
    limits.cancel(errand);
  }

  // Backward.

  /**
   * A step takes too long. Whether it has happened nobody knows, so it is undone too. Nothing
   * undoes the pivot; so its service has the last word.
   */
  private void loseHope(Errand errand) {
    if (errand instanceof Errand.ToDo(Txid id, String step)) {
      Optional<Saga> saga = log.find(id).filter(Saga::isForward);
      if (plan.isPivot(plan.step(step))) {
        saga.ifPresent(it -> askToRefuse(it, step));
        limits.set(errand, config.patience());
      } else if (saga.isPresent()) {
        recordTimeout(saga.get(), step);
        turnBack(saga.get(), step);
      }
    }
  }

  private void recordTimeout(Saga saga, String step) {
    if (Timeouts.areReported(context) && !saga.isOverdue(step)) {
      log.timeOut(saga, step);
    }
  }

  /**
   * The timeout is durable first: after a crash, the refusal that was asked for would otherwise be
   * taken for the service's own.
   */
  private void askToRefuse(Saga saga, String pivot) {
    Runnable ask =
        () ->
            context.send(serverOf(pivot), new Refuse(saga.id(), log.oldest(), saga.order(), pivot));
    if (Timeouts.areReported(context)) {
      recordTimeout(saga, pivot);
      log.wal().whenDurable(ask);
    } else {
      ask.run();
    }
  }

  private void refused(Txid id, String step) {
    Errand errand = new Errand.ToDo(id, step);
    if (errands.isAsking(errand)) {
      stop(errand);
      log.find(id).filter(Saga::isForward).ifPresent(saga -> turnBack(saga, step));
    }
  }

  private void turnBack(Saga saga, String by) {
    SequencedSet<String> asked = new LinkedHashSet<>(saga.done());
    for (Step step : plan.ready(saga.done())) {
      Errand errand = new Errand.ToDo(saga.id(), step.name());
      if (errands.isAsking(errand)) {
        asked.add(step.name());
        errands.giveUp(errand);
        limits.cancel(errand);
      }
    }
    log.turnBack(saga, by, rules.toUndo(plan, asked));
    log.wal().sync(() -> goBack(saga));
  }

  private void goBack(Saga saga) {
    progress.backward(saga.id(), saga.left());
    if (saga.left().isEmpty()) {
      end(saga, saga.failure());
      return;
    }
    for (Step step : plan.undoable(saga.left())) {
      Errand errand = new Errand.ToUndo(saga.id(), step.name());
      if (!errands.isAsking(errand) && !saga.aside().contains(step.name())) {
        context.report(new AskedToUndo(saga.id(), step.name()));
        errands.ask(errand);
      }
    }
  }

  private void undone(Txid id, String step) {
    Errand errand = new Errand.ToUndo(id, step);
    Optional<Saga> saga = log.find(id);
    if (saga.isPresent() && errands.isAsking(errand)) {
      errands.stop(errand);
      failures.remove(errand);
      log.undo(saga.get(), step);
      goBack(saga.get());
    }
  }

  /** After some attempts, somebody has to mend what is in the way. */
  private void stuck(Txid id, String step) {
    Errand errand = new Errand.ToUndo(id, step);
    Optional<Saga> saga = log.find(id);
    if (saga.isPresent()
        && errands.isAsking(errand)
        && failures.merge(errand, 1, Integer::sum) >= config.attempts()) {
      errands.stop(errand);
      failures.remove(errand);
      log.setAside(saga.get(), step);
      answer(saga.get(), new OrdersResult.SetAside(step));
      log.wal().whenDurable(() -> context.report(new SetAside(id, step)));
    }
  }

  private void resume(RequestId request, String customer) {
    List<Saga> aside =
        log.open().stream()
            .filter(saga -> saga.order().customer().equals(customer) && !saga.aside().isEmpty())
            .toList();
    aside.forEach(log::resume);
    log.answer(request, new OrdersResult.Resumed(aside.size()));
    send(request, new OrdersResult.Resumed(aside.size()));
    log.wal()
        .whenDurable(() -> {
          aside.forEach(saga -> context.report(new Resumed(saga.id())));
          aside.forEach(this::goBack);
        });
  }

  // The end.

  private void end(Saga saga, OrdersResult result) {
    log.end(saga, result);
    answer(saga, result);
    log.wal().whenDurable(() -> finish(saga));
  }

  /** Services that did something for a completed order need not be ready to undo it any more. */
  private void finish(Saga saga) {
    boolean completed = saga.result().orElseThrow() instanceof OrdersResult.Completed;
    context.report(new Ended(saga.id(), completed));
    progress.over(saga.id());
    if (completed) {
      servers.forEach(server -> errands.ask(new Errand.ToSettle(saga.id(), server)));
    } else {
      log.forget(saga);
    }
  }

  private void settled(Txid id, NodeId server) {
    errands.stop(new Errand.ToSettle(id, server));
    boolean everywhere =
        servers.stream().noneMatch(each -> errands.isAsking(new Errand.ToSettle(id, each)));
    log.find(id).filter(saga -> everywhere && saga.result().isPresent()).ifPresent(log::forget);
  }

  // What services are asked.

  private void ask(Errand errand) {
    log.find(errand.id())
        .ifPresent(saga -> {
          switch (errand) {
            case Errand.ToDo(Txid id, String step) ->
                context.send(serverOf(step), new Do(id, log.oldest(), saga.order(), step));
            case Errand.ToUndo(Txid id, String step) ->
                context.send(
                    serverOf(step),
                    new Undo(id, log.oldest(), saga.order(), step, saga.isMended()));
            case Errand.ToSettle(Txid id, NodeId server) ->
                context.send(server, new Settle(id, log.oldest()));
          }
        });
  }

  private NodeId serverOf(String step) {
    return places.of(plan.step(step).at());
  }

  /** How many orders are not over, and for how many things services are asked. */
  private record View(long open, long unanswered) {}

  @Override
  public Record view() {
    return new View(log.open().size(), errands.size());
  }
}
