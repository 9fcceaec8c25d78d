package dev.faultline.history;

import dev.faultline.work.Period;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.apiguardian.api.API;

/**
 * A summary of the operations of a fault phase, for runs that keep no history.
 *
 * @param outcomes the outcomes of all operations
 * @param answers how often each {@link Counted} result came
 * @param asked how many were scheduled after the warm-up and count for availability
 * @param latencies of those of them that succeeded
 * @param neverStarted how many of them were scheduled after the warm-up and never started
 * @param windows over time, the warm-up included
 * @param outages in order
 * @param slots the counts over time, at a finer resolution than {@code windows}
 * @param breakdown the counts by the classes of the ledger
 * @param byClass those of {@code asked}, by the name of the class of the operation
 */
@API(status = API.Status.STABLE)
public record Tally(
    Outcomes outcomes,
    SortedMap<String, Long> answers,
    long asked,
    Latencies latencies,
    long neverStarted,
    List<Window> windows,
    List<Span> outages,
    Slots slots,
    SortedMap<String, Served> byClass,
    Breakdown breakdown) {

  /**
   * The operations by class.
   *
   * @param classes of all of them
   * @param clientBusy how many timed out while {@linkplain Operation#isClientBusy queued behind
   *     successes}
   * @param anyAnswered whether any got a result
   * @param measured those that were scheduled after the warm-up
   * @param business the business outcomes of those that were scheduled in each window
   */
  public record Breakdown(
      ClassCounts classes,
      Outcomes outcomes,
      SortedMap<String, Long> answers,
      long clientBusy,
      boolean anyAnswered,
      OperationStats measured,
      List<Map<BusinessOutcome, Long>> business,
      Disruptions disruptions) {}

  /**
   * How operations ended.
   *
   * @param ok succeeded, or refused by the business
   * @param clientBusy never started, though all that their client did meanwhile succeeded, or still
   *     queued when the load ended
   */
  public record Outcomes(long ok, long failed, long unknown, long clientBusy) {
    public long total() {
      return ok + failed + unknown + clientBusy;
    }
  }

  /**
   * The operations of one time window.
   *
   * @param due how many were scheduled in it and count for availability
   * @param latencies of those of them that succeeded, then or later
   * @param completed how many succeeded in it, whenever they were scheduled
   */
  public record Window(long due, Latencies latencies, long completed) {}

  /** The number of scheduled operations, at least one, and how many of them succeeded. */
  public record Served(long due, long succeeded) {
    /** Returns the success ratio, in [0, 1]. */
    public double share() {
      return (double) succeeded / due;
    }
  }

  /** A time interval in virtual nanoseconds. */
  public record Span(long from, long to) {}

  public Tally {
    answers = Collections.unmodifiableSortedMap(new TreeMap<>(answers));
    windows = List.copyOf(windows);
    byClass = Collections.unmodifiableSortedMap(new TreeMap<>(byClass));
    outages = List.copyOf(outages);
  }

  /** Creates a summary without counts by class or data for fault impacts. */
  public Tally(
      Outcomes outcomes,
      SortedMap<String, Long> answers,
      long asked,
      Latencies latencies,
      long neverStarted,
      List<Window> windows,
      List<Span> outages,
      Slots slots,
      SortedMap<String, Served> byClass) {
    this(
        outcomes,
        answers,
        asked,
        latencies,
        neverStarted,
        windows,
        outages,
        slots,
        byClass,
        new Breakdown(
            new ClassCounts(),
            outcomes,
            answers,
            outcomes.clientBusy(),
            outcomes.ok() > 0,
            new OperationStats(new ClassCounts(), latencies, Latencies.fine()),
            Collections.nCopies(windows.size(), Map.of()),
            new Disruptions(0, 0, outages)));
  }

  /** Creates a summary without slots or classes, for a fault-free run. */
  public Tally(
      Outcomes outcomes,
      SortedMap<String, Long> answers,
      long asked,
      Latencies latencies,
      long neverStarted,
      List<Window> windows,
      List<Span> outages) {
    this(
        outcomes,
        answers,
        asked,
        latencies,
        neverStarted,
        windows,
        outages,
        new Slots(Period.NEVER),
        new TreeMap<>());
  }
}
