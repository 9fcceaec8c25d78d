package dev.faultline.metrics;

import dev.faultline.check.Ending;
import dev.faultline.history.Tally.Span;
import dev.faultline.servicelevel.FaultTimeline;
import dev.faultline.servicelevel.OperationSubject;
import dev.faultline.servicelevel.PhaseFigures;
import dev.faultline.servicelevel.ServiceLevels;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The figures before, during and after one fault. Each phase is bounded by the warm-up and the end
 * of the fault phase; the first and last also by the nearest start or end of another fault.
 */
public final class FaultPhases {
  /** A percentile has risen if it is this many times its normal value, and a millisecond more. */
  private static final double NOTABLE_RISE = 1.2;

  private static final long MILLISECOND = 1_000_000;

  /** A rise needs this many standard errors more operations above the normal value. */
  private static final int Z_SCORE = 4;

  private final FaultImpact impact;
  private final ServiceLevels levels;
  private final long warmUp;

  /** A part of the run, relative to a fault. */
  public enum Phase {
    BEFORE,
    DURING,
    AFTER;

    public String key() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /**
   * A latency percentile that is higher than at the same time without faults.
   *
   * @param percent 50 or 99
   */
  public record LatencyRise(int percent, long nanos, long withoutFaults) {}

  public FaultPhases(FaultImpact impact, Ending ending) {
    this.impact = impact;
    this.levels = Traffic.of(ending).serviceLevels();
    this.warmUp = ending.readings().period().from();
  }

  private Span span(Phase phase) {
    FaultTimeline faults = levels.faults();
    long from = impact.fault().from();
    long end = Math.min(impact.fault().spent(), faults.until());
    Span whole =
        switch (phase) {
          case BEFORE -> new Span(faults.changeUpTo(from - 1), from);
          case DURING -> new Span(from, end);
          case AFTER -> new Span(end, faults.changeAfter(end));
        };
    return new Span(Math.max(warmUp, whole.from()), whole.to());
  }

  /** Returns the figures of all operations; empty if the phase has none. */
  public Optional<PhaseFigures> of(Phase phase) {
    return figures(levels, OperationSubject.ALL, span(phase));
  }

  /** Returns the figures of the clients in one of the {@link ServiceLevels#clientRegions}. */
  public Optional<PhaseFigures> of(Phase phase, String region) {
    OperationSubject clients =
        new OperationSubject(Optional.empty(), Optional.empty(), Optional.of(region));
    return figures(levels, clients, span(phase));
  }

  /** An operation that is open when a fault starts, and is then lost, counts from that start. */
  private static Optional<PhaseFigures> figures(
      ServiceLevels run, OperationSubject subject, Span span) {
    if (span.from() >= span.to()) {
      return Optional.empty();
    }
    FaultTimeline faults = run.faults();
    long taken =
        faults.startsAt(span.from())
            ? run.lostWhileOpenAt(subject, faults.changeUpTo(span.from() - 1), span.from())
            : 0;
    long given =
        faults.startsAt(span.to())
            ? run.lostWhileOpenAt(
                subject, Math.max(span.from(), faults.changeUpTo(span.to() - 1)), span.to())
            : 0;
    return Optional.of(run.figures(subject, span.from(), span.to()).withMoreLost(taken - given))
        .filter(figures -> figures.availability().isPresent());
  }

  /** Returns how latency rose while the fault was active, if it did. */
  public Optional<LatencyRise> riseDuring() {
    return rise(span(Phase.DURING));
  }

  /**
   * Returns how latency was still higher in the second half of the time after the fault, if it was.
   * That half must not be under another fault, which may be the cause.
   */
  public Optional<LatencyRise> lastingRise() {
    Span after = span(Phase.AFTER);
    Span late = new Span(after.from() + (after.to() - after.from()) / 2, after.to());
    return levels.faults().isAnyActiveAt(late.from()) ? Optional.empty() : rise(late);
  }

  private Optional<LatencyRise> rise(Span span) {
    return figures(levels, OperationSubject.ALL, span)
        .flatMap(actual ->
            figures(levels.baseline(), OperationSubject.ALL, span)
                .flatMap(normal ->
                    Stream.of(99, 50)
                        .flatMap(percent -> rise(percent, actual, normal).stream())
                        .findFirst()));
  }

  private static Optional<LatencyRise> rise(int percent, PhaseFigures actual, PhaseFigures normal) {
    if (actual.latencies().count() == 0 || normal.latencies().count() == 0) {
      return Optional.empty();
    }
    long nanos = actual.latencies().percentile(percent);
    long usual = normal.latencies().percentile(percent);
    double count = (double) actual.latencies().count();
    double tail = 1 - percent / 100.0;
    double above = actual.latencies().sum(latency -> latency > (double) usual ? 1 : 0) / count;
    double variance = tail * (1 - tail) * (1 / count + 1 / (double) normal.latencies().count());
    boolean hasRisen =
        (double) nanos >= NOTABLE_RISE * (double) usual
            && nanos - usual >= MILLISECOND
            && above - tail > Z_SCORE * StrictMath.sqrt(variance);
    return hasRisen ? Optional.of(new LatencyRise(percent, nanos, usual)) : Optional.empty();
  }
}
