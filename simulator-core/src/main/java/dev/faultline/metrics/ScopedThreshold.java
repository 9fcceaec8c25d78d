package dev.faultline.metrics;

import dev.faultline.check.Ending;
import dev.faultline.check.Validation;
import dev.faultline.check.Verdict;
import dev.faultline.check.WorstSpan;
import dev.faultline.history.Tally.Span;
import dev.faultline.values.Require;
import java.time.Duration;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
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
    OmittedLoad omitted = OmittedLoad.of(ending);
    Gate limit =
        gate instanceof AvailabilityThreshold availability
            ? availability.gate(ending.readings(), omitted)
            : ((LatencyThreshold) gate).gate(ending.readings());
    SpanReader reader = new SpanReader(limit, omitted, ending);
    if (window.isPresent()) {
      return worst(windows(window.get().toNanos(), ending), reader)
          .map(worst -> judgement(worst, limit, ending, plain -> GateDoubts.ofLoad(plain, ending)))
          .orElseGet(() -> Measured.nothing("no window has an operation to judge"));
    }
    DuringFaults faults = new DuringFaults(gate, reader, ending);
    UnaryOperator<Judgement> doubts =
        plain -> GateDoubts.doubted(GateDoubts.ofFaults(plain, ending), faults::doubt);
    return worst(faults.spans(), reader)
        .map(worst -> judgement(worst, limit, ending, doubts))
        .orElseGet(() -> Measured.nothing("no fault met an operation"));
  }

  private static Stream<Span> windows(long length, Ending ending) {
    long first = ending.readings().period().from();
    long last = Math.max(first, ending.duration() - length);
    long step = Math.ceilDiv(length, STEPS);
    return LongStream.concat(
            LongStream.iterate(first, from -> from < last, from -> from + step),
            LongStream.of(last))
        .mapToObj(from -> new Span(from, from + length));
  }

  private static Optional<Map.Entry<Span, GateReading>> worst(
      Stream<Span> spans, SpanReader reader) {
    return spans
        .flatMap(span -> reader.read(span).map(reading -> Map.entry(span, reading)).stream())
        .max(Map.Entry.comparingByValue(SEVERITY));
  }

  private Judgement judgement(
      Map.Entry<Span, GateReading> worst,
      Gate limit,
      Ending ending,
      UnaryOperator<Judgement> doubts) {
    Span span = worst.getKey();
    GateReading reading = worst.getValue();
    Judgement judgement = doubts.apply(reading.judgement(name(), limit.expected(), ending));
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
}
