package dev.faultline.protocols.business;

import dev.faultline.protocols.transactions.commitment.Txid;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The step ledger of one server: the balances of its services, and an {@linkplain Entry entry} for
 * each state change of a step in an unfinished order.
 */
public final class StepLedger {
  private static final SequencedMap<String, List<Entry>> NONE =
      Collections.unmodifiableSequencedMap(new LinkedHashMap<>());

  private final long initialBalance;

  /** The current value of each balance that has been used; never iterated. */
  private final Map<String, Long> left = new HashMap<>();

  /** For each balance, the amount that compensations may still add back; never iterated. */
  private final Map<String, Long> unsettled = new HashMap<>();

  /**
   * The ledger entries by order id and step name. The last entry of a step is its current state.
   */
  private final SortedMap<Txid, SequencedMap<String, List<Entry>>> orders = new TreeMap<>();

  /** All entries that are outside their orders; the low-water mark does not apply to them. */
  private final List<Entry> unmatched = new ArrayList<>();

  /** The late and duplicate executions that reconciliation has not handled, oldest first. */
  private final Deque<Entry> toReconcile = new ArrayDeque<>();

  private Txid oldest = new Txid(0, 0);
  private long count;
  private long held;

  public enum State {
    /** Executed, and may still be compensated. */
    DONE,
    /** Executed, and its compensation fails until the order is resumed. */
    STUCK,
    /** Executed, and the order is completed. */
    SETTLED,
    /** Refused, and will never be executed. */
    REFUSED,
    /** Compensated; or the compensation arrived first, and the step will never be executed. */
    UNDONE,
    /** Executed after its order gave it up. */
    LATE,
    /** Executed once more, for a retry without an idempotency key. */
    DUPLICATE,
    /** The oldest late or duplicate execution of the step was compensated by reconciliation. */
    RECONCILED,
    /** That compensation failed, and is left to an operator. */
    UNRECONCILED;

    /** Returns whether the entry is outside its order, whose state it leaves unchanged. */
    public boolean isUnmatched() {
      return this == LATE || this == DUPLICATE || this == RECONCILED || this == UNRECONCILED;
    }

    private boolean isReversible() {
      return this == DONE || this == STUCK;
    }
  }

  /**
   * A change of a balance.
   *
   * @param shelf the key of the balance
   * @param taken the amount that the step takes
   * @param found the balance before
   * @param left the balance afterwards
   */
  public record Shift(String shelf, long taken, long found, long left) {
    @Override
    public String toString() {
      return shelf + " " + found + " → " + left;
    }
  }

  /**
   * A ledger entry.
   *
   * @param number counts the entries, from 1
   * @param oldest the low-water mark when it was written: all earlier orders had ended
   * @param shift empty if the step takes nothing
   */
  public record Entry(
      long number, Txid oldest, Txid id, String step, State state, Optional<Shift> shift)
      implements Change {}

  /** A write-ahead log record: a ledger entry, or the totals at the end of a snapshot. */
  public sealed interface Change {}

  private record Totals(
      SortedMap<String, Long> left,
      SortedMap<String, Long> unsettled,
      Txid oldest,
      long count,
      long held)
      implements Change {}

  public StepLedger(long initialBalance) {
    this.initialBalance = initialBalance;
  }

  /** Creates the next entry without applying it. */
  Entry next(Txid id, String step, State state, Optional<Shift> shift) {
    return new Entry(count + 1, oldest, id, step, state, shift);
  }

  public void apply(Change change) {
    switch (change) {
      case Entry entry -> enter(entry);
      case Totals totals -> {
        left.putAll(totals.left());
        unsettled.putAll(totals.unsettled());
        oldest = totals.oldest();
        count = totals.count();
        held = totals.held();
      }
    }
  }

  /** Returns log records that rebuild this ledger: the entries of open orders, then the totals. */
  public List<Change> snapshot() {
    List<Change> changes = new ArrayList<>(entries());
    changes.add(new Totals(new TreeMap<>(left), new TreeMap<>(unsettled), oldest, count, held));
    return changes;
  }

  public void enter(Entry entry) {
    count = entry.number();
    allOverBefore(entry.oldest());
    entry.shift().ifPresent(shift -> left.put(shift.shelf(), shift.left()));
    if (entry.state().isUnmatched()) {
      enterUnmatched(entry);
      return;
    }
    List<Entry> history =
        orders
            .computeIfAbsent(entry.id(), id -> new LinkedHashMap<>())
            .computeIfAbsent(entry.step(), step -> new ArrayList<>(2));
    if (!history.isEmpty()) {
      hold(history.getLast(), -1);
    }
    hold(entry, 1);
    history.add(entry);
  }

  private void enterUnmatched(Entry entry) {
    unmatched.add(entry);
    if (entry.state() == State.LATE || entry.state() == State.DUPLICATE) {
      toReconcile.add(entry);
    } else {
      toReconcile.stream()
          .filter(open -> open.id().equals(entry.id()) && open.step().equals(entry.step()))
          .findFirst()
          .ifPresent(toReconcile::remove);
    }
  }

  /**
   * Returns the late and duplicate executions that reconciliation has not handled, oldest first.
   */
  public Collection<Entry> toReconcile() {
    return Collections.unmodifiableCollection(toReconcile);
  }

  private void hold(Entry entry, int times) {
    if (entry.state().isReversible() && entry.shift().isPresent()) {
      Shift shift = entry.shift().get();
      unsettled.merge(shift.shelf(), times * shift.taken(), Long::sum);
      held += times * shift.taken();
    }
  }

  /** Advances the low-water mark, and drops the entries of earlier orders. */
  public void allOverBefore(Txid first) {
    if (first.compareTo(oldest) > 0) {
      oldest = first;
      while (!orders.isEmpty() && orders.firstKey().compareTo(first) < 0) {
        orders.pollFirstEntry();
      }
    }
  }

  /** Returns whether an order is below the low-water mark, so that requests for it are stale. */
  public boolean isOver(Txid id) {
    return id.compareTo(oldest) < 0;
  }

  /**
   * Returns the orders with ids below {@code first} that still have a step to compensate or settle.
   */
  List<Txid> unsettledBefore(Txid first) {
    return orders.headMap(first).keySet().stream()
        .filter(id -> entries(id).stream().anyMatch(entry -> entry.state().isReversible()))
        .toList();
  }

  public Optional<Entry> entry(Txid id, String step) {
    return Optional.ofNullable(steps(id).get(step)).map(List::getLast);
  }

  /** Returns the latest entry of each step of an order. */
  public List<Entry> entries(Txid id) {
    List<Entry> latest = new ArrayList<>();
    for (List<Entry> history : steps(id).values()) {
      latest.add(history.getLast());
    }
    return Collections.unmodifiableList(latest);
  }

  private SequencedMap<String, List<Entry>> steps(Txid id) {
    return orders.getOrDefault(id, NONE);
  }

  /**
   * Returns the unmatched entries and those of all unfinished orders, in sequence. A restarted
   * server reports them, because it may have crashed between logging an entry and reporting it.
   */
  public List<Entry> entries() {
    Stream<Entry> ofOrders =
        orders.values().stream().flatMap(steps -> steps.values().stream()).flatMap(List::stream);
    return Stream.concat(ofOrders, unmatched.stream())
        .sorted(Comparator.comparingLong(Entry::number))
        .toList();
  }

  public long left(String shelf) {
    return left.getOrDefault(shelf, initialBalance);
  }

  /**
   * Returns how much the compensations of orders other than {@code own} may still add back to a
   * balance.
   */
  public long unsettled(String shelf, Txid own) {
    long mine =
        entries(own).stream()
            .filter(entry -> entry.state().isReversible())
            .flatMap(entry -> entry.shift().stream())
            .filter(shift -> shift.shelf().equals(shelf))
            .mapToLong(Shift::taken)
            .sum();
    return unsettled.getOrDefault(shelf, 0L) - mine;
  }

  /** Returns how much compensations may still add back to all balances. */
  public long held() {
    return held;
  }
}
