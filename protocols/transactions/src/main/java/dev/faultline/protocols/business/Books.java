package dev.faultline.protocols.business;

import dev.faultline.protocols.transactions.commitment.Txid;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * What the services of one server have, and what they did for orders that are not over: the sum of
 * the {@linkplain Entry entries} that the server wrote down.
 */
public final class Books {
  private static final SequencedMap<String, List<Entry>> NONE =
      Collections.unmodifiableSequencedMap(new LinkedHashMap<>());

  private final long opening;

  /** What is left of everything that somebody took from; looked up only. */
  private final Map<String, Long> left = new HashMap<>();

  /** What orders took that are not over and may be undone; looked up only. */
  private final Map<String, Long> unsettled = new HashMap<>();

  /** The lines about each step; the last one holds. */
  private final SortedMap<Txid, SequencedMap<String, List<Entry>>> orders = new TreeMap<>();

  private Txid oldest = new Txid(0, 0);
  private long count;
  private long held;

  /** What became of a step. */
  public enum State {
    /** It was done, and may be undone. */
    DONE,
    /** It was done, and cannot be undone before somebody has mended something. */
    STUCK,
    /** It was done, and the order is completed. */
    SETTLED,
    /** It was not done, and never will be. */
    REFUSED,
    /** It was undone; or had to be before it was done, and now never will be. */
    UNDONE;

    private boolean mayComeBack() {
      return this == DONE || this == STUCK;
    }
  }

  /**
   * How something changed.
   *
   * @param shelf where it is kept
   * @param taken how much the step takes
   * @param found how much there was before
   * @param left how much there is afterwards
   */
  public record Shift(String shelf, long taken, long found, long left) {
    @Override
    public String toString() {
      return shelf + " " + found + " → " + left;
    }
  }

  /**
   * A line of the books.
   *
   * @param number counts the lines, from 1
   * @param oldest all orders before this one were over
   * @param shift empty when the step takes nothing
   */
  public record Entry(
      long number, Txid oldest, Txid id, String step, State state, Optional<Shift> shift)
      implements Change {}

  /** A record of a server's log: an entry, or the totals with which a snapshot ends. */
  public sealed interface Change {}

  private record Totals(
      SortedMap<String, Long> left,
      SortedMap<String, Long> unsettled,
      Txid oldest,
      long count,
      long held)
      implements Change {}

  /**
   * @param opening what there is of everything at first
   */
  public Books(long opening) {
    this.opening = opening;
  }

  /** The next line. */
  Entry next(Txid id, String step, State state, Optional<Shift> shift) {
    return new Entry(count + 1, oldest, id, step, state, shift);
  }

  /** Applies a record of the log. */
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

  /** Returns records that rebuild these books: the entries of open orders, then the totals. */
  public List<Change> snapshot() {
    List<Change> changes = new ArrayList<>(entries());
    changes.add(new Totals(new TreeMap<>(left), new TreeMap<>(unsettled), oldest, count, held));
    return changes;
  }

  /** Takes a line into account. */
  public void enter(Entry entry) {
    count = entry.number();
    allOverBefore(entry.oldest());
    List<Entry> ofStep =
        orders
            .computeIfAbsent(entry.id(), id -> new LinkedHashMap<>())
            .computeIfAbsent(entry.step(), step -> new ArrayList<>(2));
    if (!ofStep.isEmpty()) {
      hold(ofStep.getLast(), -1);
    }
    entry.shift().ifPresent(shift -> left.put(shift.shelf(), shift.left()));
    hold(entry, 1);
    ofStep.add(entry);
  }

  private void hold(Entry entry, int times) {
    if (entry.state().mayComeBack() && entry.shift().isPresent()) {
      Shift shift = entry.shift().get();
      unsettled.merge(shift.shelf(), times * shift.taken(), Long::sum);
      held += times * shift.taken();
    }
  }

  /** All orders before this one are over: nobody will ask about them any more. */
  public void allOverBefore(Txid first) {
    if (first.compareTo(oldest) > 0) {
      oldest = first;
      while (!orders.isEmpty() && orders.firstKey().compareTo(first) < 0) {
        orders.pollFirstEntry();
      }
    }
  }

  /** Is an order over, so that a request about it has come too late? */
  public boolean isOver(Txid id) {
    return id.compareTo(oldest) < 0;
  }

  /** The orders before this one for which something was done that may come back. */
  List<Txid> unsettledBefore(Txid first) {
    return orders.headMap(first).keySet().stream()
        .filter(id -> entries(id).stream().anyMatch(entry -> entry.state().mayComeBack()))
        .toList();
  }

  /** The last word about a step. */
  public Optional<Entry> entry(Txid id, String step) {
    return Optional.ofNullable(steps(id).get(step)).map(List::getLast);
  }

  /** The last word about each step that was asked for. */
  public List<Entry> entries(Txid id) {
    List<Entry> latest = new ArrayList<>();
    for (List<Entry> ofStep : steps(id).values()) {
      latest.add(ofStep.getLast());
    }
    return Collections.unmodifiableList(latest);
  }

  private SequencedMap<String, List<Entry>> steps(Txid id) {
    return orders.getOrDefault(id, NONE);
  }

  /**
   * All lines about orders that are not over, in their order. Whoever comes back reports them: a
   * crash may have come between a line and the report of it.
   */
  public List<Entry> entries() {
    return orders.values().stream()
        .flatMap(steps -> steps.values().stream())
        .flatMap(List::stream)
        .sorted(Comparator.comparingLong(Entry::number))
        .toList();
  }

  /** How much there is. */
  public long left(String shelf) {
    return left.getOrDefault(shelf, opening);
  }

  /** How much of what other orders took may still come back. */
  public long unsettled(String shelf, Txid own) {
    long mine =
        entries(own).stream()
            .filter(entry -> entry.state().mayComeBack())
            .flatMap(entry -> entry.shift().stream())
            .filter(shift -> shift.shelf().equals(shelf))
            .mapToLong(Shift::taken)
            .sum();
    return unsettled.getOrDefault(shelf, 0L) - mine;
  }

  /** How much of everything may still come back. */
  public long held() {
    return held;
  }
}
