package dev.faultline.metrics;

import dev.faultline.check.Ending;
import dev.faultline.check.Validation;
import dev.faultline.check.Verdict;
import dev.faultline.check.WorstSpan;
import dev.faultline.figures.UnseenLoss;
import dev.faultline.history.OperationSummary.Span;
import dev.faultline.values.Require;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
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
    implements Gate, StatedLimit, LossSensitiveGate {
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
  public String describeLimit() {
    return ((StatedLimit) gate).describeLimit();
  }

  @Override
  public Optional<String> assumption(Ending ending) {
    return ((Gate) gate)
        .assumption(ending)
        .map(text ->
            window.isPresent() ? text : text + " where a fault's impact period covers them");
  }

  @Override
  public boolean countsUnstarted() {
    return window.isPresent() && ((Gate) gate).countsUnstarted();
  }

  @Override
  public Judgement judge(Ending ending) {
    SloGate limit = limit(ending);
    SloGateIntervalEvaluator reader = new SloGateIntervalEvaluator(limit, ending);
    List<Span> spans = spans(reader, ending).toList();
    List<Map.Entry<Span, SloGateMeasurement>> readings =
        new ArrayList<>(read(spans.stream(), reader::read));
    if (window.isEmpty()
        && readings.stream().noneMatch(each -> each.getValue().verdict() == Verdict.VIOLATION)) {
      // The operations that a fault interrupted can show a miss, but no pass.
      read(spans.stream().filter(span -> span.from() < span.to()), reader::readWithOpen).stream()
          .filter(each -> each.getValue().verdict() != Verdict.PASS)
          .forEach(readings::add);
    }
    Judgement judgement =
        readings.stream()
            .max(Map.Entry.comparingByValue(SEVERITY))
            .map(worst -> judgement(worst.getKey(), worst.getValue(), limit, ending))
            .orElseGet(() ->
                ThresholdResultBuilder.undecided(
                    window.isPresent()
                        ? "no window has an operation to check"
                        : "no fault affected an operation"));
    return ThresholdResultBuilder.undecidedIf(
        judgement,
        () ->
            spans.stream()
                .flatMap(span -> reader.missingEvidence(span).stream())
                .findFirst()
                .or(() -> MissingEvidence.faultAmidRefusals(ending))
                .or(() ->
                    window.isPresent()
                        ? Optional.empty()
                        : faults(reader, ending).missingEvidence()));
  }

  @Override
  public boolean missesLimitWith(UnseenLoss loss, Ending ending) {
    if (!(gate instanceof AvailabilityThreshold availability)) {
      return false;
    }
    SloGateIntervalEvaluator reader = new SloGateIntervalEvaluator(limit(ending), ending);
    List<Map.Entry<Span, SloGateMeasurement>> readings = read(spans(reader, ending), reader::read);
    NavigableSet<Long> starts =
        readings.stream()
            .map(each -> each.getKey().from())
            .collect(Collectors.toCollection(TreeSet::new));
    starts.add(Long.MAX_VALUE);
    for (Map.Entry<Span, SloGateMeasurement> reading : readings) {
      Span span = reading.getKey();
      double served = reading.getValue().figure();
      if (availability.missesLimitWith(loss, served, span)
          || (window.isEmpty()
              && availability.missesLimitWith(loss, served, untilLastLoss(span, loss, starts)))) {
        return true;
      }
    }
    return false;
  }

  /**
   * A fault's period ends when its clients see no more of it, but it can lose work until the next
   * period starts.
   */
  private static Span untilLastLoss(Span period, UnseenLoss loss, NavigableSet<Long> starts) {
    List<Long> later =
        loss.discardedBetween(period.to(), Objects.requireNonNull(starts.ceiling(period.to())));
    return later.isEmpty() ? period : new Span(period.from(), later.getLast() + 1);
  }

  @Override
  public Optional<String> warning(Ending ending) {
    SloGate limit = limit(ending);
    SloGateIntervalEvaluator reader = new SloGateIntervalEvaluator(limit, ending);
    return window.isPresent()
        ? shortfall(limit, read(spans(reader, ending), reader::read))
        : faults(reader, ending).warning(limit.sample());
  }

  private SloGate limit(Ending ending) {
    CoordinatedOmission omitted = CoordinatedOmission.of(ending);
    return gate instanceof AvailabilityThreshold availability
        ? availability.gate(ending.readings(), omitted)
        : ((LatencyThreshold) gate).gate(ending.readings(), omitted);
  }

  private Stream<Span> spans(SloGateIntervalEvaluator reader, Ending ending) {
    return window
        .map(length -> windows(length.toNanos(), ending))
        .orElseGet(() -> faults(reader, ending).spans());
  }

  private FaultSloIntervalSelector faults(SloGateIntervalEvaluator reader, Ending ending) {
    return new FaultSloIntervalSelector(gate, reader, FaultImpact.of(ending), ending);
  }

  private static Stream<Span> windows(long length, Ending ending) {
    long first = ClientStatistics.of(ending).serviceLevels().measuredFrom();
    long last = Math.max(first, ending.duration() - length);
    long step = Math.ceilDiv(length, STEPS);
    return LongStream.concat(
            LongStream.iterate(first, from -> from < last, from -> from + step),
            LongStream.of(last))
        .mapToObj(from -> new Span(from, from + length));
  }

  /** Uses the mean over the windows, so that one quiet window causes no warning. */
  private static Optional<String> shortfall(
      SloGate limit, List<Map.Entry<Span, SloGateMeasurement>> windows) {
    double mean =
        windows.stream().mapToLong(each -> each.getValue().operations()).average().orElse(0);
    return limit
        .sample()
        .shortfall((long) mean, "operations in an average window", "workload.rate or window");
  }

  private static List<Map.Entry<Span, SloGateMeasurement>> read(
      Stream<Span> spans, Function<Span, Optional<SloGateMeasurement>> reader) {
    return spans
        .flatMap(span -> reader.apply(span).map(reading -> Map.entry(span, reading)).stream())
        .toList();
  }

  private Judgement judgement(Span span, SloGateMeasurement reading, SloGate limit, Ending ending) {
    Judgement judgement = reading.judgement(name(), limit.expected(), ending);
    WorstSpan.Measure measure =
        gate instanceof AvailabilityThreshold
            ? WorstSpan.Measure.AVAILABILITY
            : WorstSpan.Measure.LATENCY;
    return judgement.in(
        new WorstSpan(span.from(), span.to(), measure, reading.figure(), reading.isLowerBound()));
  }
}
