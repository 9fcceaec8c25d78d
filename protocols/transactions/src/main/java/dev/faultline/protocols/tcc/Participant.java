package dev.faultline.protocols.tcc;

import dev.faultline.node.Context;
import dev.faultline.protocols.business.BusinessFact;
import dev.faultline.protocols.business.BusinessFact.Gauge;
import dev.faultline.protocols.business.OrderGauges;
import dev.faultline.protocols.business.Plan;
import dev.faultline.protocols.business.StepExecutor;
import dev.faultline.protocols.business.StepLedger;
import dev.faultline.protocols.business.StepLedger.Entry;
import dev.faultline.protocols.business.StepLedger.State;
import dev.faultline.protocols.business.WorkflowDefinition;
import dev.faultline.protocols.client.TimerQueue;
import dev.faultline.protocols.durable.LostWriteException;
import dev.faultline.protocols.durable.Role;
import dev.faultline.protocols.kit.DurableState;
import dev.faultline.protocols.orders.OrdersOperation.Order;
import dev.faultline.protocols.tcc.TccMessage.Cancel;
import dev.faultline.protocols.tcc.TccMessage.Cancelled;
import dev.faultline.protocols.tcc.TccMessage.Confirm;
import dev.faultline.protocols.tcc.TccMessage.Confirmed;
import dev.faultline.protocols.tcc.TccMessage.Inquiry;
import dev.faultline.protocols.tcc.TccMessage.Refused;
import dev.faultline.protocols.tcc.TccMessage.Request;
import dev.faultline.protocols.tcc.TccMessage.Reserved;
import dev.faultline.protocols.tcc.TccMessage.Try;
import dev.faultline.protocols.tcc.TccMessage.Unknown;
import dev.faultline.protocols.transactions.commitment.Txid;
import dev.faultline.values.NodeId;
import java.util.Optional;
import java.util.function.Function;

/** A participant: it hosts services, which reserve and then confirm or cancel on request. */
final class Participant implements Role<TccMessage> {
  private final Context<TccMessage> context;
  private final NodeId coordinator;
  private final TccConfig config;
  private final Plan plan;
  private final TccRules rules;
  private final DurableState<StepLedger.Change> wal;
  private final StepLedger books;
  private final StepExecutor executor;
  private final OrderGauges gauges;
  private final TimerQueue<Txid> expiries;

  /**
   * The coordinator's low-water mark, as received in this incarnation: earlier orders have ended.
   */
  private Txid oldest = new Txid(0, 0);

  /** The number of the last ledger entry that was reported. */
  private long lastReported;

  private boolean ready;

  Participant(
      Context<TccMessage> context,
      NodeId coordinator,
      TccConfig config,
      Plan plan,
      TccRules rules) {
    this.context = context;
    this.coordinator = coordinator;
    this.config = config;
    this.plan = plan;
    this.rules = rules;
    this.books = new StepLedger(config.initialBalance());
    this.wal =
        new DurableState<>(
            context.disk(), config.compactEvery().orElse(0), books::apply, books::snapshot);
    this.executor =
        new StepExecutor(context, books, rules, WorkflowDefinition.ISOLATION, this::write);
    this.gauges = new OrderGauges(context);
    this.expiries = new TimerQueue<>(context, "reservations", this::expire);
  }

  @Override
  public void start() throws LostWriteException {
    wal.recover();
    wal.whenDurable(() -> {
      ready = true;
      for (Entry entry : books.entries()) {
        report(entry);
        updateExpiry(entry.id());
      }
      if (wal.size() > 0) {
        reportGauge();
      }
    });
  }

  @Override
  public void receive(NodeId from, TccMessage message) {
    if (ready && message instanceof Request request) {
      allOverBefore(request.oldest());
      if (!isOver(request.id())) {
        carryOut(request);
      } else if (request instanceof Confirm(Txid id, Txid oldestThen, String step)) {
        // The coordinator may have lost the earlier reply in a crash.
        context.send(coordinator, new Confirmed(id, step));
      }
    }
  }

  /**
   * Advances the low-water mark. A confirmed order ends only when all services have confirmed, so a
   * reservation below the mark belongs to a cancelled order, even if no cancel has arrived.
   */
  private void allOverBefore(Txid first) {
    if (first.compareTo(oldest) > 0) {
      oldest = first;
      executor.undoBefore(first);
      // Entries must be reported before they are dropped; recovery cannot report them later.
      wal.whenDurable(() -> books.allOverBefore(first));
    }
  }

  private boolean isOver(Txid id) {
    return id.compareTo(oldest) < 0 || books.isOver(id);
  }

  private void carryOut(Request request) {
    switch (request) {
      case Try(Txid id, Txid oldest, Order order, String step) -> {
        // An error needs no reply, because the coordinator retries a try after its backoff anyway.
        if (!executor.failsTransiently(id, order, plan.step(step))) {
          answer(
              id, step, () -> executor.carryOut(id, order, plan.step(step)), Participant::replyFor);
        }
      }
      case Confirm(Txid id, Txid oldest, String step) ->
          answer(id, step, () -> executor.settle(id), entry -> new Confirmed(id, step));
      case Cancel(Txid id, Txid oldest, Order order, String step) ->
          answer(
              id,
              step,
              () -> executor.undo(id, order, plan.step(step), false),
              Participant::replyFor);
      case Unknown(Txid id, Txid oldest) -> executor.undo(id);
    }
  }

  /**
   * Executes a request. A duplicate gets the earlier reply, unless that reply still waits for a
   * sync: on a slow disk, many duplicates can arrive meanwhile.
   */
  private void answer(Txid id, String step, Runnable action, Function<Entry, TccMessage> again) {
    Optional<Entry> before = books.entry(id, step);
    action.run();
    before
        .filter(entry -> entry.number() <= lastReported && books.entry(id, step).equals(before))
        .ifPresent(entry -> context.send(coordinator, again.apply(entry)));
  }

  /** Appends a ledger entry, and replies once it is durable. */
  private void write(Entry entry) {
    wal.append(entry);
    updateExpiry(entry.id());
    reportGauge();
    wal.sync(() -> {
      report(entry);
      if (!isOver(entry.id())) {
        context.send(coordinator, replyFor(entry));
      }
    });
  }

  private void report(Entry entry) {
    lastReported = entry.number();
    BusinessFact.of(entry).ifPresent(context::report);
    if (entry.state() == State.SETTLED) {
      context.report(new TccFact.Confirmed(entry.id(), entry.step()));
    }
  }

  private static TccMessage replyFor(Entry entry) {
    return switch (entry.state()) {
      case DONE, STUCK -> new Reserved(entry.id(), entry.step());
      case REFUSED -> new Refused(entry.id(), entry.step());
      case SETTLED -> new Confirmed(entry.id(), entry.step());
      case UNDONE -> new Cancelled(entry.id(), entry.step());
      case LATE, DUPLICATE, RECONCILED, UNRECONCILED ->
          throw new IllegalStateException(
              "a participant must not reply to a late, duplicate or reconciled step, but its ledger entry is "
                  + entry);
    };
  }

  /** Keeps the expiry timer running for as long as the order has a reservation. */
  private void updateExpiry(Txid id) {
    if (books.entries(id).stream().anyMatch(entry -> entry.state() == State.DONE)) {
      expiries.set(id, config.expires());
    } else {
      expiries.cancel(id);
    }
  }

  private void expire(Txid id) {
    if (rules.asksWhenExpired()) {
      context.send(coordinator, new Inquiry(id));
      updateExpiry(id);
    } else {
      executor.undo(id);
    }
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
