package dev.faultline.metrics;

import dev.faultline.check.Ending;
import dev.faultline.check.Validation;
import dev.faultline.check.Verdict;
import dev.faultline.check.WorstSpan;
import dev.faultline.history.Disruptions;
import dev.faultline.history.LedgerEntry;
import dev.faultline.history.OperationStats;
import dev.faultline.history.Readings;
import dev.faultline.history.Tally.Span;
import dev.faultline.values.Require;
import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * A gate that has to hold in every window of a run, or during every fault, so that a longer run
 * cannot dilute it.
 *
 * @param gate an {@link AvailabilityThreshold} or a {@link LatencyThreshold}
 * @param window the length of the sliding window; empty for the stretch of each fault
 */
public record ScopedThreshold(Validation gate, Optional<Duration> window) implements Validation {
  /** A window slides by this fraction of its length, so no boundary halves an incident. */
  private static final int STEPS = 10;

  /** A shorter part of a stretch has too few operations for a share; nanoseconds. */
  private static final long SHORTEST_SPAN = 1_000_000_000;

  private static final Comparator<GateReading> SEVERITY =
      Comparator.comparing((GateReading reading) -> reading.verdict() == Verdict.VIOLATION)
          .thenComparing(reading -> reading.verdict() == Verdict.UNDECIDED)
          .thenComparingDouble(GateReading::severity);

  public ScopedThreshold {
    if (!(gate instanceof AvailabilityThreshold || gate instanceof LatencyThreshold)) {
      throw new IllegalArgumentException("expected availability or latency, got " + gate.name());
    }
    window.ifPresent(length -> Require.positive("window", length));
  }

  /** The gate itself, with or without a scope around it. */
  public static Validation unscoped(Validation check) {
    return check instanceof ScopedThreshold scoped ? scoped.gate() : check;
  }

  @Override
  public String name() {
    return gate.name() + (window.isPresent() ? ".window" : ".faults");
  }

  @Override
  public Judgement judge(Ending ending) {
    Readings readings = ending.readings();
    NavigableMap<Long, List<LedgerEntry>> byDue =
        ending.history().stream()
            .filter(operation -> readings.period().contains(operation.intended()))
            .collect(
                Collectors.groupingBy(
                    operation -> operation.intended(),
                    TreeMap::new,
                    Collectors.mapping(readings.ledger()::entryOf, Collectors.toList())));
    OmittedLoad omitted = OmittedLoad.of(ending);
    Gate limit =
        gate instanceof AvailabilityThreshold availability
            ? availability.gate(readings, omitted)
            : ((LatencyThreshold) gate).gate(readings);
    long longest =
        window.isPresent()
            ? 0
            : entries(byDue.values()).mapToLong(LedgerEntry::latency).max().orElse(0);
    Function<Span, Optional<GateReading>> reader =
        span ->
            limit
                .read(stats(covered(span, byDue, longest), limit), span, omitted)
                .map(reading -> reading.saying(words(span) + reading.words()));
    return spans(ending, byDue)
        .flatMap(span -> reader.apply(span).map(reading -> Map.entry(span, reading)).stream())
        .max(Map.Entry.comparingByValue(SEVERITY))
        .map(worst ->
            judgement(
                worst,
                limit,
                ending,
                () -> faultInWarmUp(ending).or(() -> dilution(ending, byDue, reader))))
        .orElseGet(() ->
            Measured.nothing(
                window.isPresent()
                    ? "no window has an operation to judge"
                    : "no fault met an operation"));
  }

  private static Optional<String> faultInWarmUp(Ending ending) {
    return FaultImpact.of(ending).stream()
        .filter(impact -> impact.until() <= ending.readings().period().from() && impact.lost() > 0)
        .findFirst()
        .map(impact -> impact.inWords() + " lost operations in the warm-up, which is not measured");
  }

  /** The stretch of a fault without an end grows with the run, so its dips have to pass too. */
  private Optional<String> dilution(
      Ending ending,
      NavigableMap<Long, List<LedgerEntry>> byDue,
      Function<Span, Optional<GateReading>> reader) {
    return FaultImpact.of(ending).stream()
        .filter(impact -> impact.fault().spent() >= ending.duration())
        .flatMap(impact -> {
          long back = impact.fault().from() + impact.recover().nanos();
          return spans(impact, back, ending.duration(), ending, byDue)
              .flatMap(span -> reader.apply(span).stream())
              .filter(reading -> reading.verdict() == Verdict.VIOLATION)
              .map(reading ->
                  impact.inWords()
                      + " lasts to the end of the run, which dilutes the figure ("
                      + reading.words()
                      + "); end the fault sooner, or use window");
        })
        .findFirst();
  }

  private Judgement judgement(
      Map.Entry<Span, GateReading> worst,
      Gate limit,
      Ending ending,
      Supplier<Optional<String>> doubt) {
    Span span = worst.getKey();
    GateReading reading = worst.getValue();
    Judgement plain = reading.judgement(name(), limit.expected(), ending);
    Judgement judgement =
        window.isPresent()
            ? GateDoubts.ofLoad(plain, ending)
            : GateDoubts.doubted(GateDoubts.ofFaults(plain, ending), doubt);
    if (reading.operations() == 0) {
      return judgement;
    }
    WorstSpan.Measure measure =
        gate instanceof AvailabilityThreshold
            ? WorstSpan.Measure.AVAILABILITY
            : WorstSpan.Measure.LATENCY;
    return judgement.in(
        new WorstSpan(span.from(), span.to(), measure, reading.figure(), reading.isLowerBound()));
  }

  private Stream<Span> spans(Ending ending, NavigableMap<Long, List<LedgerEntry>> byDue) {
    long first = ending.readings().period().from();
    if (window.isEmpty()) {
      List<FaultImpact> impacts = FaultImpact.of(ending);
      Stretches stretches = new Stretches(impacts, ending.duration());
      return impacts.stream()
          .flatMap(impact ->
              Stream.concat(
                  spans(impact, impact.until(), stretches.nextFault(impact), ending, byDue),
                  whileItLasts(impact, first)));
    }
    long length = window.get().toNanos();
    long last = Math.max(first, ending.duration() - length);
    long step = Math.ceilDiv(length, STEPS);
    return LongStream.concat(
            LongStream.iterate(first, from -> from < last, from -> from + step),
            LongStream.of(last))
        .mapToObj(from -> new Span(from, from + length));
  }

  /** A slow recovery lengthens the stretch, which must not improve the figure. */
  private static Stream<Span> whileItLasts(FaultImpact impact, long warmUp) {
    long from = impact.fault().from();
    Span span =
        new Span(Math.max(warmUp, from), Math.max(impact.fault().spent(), from + SHORTEST_SPAN));
    return span.from() < span.to() && span.to() < impact.until() ? Stream.of(span) : Stream.empty();
  }

  private Stream<Span> spans(
      FaultImpact impact,
      long until,
      long next,
      Ending ending,
      NavigableMap<Long, List<LedgerEntry>> byDue) {
    long first = ending.readings().period().from();
    return ends(until, next, ending, byDue)
        .mapToObj(to -> new Span(Math.max(first, impact.fault().from()), Math.max(first, to)));
  }

  /** Slow answers are no dip, so latency is also judged up to the end of those that follow. */
  private LongStream ends(
      long until, long next, Ending ending, NavigableMap<Long, List<LedgerEntry>> byDue) {
    if (!(gate instanceof LatencyThreshold latency)) {
      return LongStream.of(until);
    }
    ToLongFunction<Disruptions.Bucket> slow =
        bucket ->
            entries(byDue.subMap(bucket.from(), bucket.to()).values())
                .filter(entry ->
                    entry.succeeded() && !latency.threshold().admits((double) entry.latency()))
                .count();
    double share = Math.min(Disruptions.SLOW_SHARE, latency.tolerated());
    long slowUntil = Traffic.of(ending).disruptions().slowUntil(until, next, slow, share);
    return LongStream.of(until, slowUntil).distinct();
  }

  /**
   * A fault also hits the operations that are open when it starts.
   *
   * @param lookBack how long before the span those can have been due; 0 to leave them out
   */
  private static Stream<LedgerEntry> covered(
      Span span, NavigableMap<Long, List<LedgerEntry>> byDue, long lookBack) {
    long from = span.from() < span.to() ? span.from() - lookBack : span.from();
    return entries(byDue.subMap(from, span.to()).values())
        .filter(entry -> entry.operation().completed() >= span.from());
  }

  private static Stream<LedgerEntry> entries(Collection<List<LedgerEntry>> lists) {
    return lists.stream().flatMap(List::stream);
  }

  private static OperationStats stats(Stream<LedgerEntry> entries, Gate limit) {
    OperationStats stats = OperationStats.empty();
    entries.filter(limit.covers()).forEach(stats::add);
    return stats;
  }

  private static String words(Span span) {
    return "in " + Measured.span(span.from(), span.to()) + ", ";
  }
}
