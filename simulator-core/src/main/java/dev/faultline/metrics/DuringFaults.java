package dev.faultline.metrics;

import dev.faultline.check.Ending;
import dev.faultline.check.Validation;
import dev.faultline.check.Verdict;
import dev.faultline.history.Disruptions;
import dev.faultline.history.Tally.Span;
import java.util.List;
import java.util.Optional;
import java.util.function.ToLongFunction;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** The spans in which a gate with {@code during: faults} is judged, and what they may miss. */
final class DuringFaults {
  /** A shorter part of a stretch has too few operations for a share; nanoseconds. */
  private static final long SHORTEST_PART = 1_000_000_000;

  private final Validation gate;
  private final SpanReader reader;
  private final Ending ending;
  private final List<FaultImpact> impacts;
  private final long warmUp;

  DuringFaults(Validation gate, SpanReader reader, Ending ending) {
    this.gate = gate;
    this.reader = reader;
    this.ending = ending;
    this.impacts = FaultImpact.of(ending);
    this.warmUp = ending.readings().period().from();
  }

  Stream<Span> spans() {
    Stretches stretches = new Stretches(impacts, ending.duration());
    return impacts.stream()
        .flatMap(impact ->
            Stream.concat(
                spans(impact, impact.until(), stretches.nextFault(impact)), whileItLasts(impact)));
  }

  private Stream<Span> spans(FaultImpact impact, long until, long next) {
    return LongStream.of(until, slowUntil(until, next))
        .distinct()
        .mapToObj(to -> new Span(Math.max(warmUp, impact.fault().from()), Math.max(warmUp, to)));
  }

  /** Slow answers are no dip, so latency is also judged up to the end of those that follow. */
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
    return Traffic.of(ending).disruptions().slowUntil(until, next, slow, share);
  }

  /** A slow recovery lengthens the stretch, which must not improve the figure. */
  private Stream<Span> whileItLasts(FaultImpact impact) {
    long from = impact.fault().from();
    Span span =
        new Span(Math.max(warmUp, from), Math.max(impact.fault().spent(), from + SHORTEST_PART));
    return span.from() < span.to() && span.to() < impact.until() ? Stream.of(span) : Stream.empty();
  }

  /** The first reason not to trust a pass, in words. */
  Optional<String> doubt() {
    return faultInWarmUp().or(this::interrupted).or(this::dilution);
  }

  private Optional<String> faultInWarmUp() {
    return impacts.stream()
        .filter(impact -> impact.until() <= warmUp && impact.lost() > 0)
        .findFirst()
        .map(impact -> impact.inWords() + " lost operations in the warm-up, which is not measured");
  }

  /**
   * A fault also hits the operations that are open at its start. They cannot break the gate: those
   * that hang for another reason are the most likely to be among them.
   */
  private Optional<String> interrupted() {
    return withOpen(spans())
        .filter(reading -> reading.verdict() != Verdict.PASS)
        .map(GateReading::words)
        .findFirst()
        .map(words -> "with those that were open at the fault's start: " + words);
  }

  /** The stretch of a fault without an end grows with the run, so its dips have to pass too. */
  private Optional<String> dilution() {
    return impacts.stream()
        .filter(impact -> impact.fault().spent() >= ending.duration())
        .flatMap(impact -> {
          long back = impact.fault().from() + impact.recover().nanos();
          List<Span> dips = spans(impact, back, ending.duration()).toList();
          return Stream.concat(
                  dips.stream().flatMap(span -> reader.read(span).stream()),
                  withOpen(dips.stream()))
              .filter(reading -> reading.verdict() == Verdict.VIOLATION)
              .map(GateReading::words)
              .map(words ->
                  impact.inWords()
                      + " lasts to the end of the run, which dilutes the figure ("
                      + words
                      + "); end the fault sooner, or use window");
        })
        .findFirst();
  }

  private Stream<GateReading> withOpen(Stream<Span> spans) {
    return spans
        .filter(span -> span.from() < span.to())
        .flatMap(span -> reader.readWithOpen(span).stream());
  }
}
