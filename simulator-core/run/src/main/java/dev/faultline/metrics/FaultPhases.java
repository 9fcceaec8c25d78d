package dev.faultline.metrics;

import dev.faultline.check.Ending;
import dev.faultline.fault.FaultSpan;
import dev.faultline.history.Latencies;
import dev.faultline.history.OperationSummary.Span;
import dev.faultline.servicelevel.FaultTimeline;
import dev.faultline.servicelevel.PhaseFigures;
import dev.faultline.servicelevel.ServiceLevels;
import dev.faultline.values.NumberFormats;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The figures before, during and after one fault. Each phase is bounded by the start of the
 * measurement and the end of the fault phase; the first and last also by the nearest start or end
 * of another fault.
 */
public final class FaultPhases {
  /** The median of fewer operations can double by chance. */
  public static final int MIN_SAMPLE = 20;

  private static final double NOTABLE_RISE = 2;
  private static final double LASTING_RISE = 1.2;

  /** The normal approximation needs this many operations above the usual percentile. */
  private static final int MIN_SLOWER = 10;

  private static final long MILLISECOND = 1_000_000;

  /** A rise needs this many standard errors more operations above the normal value. */
  private static final int Z_SCORE = 4;

  private final FaultImpact impact;
  private final Ending ending;
  private final ServiceLevels levels;

  /** Computed on first use: it is costly, and needed once for each overlapping fault. */
  private @Nullable Double severityOfRise;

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
   * A latency percentile that is higher than it would be without the fault.
   *
   * @param percent 50 or 99
   */
  public record LatencyRise(int percent, long nanos, long normal) {}

  public FaultPhases(FaultImpact impact, Ending ending) {
    this.impact = impact;
    this.ending = ending;
    this.levels = ClientStatistics.of(ending).serviceLevels();
  }

  /** Returns the measured time in which a fault was active, which can be empty or negative. */
  static Span during(FaultSpan fault, ServiceLevels levels) {
    return new Span(
        Math.max(fault.from(), levels.measuredFrom()),
        Math.min(fault.spent(), levels.faults().until()));
  }

  private Span span(Phase phase) {
    FaultTimeline faults = levels.faults();
    long from = impact.fault().from();
    Span during = during(impact.fault(), levels);
    Span whole =
        switch (phase) {
          case BEFORE -> new Span(faults.changeUpTo(from - 1), from);
          case DURING -> during;
          case AFTER -> new Span(during.to(), faults.changeAfter(during.to()));
        };
    return new Span(Math.max(levels.measuredFrom(), whole.from()), whole.to());
  }

  /** Returns the figures of all operations; empty if the phase has none. */
  public Optional<PhaseFigures> of(Phase phase) {
    return figures(levels, Optional.empty(), span(phase));
  }

  /** Returns the figures of the clients in one of the {@link ServiceLevels#clientRegions}. */
  public Optional<PhaseFigures> of(Phase phase, String region) {
    return figures(levels, Optional.of(region), span(phase));
  }

  private static Optional<PhaseFigures> figures(
      ServiceLevels run, Optional<String> region, Span span) {
    return Optional.of(span)
        .filter(period -> period.from() < period.to())
        .map(period -> PhaseFigures.of(run, region, period.from(), period.to()))
        .filter(figures -> figures.availability().isPresent());
  }

  /** Returns how latency rose while the fault was active, if it doubled. */
  public Optional<LatencyRise> riseDuring() {
    return rise(span(Phase.DURING), span(Phase.BEFORE), NOTABLE_RISE).findFirst();
  }

  /**
   * Returns the squared rise of the mean latency during the fault, times the number of operations.
   * Of overlapping faults, the one whose period matches the rise best has the largest.
   */
  public double severityOfRise() {
    if (severityOfRise == null) {
      Span during = span(Phase.DURING);
      Latencies actual = latencies(levels, during);
      double rise = Math.max(0, actual.mean() - normal(Optional.empty(), during).mean());
      severityOfRise = rise * rise * (double) actual.count();
    }
    return severityOfRise;
  }

  /** Names the fault, and those that were active with it: any of them may have slowed service. */
  public String describeFaults() {
    FaultSpan fault = impact.fault();
    List<FaultSpan> others =
        FaultImpact.of(ending).stream()
            .map(FaultImpact::fault)
            .filter(other -> other.hasActed() && !other.equals(fault))
            .filter(fault::overlaps)
            .toList();
    String named =
        others.stream()
            .map(other -> "the " + other.kind() + " fault at " + NumberFormats.since(other.from()))
            .collect(Collectors.joining(" and "));
    return "the fault at "
        + NumberFormats.since(fault.from())
        + switch (others.size()) {
          case 0 -> "";
          case 1 -> " (while " + named + " was active too)";
          case 2 -> " (while " + named + " were active too)";
          default -> " (while " + others.size() + " other faults were active too)";
        };
  }

  /** Returns whether latency was doubled while the fault was active, even if it was so before. */
  public boolean isSlowDuring() {
    return rise(span(Phase.DURING), new Span(0, 0), NOTABLE_RISE).findAny().isPresent();
  }

  /**
   * Returns how latency was still higher in the second half of the time after the fault, if it was.
   * That half must not be under another fault, which may be the cause.
   */
  public Optional<LatencyRise> lastingRise() {
    Span late = late();
    FaultTimeline faults = levels.faults();
    // An earlier fault that was still active has no time after it in which to report its rise.
    Span before = span(Phase.BEFORE);
    Span reference = faults.isAnyActiveAt(before.from()) ? new Span(0, 0) : before;
    return faults.isAnyActiveAt(late.from())
        ? Optional.empty()
        : rise(late, reference, LASTING_RISE).filter(rise -> isThroughout(late, rise)).findFirst();
  }

  /** One brief stall, such as a failback, can raise the p99 of the whole time. */
  private boolean isThroughout(Span span, LatencyRise rise) {
    long third = (span.to() - span.from()) / 3;
    return LongStream.of(span.from(), span.from() + third, span.to() - third)
        .mapToObj(from -> new Span(from, from + third))
        .allMatch(part -> {
          Latencies actual = latencies(levels, part);
          return actual.count() == 0
              || isHigher(rise.percent(), actual, normal(Optional.empty(), part), LASTING_RISE);
        });
  }

  private Span late() {
    Span after = span(Phase.AFTER);
    return new Span(after.from() + (after.to() - after.from()) / 2, after.to());
  }

  /**
   * Returns a percentile in the second half of the time after the fault, if it had halved by then
   * and was as low as without faults.
   */
  public Optional<Long> settledAt(int percent) {
    Latencies after = latencies(levels, span(Phase.AFTER));
    Latencies late = latencies(levels, late());
    return late.count() > 0
            && isHigher(percent, after, late, NOTABLE_RISE)
            && !isHigher(percent, late, normal(Optional.empty(), late()), LASTING_RISE)
        ? Optional.of(late.percentile(percent))
        : Optional.empty();
  }

  /** A latency that was as high before the fault is due to an earlier one. */
  private Stream<LatencyRise> rise(Span span, Span earlier, double factor) {
    Latencies actual = latencies(levels, span);
    Latencies before = latencies(levels, earlier);
    return IntStream.of(99, 50)
        .filter(percent -> actual.count() * (100 - percent) >= 100)
        .filter(percent -> before.count() == 0 || isHigher(percent, actual, before, factor))
        .mapToObj(percent -> riseOverBaseline(percent, actual, span, factor))
        .flatMap(Optional::stream);
  }

  /** Returns the latencies that a region's clients would have during the fault without it. */
  public Latencies normalDuring(String region) {
    return normal(Optional.of(region), span(Phase.DURING));
  }

  /**
   * Returns the latencies that a span would have without this fault, which are usually those of the
   * baseline. But that also lacks the earlier faults, which may have made the system faster, as a
   * transfer of leadership can. The time before the fault then stands in for a steady baseline.
   */
  private Latencies normal(Optional<String> region, Span span) {
    Latencies baseline = latencies(levels.baseline(), region, span);
    FaultTimeline faults = levels.faults();
    // What an earlier fault gains only while it is active may end at any time.
    if (faults.first() >= impact.fault().from()
        || faults.isAnyActiveAt(span(Phase.BEFORE).from())) {
      return baseline;
    }
    Latencies before = latencies(levels, region, span(Phase.BEFORE));
    Latencies baselineBefore = latencies(levels.baseline(), region, span(Phase.BEFORE));
    boolean wasFaster =
        Stream.of(before, baselineBefore, baseline).allMatch(each -> each.count() >= MIN_SAMPLE)
            && isHigher(50, baselineBefore, before, LASTING_RISE);
    return wasFaster && !isHigher(50, baseline, baselineBefore, LASTING_RISE) ? before : baseline;
  }

  private static Latencies latencies(ServiceLevels run, Span span) {
    return latencies(run, Optional.empty(), span);
  }

  private static Latencies latencies(ServiceLevels run, Optional<String> region, Span span) {
    return figures(run, region, span).map(PhaseFigures::latencies).orElseGet(Latencies::fine);
  }

  private static boolean isHigher(int percent, Latencies actual, Latencies normal, double factor) {
    long nanos = actual.percentile(percent);
    long usual = normal.percentile(percent);
    return (double) nanos >= factor * (double) usual && nanos - usual >= MILLISECOND;
  }

  private Optional<LatencyRise> riseOverBaseline(
      int percent, Latencies actual, Span span, double factor) {
    Latencies normal = normal(Optional.empty(), span);
    if (normal.count() == 0 || !isHigher(percent, actual, normal, factor)) {
      return Optional.empty();
    }
    long usual = normal.percentile(percent);
    double count = (double) actual.count();
    double above = actual.sum(latency -> latency > (double) usual ? 1 : 0);
    double tail = 1 - percent / 100.0;
    double variance = tail * (1 - tail) * (1 / count + 1 / (double) normal.count());
    return above >= MIN_SLOWER && above / count - tail > Z_SCORE * StrictMath.sqrt(variance)
        ? Optional.of(new LatencyRise(percent, actual.percentile(percent), usual))
        : Optional.empty();
  }
}
