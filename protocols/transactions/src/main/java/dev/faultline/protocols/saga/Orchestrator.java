package dev.faultline.protocols.saga;

import dev.faultline.node.Context;
import dev.faultline.protocols.business.BusinessFact.Asked;
import dev.faultline.protocols.business.BusinessFact.AskedToUndo;
import dev.faultline.protocols.business.BusinessFact.Ended;
import dev.faultline.protocols.business.BusinessFact.Recorded;
import dev.faultline.protocols.business.BusinessFact.Resumed;
import dev.faultline.protocols.business.BusinessFact.SetAside;
import dev.faultline.protocols.business.Plan;
import dev.faultline.protocols.business.RetryBackoff;
import dev.faultline.protocols.business.SagaGaugeTracker;
import dev.faultline.protocols.business.ServicePlacement;
import dev.faultline.protocols.business.Step;
import dev.faultline.protocols.business.StepTimedOut;
import dev.faultline.protocols.client.RequestRetrier;
import dev.faultline.protocols.client.TimerQueue;
import dev.faultline.protocols.durable.LostWriteException;
import dev.faultline.protocols.durable.Role;
import dev.faultline.protocols.kit.RequestId;
import dev.faultline.protocols.orders.OrdersOperation.Order;
import dev.faultline.protocols.orders.OrdersOperation.Resume;
import dev.faultline.protocols.orders.OrdersResult;
import dev.faultline.protocols.replicated.Session;
import dev.faultline.protocols.saga.SagaLog.Change;
import dev.faultline.protocols.saga.SagaMessage.Answer;
import dev.faultline.protocols.saga.SagaMessage.AttemptFailed;
import dev.faultline.protocols.saga.SagaMessage.Do;
import dev.faultline.protocols.saga.SagaMessage.Done;
import dev.faultline.protocols.saga.SagaMessage.Probe;
import dev.faultline.protocols.saga.SagaMessage.Reattempt;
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

/**
 * The saga orchestrator: it asks services to execute the steps of each order, and to compensate
 * them after a failure.
 */
final class Orchestrator implements Role<SagaMessage> {
  /**
   * Attempts are not logged. Each incarnation numbers them from a new multiple of this, so that a
   * service does not take the next one for the replacement of a request that it has reported as not
   * started.
   */
  private static final int ATTEMPTS_PER_INCARNATION = 1000;

  private final Context<SagaMessage> context;
  private final SagaConfig config;
  private final Plan plan;
  private final ServicePlacement places;

  /** The servers that run a step. */
  private final List<NodeId> servers;

  private final SagaRules rules;
  private final SagaLog log;
  private final SagaGaugeTracker progress;
  private final RequestRetrier<Call> calls;
  private final TimerQueue<Call> timeouts;

  /** The steps between a failed attempt and their retry. */
  private final RetryBackoff<Call> backoff;

  /** When the current attempt at each probed step was sent; never iterated. */
  private final Map<Call, Long> sentAt = new HashMap<>();

  /** The number of the current attempt at each step, unless it is 0; never iterated. */
  private final Map<Call, Integer> attempts = new HashMap<>();

  /** The failed attempts at each compensation; never iterated. */
  private final Map<Call, Integer> failures = new HashMap<>();

  private boolean ready;

  /** A request to a service, which is retried until the service responds. */
  private sealed interface Call {
    Txid id();

    record Execute(Txid id, String step) implements Call {}

    record Compensate(Txid id, String step) implements Call {}

    record Complete(Txid id, NodeId server) implements Call {}
  }

  Orchestrator(
      Context<SagaMessage> context,
      SagaConfig config,
      Plan plan,
      ServicePlacement places,
      SagaRules rules) {
    this.context = context;
    this.config = config;
    this.plan = plan;
    this.places = places;
    this.servers = places.of(plan);
    this.rules = rules;
    this.log = new SagaLog(context.disk(), config.compactEvery().orElse(0));
    this.progress = new SagaGaugeTracker(context, plan);
    this.calls = new RequestRetrier<>(context, "retry", config.retry(), this::ask);
    this.timeouts = new TimerQueue<>(context, "time limit", this::onTimeout);
    this.backoff = new RetryBackoff<>(context, config.retry(), calls::ask);
  }

  @Override
  public void start() throws LostWriteException {
    log.recover();
    log.wal()
        .sync(() -> {
          ready = true;
          progress.begin();
          List.copyOf(log.open()).forEach(this::recover);
        });
  }

  /**
   * Continues a saga that was recovered from the log. An ended saga is answered again, because the
   * crash may have lost the response.
   */
  private void recover(Saga saga) {
    context.report(new Recorded(saga.id()));
    if (isAllDone(saga)) {
      end(saga, new OrdersResult.Completed());
    } else if (saga.isForward()) {
      for (Step step : plan.ready(saga.done())) {
        if (!step.hasIdempotencyKey() && SagaConfig.isProbed(step)) {
          attempts.put(
              new Call.Execute(saga.id(), step.name()),
              Math.toIntExact(log.incarnation() * ATTEMPTS_PER_INCARNATION));
        }
      }
      advance(saga);
    } else if (saga.isCompensating()) {
      for (String step : saga.deadLettered()) {
        context.report(new SetAside(saga.id(), step));
        answer(saga, new OrdersResult.SetAside(step));
      }
      compensate(saga);
    } else {
      answer(saga, saga.result().orElseThrow());
      finish(saga);
    }
  }

  /**
   * Ignores messages until the first sync completes, because recovered state may not be durable
   * yet.
   */
  @Override
  public void receive(NodeId from, SagaMessage message) {
    if (ready) {
      switch (message) {
        case Submit submit -> submit(new Session(from, submit.life()), submit);
        case Done(Txid id, String step) -> done(id, step);
        case AttemptFailed failure -> attemptFailed(failure);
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

  /** Responds to the client, unless it already got a response or has sent a later request. */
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
      Call call = new Call.Execute(saga.id(), step.name());
      if (!isPending(call)) {
        context.report(new Asked(saga.id(), step.name()));
        calls.ask(call);
        if (!plan.isBehindPivot(step)) {
          timeouts.set(call, plan.limit(step, config.timeout()));
        }
      }
    }
  }

  private void done(Txid id, String step) {
    Call call = new Call.Execute(id, step);
    Optional<Saga> saga = log.find(id).filter(Saga::isForward);
    if (saga.isPresent() && isPending(call)) {
      stop(call);
      log.append(new Change.StepDone(id, step));
      if (isAllDone(saga.get())) {
        end(saga.get(), new OrdersResult.Completed());
      } else {
        rules.whenWritten(log.wal(), () -> saga.filter(Saga::isForward).ifPresent(this::advance));
      }
    }
  }

  /**
   * Returns whether only the end record is missing, as after a crash that followed the last step.
   */
  private boolean isAllDone(Saga saga) {
    return saga.isForward() && saga.done().size() == plan.steps().size();
  }

  private void stop(Call call) {
    calls.stop(call);
    forget(call);
  }

  private void forget(Call call) {
    timeouts.cancel(call);
    backoff.forget(call);
    attempts.remove(call);
    sentAt.remove(call);
  }

  /** Returns whether a step has been requested, and has neither ended nor been given up. */
  private boolean isPending(Call call) {
    return calls.isAsking(call) || backoff.isWaiting(call);
  }

  /** Retries a step after the backoff. Its timeout goes on running. */
  private void attemptFailed(AttemptFailed failure) {
    Call call = new Call.Execute(failure.id(), failure.step());
    if (!calls.isAsking(call) || failure.attempt() != attempt(call)) {
      return;
    }
    calls.stop(call);
    sentAt.remove(call);
    if (failure.responded() && !plan.step(failure.step()).hasIdempotencyKey()) {
      attempts.merge(call, 1, Integer::sum);
      // The report may have overtaken the response. The longest backoff covers a round trip.
      backoff.failed(call, config.retry().max().dividedBy(2));
    } else {
      backoff.failed(call);
    }
  }

  private int attempt(Call call) {
    return attempts.getOrDefault(call, 0);
  }

  // Compensation.

  /**
   * Handles the timeout of a step. The step may have been executed, so it is compensated too. The
   * pivot has no compensation, so its service is asked to refuse it and decides the outcome.
   */
  private void onTimeout(Call call) {
    if (call instanceof Call.Execute(Txid id, String step)) {
      Optional<Saga> saga = log.find(id).filter(Saga::isForward);
      saga.filter(it -> !it.isTimedOut(step))
          .ifPresent(it -> context.report(new StepTimedOut(id, step)));
      if (plan.isPivot(plan.step(step))) {
        saga.ifPresent(it -> askToRefuse(it, step));
        timeouts.set(call, config.timeout());
      } else if (saga.isPresent()) {
        recordTimeout(saga.get(), step);
        startCompensation(saga.get(), step);
      }
    }
  }

  private void recordTimeout(Saga saga, String step) {
    if (!saga.isTimedOut(step)) {
      log.append(new Change.TimedOut(saga.id(), step));
    }
  }

  /**
   * Asks the pivot's service to refuse, once the timeout is durable. Otherwise a restarted
   * orchestrator would mistake that refusal for the service's own.
   */
  private void askToRefuse(Saga saga, String pivot) {
    Runnable ask =
        () ->
            context.send(serverOf(pivot), new Refuse(saga.id(), log.oldest(), saga.order(), pivot));
    recordTimeout(saga, pivot);
    log.wal().whenDurable(ask);
  }

  private void refused(Txid id, String step) {
    Call call = new Call.Execute(id, step);
    if (isPending(call)) {
      stop(call);
      log.find(id).filter(Saga::isForward).ifPresent(saga -> startCompensation(saga, step));
    }
  }

  private void startCompensation(Saga saga, String by) {
    SequencedSet<String> asked = new LinkedHashSet<>(saga.done());
    for (Step step : plan.ready(saga.done())) {
      Call call = new Call.Execute(saga.id(), step.name());
      if (isPending(call)) {
        asked.add(step.name());
        calls.giveUp(call);
        forget(call);
      }
    }
    log.append(new Change.CompensationStarted(saga.id(), by, rules.toUndo(plan, asked)));
    log.wal().sync(() -> compensate(saga));
  }

  private void compensate(Saga saga) {
    progress.backward(saga.id(), saga.toCompensate());
    if (saga.toCompensate().isEmpty()) {
      end(saga, saga.failure());
      return;
    }
    for (Step step : plan.undoable(saga.toCompensate())) {
      Call call = new Call.Compensate(saga.id(), step.name());
      if (!calls.isAsking(call) && !saga.deadLettered().contains(step.name())) {
        context.report(new AskedToUndo(saga.id(), step.name()));
        calls.ask(call);
      }
    }
  }

  private void undone(Txid id, String step) {
    Call call = new Call.Compensate(id, step);
    Optional<Saga> saga = log.find(id);
    if (saga.isPresent() && calls.isAsking(call)) {
      calls.stop(call);
      failures.remove(call);
      log.append(new Change.StepUndone(id, step));
      compensate(saga.get());
    }
  }

  /** After the last failed attempt, the order is set aside until an operator resumes it. */
  private void stuck(Txid id, String step) {
    Call call = new Call.Compensate(id, step);
    Optional<Saga> saga = log.find(id);
    if (saga.isPresent()
        && calls.isAsking(call)
        && failures.merge(call, 1, Integer::sum) >= config.attempts()) {
      calls.stop(call);
      failures.remove(call);
      log.append(new Change.SetAside(id, step));
      answer(saga.get(), new OrdersResult.SetAside(step));
      log.wal().whenDurable(() -> context.report(new SetAside(id, step)));
    }
  }

  private void resume(RequestId request, String customer) {
    List<Saga> deadLettered =
        log.open().stream()
            .filter(
                saga -> saga.order().customer().equals(customer) && !saga.deadLettered().isEmpty())
            .toList();
    deadLettered.forEach(saga -> log.append(new Change.Resumed(saga.id())));
    log.answer(request, new OrdersResult.Resumed(deadLettered.size()));
    send(request, new OrdersResult.Resumed(deadLettered.size()));
    log.wal()
        .whenDurable(() -> {
          deadLettered.forEach(saga -> context.report(new Resumed(saga.id())));
          deadLettered.forEach(this::compensate);
        });
  }

  // Completion.

  private void end(Saga saga, OrdersResult result) {
    log.append(new Change.Ended(saga.id(), result));
    answer(saga, result);
    log.wal().whenDurable(() -> finish(saga));
  }

  /**
   * Ends a saga. If it completed, tells the services that they will never have to compensate it.
   */
  private void finish(Saga saga) {
    boolean completed = saga.result().orElseThrow() instanceof OrdersResult.Completed;
    context.report(new Ended(saga.id(), completed));
    progress.over(saga.id());
    if (completed) {
      servers.forEach(server -> calls.ask(new Call.Complete(saga.id(), server)));
    } else {
      log.forget(saga);
    }
  }

  private void settled(Txid id, NodeId server) {
    calls.stop(new Call.Complete(id, server));
    boolean everywhere =
        servers.stream().noneMatch(each -> calls.isAsking(new Call.Complete(id, each)));
    log.find(id).filter(saga -> everywhere && saga.result().isPresent()).ifPresent(log::forget);
  }

  // Requests to services.

  private void ask(Call call) {
    log.find(call.id())
        .ifPresent(saga -> {
          switch (call) {
            case Call.Execute(Txid id, String step) when isGivenUp(saga, step) ->
                askToRefuse(saga, step);
            case Call.Execute(Txid id, String step) ->
                context.send(serverOf(step), requestOrProbe(call, saga, plan.step(step)));
            case Call.Compensate(Txid id, String step) ->
                context.send(
                    serverOf(step),
                    new Undo(id, log.oldest(), saga.order(), step, saga.isResumed()));
            case Call.Complete(Txid id, NodeId server) ->
                context.send(server, new Settle(id, log.oldest()));
          }
        });
  }

  /** A pivot that has timed out is not sent again, or it would race with its own refusal. */
  private boolean isGivenUp(Saga saga, String step) {
    return saga.isTimedOut(step) && plan.isPivot(plan.step(step));
  }

  private Request requestOrProbe(Call call, Saga saga, Step step) {
    if (!beginsAttempt(call, step)) {
      return new Probe(saga.id(), log.oldest(), saga.order(), step.name(), attempt(call));
    }
    Do request = new Do(saga.id(), log.oldest(), saga.order(), step.name());
    return attempt(call) == 0 ? request : new Reattempt(request, attempt(call));
  }

  /** Begins an attempt at a step, unless the previous one may still be running. */
  private boolean beginsAttempt(Call call, Step step) {
    if (!SagaConfig.isProbed(step)) {
      return true;
    }
    long now = context.nanoTime();
    Long since = sentAt.get(call);
    boolean begins =
        since == null
            || config.attemptTimeout().filter(limit -> now - since >= limit.toNanos()).isPresent();
    if (begins) {
      sentAt.put(call, now);
      if (since != null && !step.hasIdempotencyKey()) {
        attempts.merge(call, 1, Integer::sum);
      }
    }
    return begins;
  }

  private NodeId serverOf(String step) {
    return places.of(plan.step(step).at());
  }

  private record View(long open, long unanswered) {}

  @Override
  public Record view() {
    return new View(log.open().size(), calls.size());
  }
}
