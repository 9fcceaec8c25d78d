package dev.faultline.protocols.business;

import dev.faultline.node.Context;
import dev.faultline.protocols.business.Books.Entry;
import dev.faultline.protocols.business.Books.Shift;
import dev.faultline.protocols.business.Books.State;
import dev.faultline.protocols.client.Alarms;
import dev.faultline.protocols.orders.OrdersOperation.Order;
import dev.faultline.protocols.transactions.commitment.Txid;
import dev.faultline.random.Distribution;
import dev.faultline.values.Share;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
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
public final class Desk {
  private final Context<?> context;
  private final Books books;
  private final StepRules rules;
  private final Collection<Countermeasure> countermeasures;
  private final Consumer<Entry> write;

  /** The steps that wait on a {@linkplain Countermeasure#SEMANTIC_LOCK semantic lock}. */
  private final SequencedSet<Request> waiting = new LinkedHashSet<>();

  private final Runnable onStepFinished;

  /** The steps in progress, by order. A crash aborts them. */
  private final SortedMap<Txid, List<Request>> working = new TreeMap<>();

  /** The timers of the steps in progress; null until a step has a duration. */
  private @Nullable Alarms<Request> workTimers;

  private record Request(Txid id, Order order, Step step) {}

  public Desk(
      Context<?> context,
      Books books,
      StepRules rules,
      Collection<Countermeasure> countermeasures,
      Consumer<Entry> write) {
    this(context, books, rules, countermeasures, write, () -> {});
  }

  /**
   * @param write applies a ledger entry and appends it to the log
   * @param onStepFinished runs when a step with a duration finishes
   */
  public Desk(
      Context<?> context,
      Books books,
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
  }

  /** Executes or refuses a step after its duration, unless it has to wait on a semantic lock. */
  public void carryOut(Txid id, Order order, Step step) {
    Request request = new Request(id, order, step);
    if (!waiting.contains(request) && rules.mayCarryOut(stateOf(id, step))) {
      if (step.duration().isPresent()) {
        beginWork(request, step.duration().get());
      } else {
        decide(request);
      }
    }
  }

  private void decide(Request request) {
    if (happensWith(request.step().refuses())) {
      enter(request, State.REFUSED, Optional.empty());
    } else {
      take(request);
    }
  }

  /** Starts a step's duration. A duplicate request neither restarts nor extends it. */
  private void beginWork(Request request, Distribution duration) {
    if (workTimers == null) {
      workTimers = new Alarms<>(context, "step", this::finishWork);
    }
    List<Request> ofOrder = working.computeIfAbsent(request.id(), id -> new ArrayList<>());
    if (!ofOrder.contains(request)) {
      ofOrder.add(request);
      workTimers.set(request, Duration.ofNanos(duration.sample(context.random().nextLong())));
    }
  }

  private void finishWork(Request request) {
    if (stopWork(request) && !books.isOver(request.id())) {
      decide(request);
      onStepFinished.run();
    }
  }

  /** Returns whether the step was in progress. */
  private boolean stopWork(Request request) {
    List<Request> ofOrder = working.get(request.id());
    if (ofOrder == null || !ofOrder.remove(request)) {
      return false;
    }
    if (ofOrder.isEmpty()) {
      working.remove(request.id());
    }
    return true;
  }

  private void abandon(Request request) {
    waiting.remove(request);
    stopWork(request);
  }

  private Optional<State> stateOf(Txid id, Step step) {
    return books.entry(id, step.name()).map(Entry::state);
  }

  private boolean happensWith(Optional<Share> share) {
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
    abandon(new Request(id, order, step));
    if (stateOf(id, step).isEmpty()) {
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
   * Compensates a step; the compensation may fail.
   *
   * @param mended whether the order was resumed, so that the compensation no longer fails
   */
  public void undo(Txid id, Order order, Step step, boolean mended) {
    abandon(new Request(id, order, step));
    Optional<Entry> before = books.entry(id, step.name());
    if (rules.givesBack(before.map(Entry::state))) {
      if (!mended && (isStuck(before) || happensWith(step.sticks()))) {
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
