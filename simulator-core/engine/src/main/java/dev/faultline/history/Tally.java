package dev.faultline.history;

import java.util.AbstractList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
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
 * @param outages in time order
 * @param slots the operation counts over time, at a finer resolution than {@code windows}
 * @param breakdown the operation counts by {@link OperationClass}
 * @param byClass the operations of {@code asked}, by the name of the request's Java class
 */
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
   * The operation counts of a run by how the operations ended ({@link OperationClass}).
   *
   * @param classes the counts of all operations
   * @param clientBusy how many timed out while {@linkplain Operation#isClientBusy queued behind
   *     successful operations}
   * @param anyAnswered whether any operation got a result
   * @param measured the statistics of the operations scheduled after the warm-up
   * @param business the business outcomes of the operations scheduled in each time window
   */
  public record Breakdown(
      ClassCounts classes,
      Outcomes outcomes,
      SortedMap<String, Long> answers,
      long clientBusy,
      boolean anyAnswered,
      OperationStats measured,
      List<Map<BusinessOutcome, Long>> business,
      Disruptions disruptions) {
    private static final Disruptions DEFERRED = new Disruptions(0, 0, List.of());

    /** A copy keeps the source of its original, unless it is given other disruptions. */
    public Breakdown {
      if (business instanceof WithSource list
          && disruptions != DEFERRED
          && !disruptions.equals(list.source.get())) {
        business = list.elements;
      }
    }

    /** Creates counts whose disruptions are computed on first use, which may take a second run. */
    public static Breakdown deferred(
        ClassCounts classes,
        Outcomes outcomes,
        SortedMap<String, Long> answers,
        long clientBusy,
        boolean anyAnswered,
        OperationStats measured,
        List<Map<BusinessOutcome, Long>> business,
        Supplier<Disruptions> source) {
      return new Breakdown(
          classes,
          outcomes,
          answers,
          clientBusy,
          anyAnswered,
          measured,
          new WithSource(business, source),
          DEFERRED);
    }

    /** Returns what computes the disruptions, if they are deferred. */
    public Optional<Supplier<Disruptions>> source() {
      return business instanceof WithSource list ? Optional.of(list.source) : Optional.empty();
    }

    /** Returns the outages, and the losses over time. */
    @Override
    public Disruptions disruptions() {
      return source().map(Supplier::get).orElse(disruptions);
    }

    @Override
    public boolean equals(@Nullable Object other) {
      return other instanceof Breakdown that
          && counts().equals(that.counts())
          && disruptions().equals(that.disruptions());
    }

    @Override
    public int hashCode() {
      return counts().hashCode();
    }

    private List<Object> counts() {
      return List.of(classes, outcomes, answers, clientBusy, anyAnswered, measured, business);
    }
  }

  /** A stable record gains no component, so one of its lists carries the source. */
  private static final class WithSource extends AbstractList<Map<BusinessOutcome, Long>> {
    private final List<Map<BusinessOutcome, Long>> elements;
    private final Supplier<Disruptions> source;

    WithSource(List<Map<BusinessOutcome, Long>> elements, Supplier<Disruptions> source) {
      this.elements = elements;
      this.source = source;
    }

    @Override
    public Map<BusinessOutcome, Long> get(int index) {
      return elements.get(index);
    }

    @Override
    public int size() {
      return elements.size();
    }
  }

  private static final class DeferredOutages extends AbstractList<Span> {
    private final Breakdown breakdown;

    DeferredOutages(Breakdown breakdown) {
      this.breakdown = breakdown;
    }

    @Override
    public Span get(int index) {
      return breakdown.disruptions().outages().get(index);
    }

    @Override
    public int size() {
      return breakdown.disruptions().outages().size();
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

  public Tally {
    answers = Collections.unmodifiableSortedMap(new TreeMap<>(answers));
    windows = List.copyOf(windows);
    byClass = Collections.unmodifiableSortedMap(new TreeMap<>(byClass));
    boolean isDeferred = outages.isEmpty() && breakdown.source().isPresent();
    outages = isDeferred ? new DeferredOutages(breakdown) : List.copyOf(outages);
  }
}
