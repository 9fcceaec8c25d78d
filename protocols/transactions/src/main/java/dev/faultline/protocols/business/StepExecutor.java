package dev.faultline.protocols.business;

import dev.faultline.node.Context;
import dev.faultline.protocols.business.StepLedger.Entry;
import dev.faultline.protocols.business.StepLedger.Shift;
import dev.faultline.protocols.business.StepLedger.State;
import dev.faultline.protocols.orders.OrdersOperation.Order;
import dev.faultline.protocols.transactions.commitment.Txid;
import dev.faultline.values.Share;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The step executor of one server: it executes and compensates the steps of that server's services.
 * Each decision becomes a ledger entry, which the server logs before it replies.
 */
public final class StepExecutor {
  private final Context<?> context;
  private final StepLedger books;
  private final StepRules rules;
  private final Collection<Countermeasure> countermeasures;
  private final Consumer<Entry> write;

  /** The steps that wait on a {@linkplain Countermeasure#SEMANTIC_LOCK semantic lock}. */
  private final SequencedSet<Request> waiting = new LinkedHashSet<>();

  private final Runnable onStepFinished;

  /** The executions that orders wait for. A crash aborts them. */
  private final SortedMap<Txid, List<Execution>> working = new TreeMap<>();

  /** The executions that no order waits for, with the entry that each will make. */
  private final Map<Execution, State> detached = new LinkedHashMap<>();

  /** The timers of all executions; null until a step has a duration. */
  private @Nullable StepTimers<Execution> workTimers;

  private final ReconciliationJob reconciliation;
  private long executions;

  private record Request(Txid id, Order order, Step step) {}

  /**
   * One execution of a request.
   *
   * @param number tells apart executions that can overlap; 0 for a step that has none
   */
  private record Execution(Request request, long number) {}

  public StepExecutor(
      Context<?> context,
      StepLedger books,
      StepRules rules,
      Collection<Countermeasure> countermeasures,
      Consumer<Entry> write) {
    this(context, books, rules, countermeasures, write, () -> {});
  }

  /**
   * @param write applies a ledger entry and appends it to the log
   * @param onStepFinished runs when a step with a duration or a reconciliation job finishes
   */
  public StepExecutor(
      Context<?> context,
      StepLedger books,
      StepRules rules,
      Collection<Countermeasure> countermeasures,
      Consumer<Entry> write,
      Runnable onStepFinished) {
    this.onStepFinished = onStepFinished;
    this.context = context;
    this.books = books;
    this.rules = rules;
    this.countermeasures = List.copyOf(countermeasures);
    this.write = write;
    this.reconciliation =
        new ReconciliationJob(
            context,
            books,
            write,
            () -> {
              retryWaiting();
              onStepFinished.run();
            });
  }

  /** Schedules the reconciliation that an earlier incarnation left. */
  public void recover(Plan plan) {
    books.toReconcile().forEach(effect -> reconciliation.schedule(plan.step(effect.step())));
  }

  /**
   * Draws whether a request for a step that has not begun meets an injected error. The request then
   * has no effect, and must be retried.
   */
  public boolean failsTransiently(Txid id, Order order, Step step) {
    return stateOf(id, step).isEmpty()
        && !isInProgress(id, order, step)
        && context.drawInjectedError();
  }

  /** Returns whether a step is being executed, or waits on a semantic lock. */
  public boolean isInProgress(Txid id, Order order, Step step) {
    return isWorking(id, step) || waiting.contains(new Request(id, order, step));
  }

  /** Executes or refuses a step after its duration, unless it has to wait on a semantic lock. */
  public void carryOut(Txid id, Order order, Step step) {
    Request request = new Request(id, order, step);
    if (!waiting.contains(request) && rules.mayCarryOut(stateOf(id, step))) {
      if (step.duration().isEmpty()) {
        decide(request);
      } else if (!isWorking(id, step)) {
        beginWork(request);
      }
    }
  }

  /**
   * Like {@link #carryOut}, for a request that cannot be recognized as a retry. The first execution
   * to finish counts for the order, and the others are duplicates.
   */
  public void carryOutWithoutKey(Txid id, Order order, Step step) {
    Request request = new Request(id, order, step);
    if (isWorking(id, step)) {
      beginWork(request);
    } else if (stateOf(id, step)
        .filter(state -> state != State.REFUSED && state != State.UNDONE)
        .isEmpty()) {
      carryOut(id, order, step);
    } else if (step.duration().isPresent()) {
      detached.put(startTimer(request), State.DUPLICATE);
    } else {
      takeUnmatched(request, State.DUPLICATE);
    }
  }

  private void decide(Request request) {
    if (happensWith(request.step().refuses(), context)) {
      enter(request, State.REFUSED, Optional.empty());
    } else {
      take(request);
    }
  }

  private void beginWork(Request request) {
    working.computeIfAbsent(request.id(), id -> new ArrayList<>()).add(startTimer(request));
  }

  private Execution startTimer(Request request) {
    if (workTimers == null) {
      workTimers = new StepTimers<>(context, this::finishWork);
    }
    Execution execution =
        new Execution(request, request.step().mayBeUnmatched() ? ++executions : 0);
    workTimers.start(execution, request.step());
    return execution;
  }

  private void finishWork(Execution execution) {
    Request request = execution.request();
    State unmatched = detached.remove(execution);
    if (unmatched != null) {
      takeUnmatched(request, unmatched);
    } else if (executionsOf(request.id(), request.step()).contains(execution)) {
      stopWork(request).stream()
          .filter(other -> !other.equals(execution))
          .forEach(other -> detached.put(other, State.DUPLICATE));
      if (!books.isOver(request.id())) {
        decide(request);
        onStepFinished.run();
      }
    }
  }

  /** Returns whether a step is being executed for an order. */
  public boolean isWorking(Txid id, Step step) {
    return !executionsOf(id, step).isEmpty();
  }

  private List<Execution> executionsOf(Txid id, Step step) {
    List<Execution> ofOrder = working.get(id);
    return ofOrder == null
        ? List.of()
        : ofOrder.stream()
            .filter(each -> each.request().step().name().equals(step.name()))
            .toList();
  }

  /** Returns the executions of a request, for which its order no longer waits. */
  private List<Execution> stopWork(Request request) {
    List<Execution> stopped = executionsOf(request.id(), request.step());
    working.computeIfPresent(
        request.id(),
        (id, ofOrder) -> {
          ofOrder.removeAll(stopped);
          return ofOrder.isEmpty() ? null : ofOrder;
        });
    return stopped;
  }

  /**
   * Gives up a step, whose work goes on if it is not cancellable. Returns false if its status is
   * queried and it is still in progress, so that the caller has to ask again.
   */
  private boolean abandon(Request request) {
    Step step = request.step();
    if (step.queriesStatus() && isWorking(request.id(), step)) {
      return false;
    }
    waiting.remove(request);
    List<Execution> stopped = stopWork(request);
    if (!step.isCancellable()) {
      stopped.forEach(execution -> detached.put(execution, State.LATE));
    } else if (!step.hasIdempotencyKey()) {
      detached.keySet().removeIf(execution -> execution.request().equals(request));
    }
    return true;
  }

  /** Ends an execution that no order waits for. If the step refuses, it leaves no entry. */
  private void takeUnmatched(Request request, State state) {
    Step step = request.step();
    Optional<String> shelf = step.shelf(request.order());
    long found = shelf.map(books::left).orElse(0L);
    long wanted = step.take().map(Amount::count).orElse(0L);
    if (found >= wanted && !happensWith(step.refuses(), context)) {
      enter(request, state, shelf.map(each -> new Shift(each, wanted, found, found - wanted)));
      reconciliation.schedule(step);
    }
  }

  private Optional<State> stateOf(Txid id, Step step) {
    return books.entry(id, step.name()).map(Entry::state);
  }

  static boolean happensWith(Optional<Share> share, Context<?> context) {
    return share.isPresent() && context.random().nextDouble() < share.get().value();
  }

  private void take(Request request) {
    Optional<String> shelf = request.step().shelf(request.order());
    long found = shelf.map(books::left).orElse(0L);
    long wanted = request.step().take().map(Amount::count).orElse(0L);
    if (found >= wanted) {
      enter(request, State.DONE, shelf.map(each -> new Shift(each, wanted, found, found - wanted)));
    } else if (takes(Countermeasure.SEMANTIC_LOCK)
        && found + books.unsettled(shelf.orElseThrow(), request.id()) >= wanted) {
      waiting.add(request);
    } else {
      enter(request, State.REFUSED, shelf.map(each -> new Shift(each, 0, found, found)));
    }
  }

  private boolean takes(Countermeasure measure) {
    return rules.takes(measure, countermeasures);
  }

  /** Refuses a step of an abandoned order, unless the step already has an entry. */
  public void refuse(Txid id, Order order, Step step) {
    if (abandon(new Request(id, order, step)) && stateOf(id, step).isEmpty()) {
      enter(id, step, State.REFUSED, Optional.empty());
    }
  }

  /** Retries the waiting steps, after another order has settled or was compensated. */
  private void retryWaiting() {
    List<Request> all = List.copyOf(waiting);
    waiting.clear();
    all.forEach(this::take);
  }

  /**
   * Compensates a step; the compensation may fail. It does nothing while a step whose status is
   * queried {@linkplain #isWorking is in progress}.
   *
   * @param isResumed whether the order was resumed, so that the compensation no longer fails
   */
  public void undo(Txid id, Order order, Step step, boolean isResumed) {
    if (!abandon(new Request(id, order, step))) {
      return;
    }
    Optional<Entry> before = books.entry(id, step.name());
    if (rules.givesBack(before.map(Entry::state))) {
      if (!isResumed && (isStuck(before) || happensWith(step.undoFails(), context))) {
        before
            .filter(entry -> !isStuck(before))
            .ifPresent(entry -> enter(id, step, State.STUCK, entry.shift().map(this::unchanged)));
      } else {
        enter(
            id,
            step,
            State.UNDONE,
            step.shelf(order)
                .map(shelf -> refund(shelf, step.take().orElseThrow().count(), before)));
      }
    } else if (before.isEmpty()) {
      enter(id, step, State.UNDONE, Optional.empty());
    }
    retryWaiting();
  }

  private static boolean isStuck(Optional<Entry> entry) {
    return entry.filter(each -> each.state() == State.STUCK).isPresent();
  }

  private Shift unchanged(Shift shift) {
    return new Shift(shift.shelf(), shift.taken(), shift.found(), books.left(shift.shelf()));
  }

  private Shift refund(String shelf, long taken, Optional<Entry> before) {
    long now = books.left(shelf);
    Optional<Shift> then = before.flatMap(Entry::shift);
    boolean unchanged = then.filter(shift -> shift.left() == now).isPresent();
    boolean writesBack =
        !takes(Countermeasure.COMMUTATIVE_UPDATE) && (unchanged || !takes(Countermeasure.RE_READ));
    long left = writesBack ? then.map(Shift::found).orElse(now) : now + taken;
    return new Shift(shelf, taken, now, left);
  }

  /** Compensates all executed steps of an order, given only its id. */
  public void undo(Txid id) {
    waiting.removeIf(request -> request.id().equals(id));
    working.remove(id);
    for (Entry entry : books.entries(id)) {
      if (rules.givesBack(Optional.of(entry.state()))) {
        Optional<Shift> refund =
            entry.shift().map(shift -> refund(shift.shelf(), shift.taken(), Optional.of(entry)));
        write.accept(books.next(id, entry.step(), State.UNDONE, refund));
      }
    }
    retryWaiting();
  }

  /** Compensates the unsettled steps of all orders with ids below {@code first}. */
  public void undoBefore(Txid first) {
    waiting.removeIf(request -> request.id().compareTo(first) < 0);
    working.headMap(first).clear();
    books.unsettledBefore(first).forEach(this::undo);
  }

  /** Marks the steps of a completed order as final. */
  public void settle(Txid id) {
    for (Entry entry : books.entries(id)) {
      if (entry.state() == State.DONE) {
        write.accept(books.next(id, entry.step(), State.SETTLED, Optional.empty()));
      }
    }
    retryWaiting();
  }

  private void enter(Request request, State state, Optional<Shift> shift) {
    enter(request.id(), request.step(), state, shift);
  }

  private void enter(Txid id, Step step, State state, Optional<Shift> shift) {
    write.accept(books.next(id, step.name(), state, shift));
  }

  public long waiting() {
    return waiting.size();
  }
}
