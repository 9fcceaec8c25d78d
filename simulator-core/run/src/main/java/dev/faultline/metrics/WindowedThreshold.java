package dev.faultline.metrics;

import static dev.faultline.metrics.PassVerdictDowngrader.downgradeIf;
import static dev.faultline.metrics.PassVerdictDowngrader.ifOnlyRefusals;
import static dev.faultline.metrics.PassVerdictDowngrader.ifUnattributedLosses;

import dev.faultline.check.Ending;
import dev.faultline.check.Validation;
import dev.faultline.check.Verdict;
import dev.faultline.check.WorstSpan;
import dev.faultline.history.Tally.Span;
import dev.faultline.values.Require;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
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
 * @param window the length of the sliding window; empty for the impact period of each fault
 */
public record WindowedThreshold(Validation gate, Optional<Duration> window)
    implements WorstCaseThreshold {
  /** A window slides by its length in this many steps, so no boundary splits an incident. */
  private static final int STEPS = 10;

  private static final Comparator<SloGateMeasurement> SEVERITY =
      Comparator.comparing((SloGateMeasurement reading) -> reading.verdict() == Verdict.VIOLATION)
          .thenComparing(reading -> reading.verdict() == Verdict.UNDECIDED)
          .thenComparingDouble(SloGateMeasurement::severity);

  public WindowedThreshold {
    if (!(gate instanceof AvailabilityThreshold || gate instanceof LatencyThreshold)) {
      throw new IllegalArgumentException(
          "only 'availability' and 'latency' can be limited per window or fault, got "
              + gate.name());
    }
    window.ifPresent(length -> Require.positive("window", length));
  }

  /** Returns the gate inside a {@link WindowedThreshold}, or any other check unchanged. */
  public static Validation unscoped(Validation check) {
    return check instanceof WindowedThreshold scoped ? scoped.gate() : check;
  }

  @Override
  public String name() {
    return gate.name() + (window.isPresent() ? ".window" : ".faults");
  }

  @Override
  public Optional<String> assumption(Ending ending) {
    return ((WorstCaseThreshold) gate)
        .assumption(ending)
        .map(text ->
            window.isPresent() ? text : text + " where a fault's impact period covers them");
  }

  @Override
  public boolean countsUnstarted() {
    return window.isPresent() && ((WorstCaseThreshold) gate).countsUnstarted();
  }

  @Override
  public Judgement judge(Ending ending) {
    CoordinatedOmission omitted = CoordinatedOmission.of(ending);
    SloGate limit =
        gate instanceof AvailabilityThreshold availability
            ? availability.gate(ending.readings(), omitted)
            : ((LatencyThreshold) gate).gate(ending.readings());
    SloGateIntervalEvaluator reader = new SloGateIntervalEvaluator(limit, omitted, ending);
    if (window.isPresent()) {
      List<Map.Entry<Span, SloGateMeasurement>> readings =
          read(windows(window.get().toNanos(), ending), reader);
      UnaryOperator<Judgement> downgrade =
          plain -> downgradeIf(ifOnlyRefusals(plain, ending), () -> shortfall(limit, readings));
      return worst(readings)
          .map(worst -> judgement(worst, limit, ending, downgrade))
          .orElseGet(() -> ThresholdResultBuilder.undecided("no window has an operation to check"));
    }
    Optional<FaultImpactAnalysis> analysis = FaultImpactAnalysis.of(ending);
    FaultSloIntervalSelector faults =
        new FaultSloIntervalSelector(gate, reader, FaultImpactAnalysis.perFault(analysis), ending);
    UnaryOperator<Judgement> downgrade =
        plain ->
            downgradeIf(
                ifUnattributedLosses(plain, analysis, ending), () -> faults.caveat(limit.sample()));
    return worst(read(faults.spans(), reader))
        .map(worst -> judgement(worst, limit, ending, downgrade))
        .orElseGet(() -> ThresholdResultBuilder.undecided("no fault affected an operation"));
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

  /** Uses the mean over the windows, so that one quiet window does not make the gate undecided. */
  private static Optional<String> shortfall(
      SloGate limit, List<Map.Entry<Span, SloGateMeasurement>> windows) {
    double mean =
        windows.stream().mapToLong(each -> each.getValue().operations()).average().orElse(0);
    return limit
        .sample()
        .shortfall((long) mean, "operations in an average window", "workload.rate or window");
  }

  private static Optional<Map.Entry<Span, SloGateMeasurement>> worst(
      List<Map.Entry<Span, SloGateMeasurement>> readings) {
    return readings.stream().max(Map.Entry.comparingByValue(SEVERITY));
  }

  private static List<Map.Entry<Span, SloGateMeasurement>> read(
      Stream<Span> spans, SloGateIntervalEvaluator reader) {
    return spans
        .flatMap(span -> reader.read(span).map(reading -> Map.entry(span, reading)).stream())
        .toList();
  }

  private Judgement judgement(
      Map.Entry<Span, SloGateMeasurement> worst,
      SloGate limit,
      Ending ending,
      UnaryOperator<Judgement> downgrade) {
    Span span = worst.getKey();
    SloGateMeasurement reading = worst.getValue();
    Judgement judgement = downgrade.apply(reading.judgement(name(), limit.expected(), ending));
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
