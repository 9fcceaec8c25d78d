package dev.faultline.protocols.saga;

import dev.faultline.node.Context;
import dev.faultline.protocols.business.BusinessFact;
import dev.faultline.protocols.business.BusinessFact.Gauge;
import dev.faultline.protocols.business.OrderGauges;
import dev.faultline.protocols.business.Plan;
import dev.faultline.protocols.business.Step;
import dev.faultline.protocols.business.StepExecutor;
import dev.faultline.protocols.business.StepLedger;
import dev.faultline.protocols.business.StepLedger.Entry;
import dev.faultline.protocols.business.StepLedger.State;
import dev.faultline.protocols.durable.LostWriteException;
import dev.faultline.protocols.durable.Role;
import dev.faultline.protocols.kit.DurableState;
import dev.faultline.protocols.orders.OrdersOperation.Order;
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
import dev.faultline.protocols.saga.SagaMessage.Undo;
import dev.faultline.protocols.saga.SagaMessage.Undone;
import dev.faultline.protocols.transactions.commitment.Txid;
import dev.faultline.values.NodeId;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;

/** A participant: it hosts services, which execute the orchestrator's requests idempotently. */
final class Participant implements Role<SagaMessage> {
  private final Context<SagaMessage> context;
  private final NodeId orchestrator;
  private final Plan plan;
  private final DurableState<StepLedger.Change> wal;
  private final StepLedger books;
  private final StepExecutor executor;
  private final OrderGauges gauges;

  /** For each step of an open order, the latest attempt that was reported as not started. */
  private final SortedMap<Txid, Map<String, Integer>> notStarted = new TreeMap<>();

  /** The number of the last ledger entry that was reported. */
  private long lastReported;

  private boolean ready;

  Participant(
      Context<SagaMessage> context,
      NodeId orchestrator,
      SagaConfig config,
      Plan plan,
      SagaRules rules) {
    this.context = context;
    this.orchestrator = orchestrator;
    this.plan = plan;
    this.books = new StepLedger(config.initialBalance());
    this.wal =
        new DurableState<>(
            context.disk(), config.compactEvery().orElse(0), books::apply, books::snapshot);
    this.executor =
        new StepExecutor(context, books, rules, config.isolation(), this::write, this::reportGauge);
    this.gauges = new OrderGauges(context);
  }

  @Override
  public void start() throws LostWriteException {
    wal.recover();
    wal.whenDurable(() -> {
      ready = true;
      books.entries().forEach(this::report);
      if (plan.hasUnmatchedEffects()) {
        executor.recover(plan);
        gauges.tellUnmatched(books);
      }
      if (wal.size() > 0) {
        reportGauge();
      }
    });
  }

  @Override
  public void receive(NodeId from, SagaMessage message) {
    if (ready && message instanceof Request request) {
      books.allOverBefore(request.oldest());
      notStarted.headMap(request.oldest()).clear();
      if (!books.isOver(request.id())) {
        carryOut(request);
        reportGauge();
      } else if (request instanceof Settle(Txid id, Txid oldest)) {
        // The orchestrator lost, in a crash, its record that all services had settled the order.
        context.send(orchestrator, new Settled(id));
      }
    }
  }

  private void carryOut(Request request) {
    switch (request) {
      case Do first -> attempt(first, 0);
      case Reattempt(Do content, int number) -> attempt(content, number);
      case Probe(Txid id, Txid oldest, Order order, String step, int number) -> {
        boolean awaitsSync =
            books.entry(id, step).filter(entry -> entry.number() > lastReported).isPresent();
        if (!awaitsSync && !executor.isInProgress(id, order, plan.step(step))) {
          reportFailure(id, step, number);
        }
      }
      case Refuse(Txid id, Txid oldest, Order order, String step) -> {
        Optional<Entry> before = books.entry(id, step);
        executor.refuse(id, order, plan.step(step));
        repeat(before, books.entry(id, step), Participant::answerToDo);
      }
      case Undo(Txid id, Txid oldest, Order order, String step, boolean mended) -> {
        Optional<Entry> before = books.entry(id, step);
        executor.undo(id, order, plan.step(step), mended);
        repeat(before, books.entry(id, step), Participant::answerToUndo);
      }
      case Settle(Txid id, Txid oldest) -> {
        executor.settle(id);
        wal.whenDurable(() -> context.send(orchestrator, new Settled(id)));
      }
    }
  }

  private void attempt(Do request, int number) {
    Txid id = request.id();
    Step step = plan.step(request.step());
    Optional<Entry> before = books.entry(id, step.name());
    if (executor.failsTransiently(id, request.order(), step)) {
      reportFailure(id, step.name(), number);
    } else if (step.hasIdempotencyKey() || wasRequestedAgain(id, step.name(), number)) {
      executor.carryOut(id, request.order(), step);
    } else {
      executor.carryOutWithoutKey(id, request.order(), step);
    }
    repeat(before, books.entry(id, step.name()), Participant::answerToDo);
  }

  private void reportFailure(Txid id, String step, int attempt) {
    boolean responded = books.entry(id, step).isPresent();
    if (!responded && !plan.step(step).hasIdempotencyKey()) {
      notStarted.computeIfAbsent(id, first -> new HashMap<>()).merge(step, attempt, Math::max);
    }
    context.send(orchestrator, new AttemptFailed(id, step, attempt, responded));
  }

  /**
   * Returns whether this service's own report may have caused a second request for an attempt. The
   * first may have been late and not lost, so only the one that arrives first is executed.
   */
  private boolean wasRequestedAgain(Txid id, String step, int attempt) {
    return attempt <= notStarted.getOrDefault(id, Map.of()).getOrDefault(step, -1);
  }

  /** Appends a ledger entry, and replies once it is durable. */
  private void write(Entry entry) {
    wal.append(entry);
    if (entry.state().isUnmatched()) {
      gauges.tellUnmatched(books);
      wal.sync(() -> report(entry));
    } else if (entry.state() != State.SETTLED) {
      wal.sync(() -> {
        report(entry);
        context.send(orchestrator, replyFor(entry));
      });
    }
  }

  private void report(Entry entry) {
    lastReported = entry.number();
    BusinessFact.of(entry).ifPresent(context::report);
  }

  /**
   * Resends the reply if a request changed nothing. A reply that still waits for its sync is not
   * repeated, because on a slow disk many duplicates can arrive meanwhile.
   */
  private void repeat(
      Optional<Entry> before, Optional<Entry> now, Function<Entry, SagaMessage> answer) {
    now.filter(entry -> before.equals(now) && entry.number() <= lastReported)
        .ifPresent(entry -> context.send(orchestrator, answer.apply(entry)));
  }

  private static SagaMessage replyFor(Entry entry) {
    return entry.state() == State.DONE || entry.state() == State.REFUSED
        ? answerToDo(entry)
        : answerToUndo(entry);
  }

  private static SagaMessage answerToDo(Entry entry) {
    return switch (entry.state()) {
      case DONE, STUCK, SETTLED -> new Done(entry.id(), entry.step());
      case REFUSED, UNDONE -> new Refused(entry.id(), entry.step());
      case LATE, DUPLICATE, RECONCILED, UNRECONCILED ->
          throw new IllegalStateException(
              "a participant must not reply to a late, duplicate or reconciled step, but its ledger entry is "
                  + entry);
    };
  }

  private static SagaMessage answerToUndo(Entry entry) {
    return entry.state() == State.STUCK
        ? new Stuck(entry.id(), entry.step())
        : new Undone(entry.id(), entry.step());
  }

  private void reportGauge() {
    gauges.tell(Gauge.HELD, books.held());
  }

  private record View(long held, long waiting) {}

  @Override
  public Record view() {
    return new View(books.held(), executor.waiting());
  }
}
