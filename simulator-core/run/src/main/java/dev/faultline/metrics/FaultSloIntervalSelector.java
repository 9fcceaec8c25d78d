package dev.faultline.metrics;

import dev.faultline.check.Ending;
import dev.faultline.check.Validation;
import dev.faultline.check.Verdict;
import dev.faultline.history.Disruptions;
import dev.faultline.history.OperationSummary.Span;
import dev.faultline.servicelevel.FaultTimeline;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/**
 * Selects the time intervals on which a per-fault SLO gate ({@code during: faults}) is evaluated,
 * and finds what they leave out.
 */
record FaultSloIntervalSelector(
    Validation gate, SloGateIntervalEvaluator reader, List<FaultImpact> impacts, Ending ending) {
  /** The shortest interval to evaluate, in nanoseconds; less has too few operations for a ratio. */
  private static final long MIN_INTERVAL = 1_000_000_000;

  private long measuredFrom() {
    return ClientStatistics.of(ending).serviceLevels().measuredFrom();
  }

  Stream<Span> spans() {
    FaultTimeline faults = ClientStatistics.of(ending).serviceLevels().faults();
    return impacts.stream()
        .flatMap(impact ->
            Stream.concat(
                spans(impact, impact.until(), faults.startAfter(impact.until() - 1)),
                duringFault(impact)));
  }

  private Stream<Span> spans(FaultImpact impact, long until, long next) {
    long from = Math.max(measuredFrom(), impact.fault().from());
    Span period = new Span(from, Math.max(measuredFrom(), until));
    Span extended = new Span(from, Math.max(measuredFrom(), slowUntil(until, next)));
    // A looser limit extends it less, so a pass must not rest on the extension alone.
    boolean isOmitted =
        extended.equals(period)
            || (reader.read(period).isEmpty()
                && reader.read(extended).filter(it -> it.verdict() == Verdict.PASS).isPresent());
    return isOmitted ? Stream.of(period) : Stream.of(period, extended);
  }

  /** Extends a latency gate's interval while responses stay slow, which alone is no service dip. */
  private long slowUntil(long until, long next) {
    if (!(gate instanceof LatencyThreshold latency)) {
      return until;
    }
    ToLongFunction<Disruptions.Bucket> slow =
        bucket ->
            reader
                .dueIn(bucket.from(), bucket.to())
                .filter(entry ->
                    entry.succeeded() && !latency.threshold().admits((double) entry.latency()))
                .count();
    double share = Math.min(Disruptions.SLOW_SHARE, latency.tolerated());
    return ClientStatistics.of(ending).computeDisruptions().slowUntil(until, next, slow, share);
  }

  /** Returns the fault's own duration as an interval, which a long recovery cannot dilute. */
  private Stream<Span> duringFault(FaultImpact impact) {
    long from = impact.fault().from();
    Span span =
        new Span(
            Math.max(measuredFrom(), from), Math.max(impact.fault().spent(), from + MIN_INTERVAL));
    return span.from() < span.to() && span.to() < impact.until() ? Stream.of(span) : Stream.empty();
  }

  /** Returns the first loss that no interval covers, although it may miss the limit. */
  Optional<String> missingEvidence() {
    return faultInWarmUp().or(this::dipOfNoFault);
  }

  /** Returns the first reason why a pass is weak evidence. */
  Optional<String> warning(RequiredSampleSize sample) {
    return dilution()
        .or(() -> sample.shortfall(operations(), "operations during the faults", "workload.rate"));
  }

  /** Counts the operations that the gate evaluates, each once although intervals overlap. */
  private long operations() {
    long operations = 0;
    long counted = 0;
    for (Span span : spans().sorted(Comparator.comparingLong(Span::from)).toList()) {
      if (span.to() > counted) {
        Span rest = new Span(Math.max(counted, span.from()), span.to());
        operations += reader.read(rest).map(SloGateMeasurement::operations).orElse(0L);
        counted = span.to();
      }
    }
    return operations;
  }

  private Optional<String> faultInWarmUp() {
    return impacts.stream()
        .filter(impact -> impact.until() <= measuredFrom() && impact.lost() > 0)
        .findFirst()
        .map(impact ->
            impact.describe()
                + " lost operations in the warm-up, which is not measured; lower measure.from");
  }

  /** The run without faults lacks such a dip, so it may be the late effect of one. */
  private Optional<String> dipOfNoFault() {
    return FaultImpactAnalysis.of(ending).stream()
        .flatMap(analysis -> analysis.unexplained().stream())
        .map(dip -> new Span(dip.from(), Math.max(dip.to(), dip.from() + MIN_INTERVAL)))
        .flatMap(span -> reader.read(span).stream())
        .filter(reading -> reading.verdict() != Verdict.PASS)
        .findFirst()
        .map(reading ->
            reading.words()
                + " in a dip that is attributed to no fault, perhaps a late effect; use window instead of during");
  }

  /**
   * Returns a warning if a fault lasts to the end of the run and the threshold is missed before the
   * service recovers. The healthy time after that would hide the miss.
   */
  private Optional<String> dilution() {
    return impacts.stream()
        .filter(impact -> impact.fault().spent() >= ending.duration())
        .flatMap(impact -> {
          long back = impact.fault().from() + impact.recover().nanos();
          return spans(impact, back, ending.duration())
              .flatMap(span -> reader.read(span).stream())
              .filter(reading -> reading.verdict() == Verdict.VIOLATION)
              .map(SloGateMeasurement::words)
              .map(words ->
                  impact.describe()
                      + " was still active when the run ended, which dilutes the figure ("
                      + words
                      + "); end the fault sooner, or use window");
        })
        .findFirst();
  }
}
