package dev.faultline.history;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A summary of the operations of a fault phase, for runs that keep no history.
 *
 * @param outcomes the outcomes of all operations
 * @param answers how often each {@link Counted} result was returned
 * @param asked how many operations were scheduled after the warm-up and count for availability
 * @param latencies the latencies of the successful operations among {@code asked}
 * @param neverStarted how many operations were scheduled after the warm-up and never started
 * @param windows the operation counts per time window, the warm-up included
 * @param breakdown the operation counts by {@link OperationClass}
 * @param byClass the operations of {@code asked}, by the name of the request's Java class
 */
public record OperationSummary(
    Outcomes outcomes,
    SortedMap<String, Long> answers,
    long asked,
    Latencies latencies,
    long neverStarted,
    List<Window> windows,
    SortedMap<String, Served> byClass,
    Breakdown breakdown) {

  /**
   * The operation counts of a run by how the operations ended ({@link OperationClass}).
   *
   * @param classes the counts of all operations
   * @param clientBusy how many timed out while {@linkplain Operation#isClientBusy queued behind
   *     successful operations}
   * @param anyAnswered whether any operation got a result
   * @param measured the statistics of the operations scheduled after the warm-up
   * @param business the business outcomes of the operations scheduled in each time window
   * @param source computes the disruptions, and returns the same on each call
   */
  public record Breakdown(
      ClassCounts classes,
      Outcomes outcomes,
      SortedMap<String, Long> answers,
      long clientBusy,
      boolean anyAnswered,
      OperationStats measured,
      List<Map<BusinessOutcome, Long>> business,
      Supplier<Disruptions> source) {

    /** Returns the outages, and the losses over time. The first call may simulate the baseline. */
    public Disruptions computeDisruptions() {
      return source.get();
    }

    @Override
    public boolean equals(@Nullable Object other) {
      return other instanceof Breakdown that
          && counts().equals(that.counts())
          && computeDisruptions().equals(that.computeDisruptions());
    }

    @Override
    public int hashCode() {
      return counts().hashCode();
    }

    private List<Object> counts() {
      return List.of(classes, outcomes, answers, clientBusy, anyAnswered, measured, business);
    }
  }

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

  public OperationSummary {
    answers = Collections.unmodifiableSortedMap(new TreeMap<>(answers));
    windows = List.copyOf(windows);
    byClass = Collections.unmodifiableSortedMap(new TreeMap<>(byClass));
  }
}
