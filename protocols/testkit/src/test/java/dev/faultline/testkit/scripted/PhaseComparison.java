package dev.faultline.testkit.scripted;

import dev.faultline.metrics.FaultPhases;
import dev.faultline.metrics.FaultPhases.Phase;
import dev.faultline.servicelevel.OperationSubject;
import dev.faultline.servicelevel.PhaseFigures;
import dev.faultline.servicelevel.ServiceLevels;
import dev.faultline.servicelevel.SubjectOutage;
import dev.faultline.testkit.scripted.Findings.Figure;
import dev.faultline.testkit.scripted.Findings.Grade;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.LongPredicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Compares the figures before, during and after a fault with those of the scripted operations. */
final class PhaseComparison {
  /** Histograms have three significant digits. */
  private static final double HISTOGRAM_ERROR = 0.002;

  private final GroundTruth truth;
  private final Script script;
  private final long objective;
  private final Findings findings;
  private final long firstSuccess;

  /** As reported, so that a wrong outage is only one mismatch. */
  private final List<SubjectOutage> outages;

  PhaseComparison(GroundTruth truth, ServiceLevels levels, Findings findings) {
    this.truth = truth;
    this.script = truth.script();
    this.objective = levels.objective().nanos();
    this.findings = findings;
    this.firstSuccess =
        truth
            .operations()
            .filter(ScriptedOperation::succeeded)
            .mapToLong(ScriptedOperation::ended)
            .min()
            .orElse(0);
    this.outages = levels.outages();
  }

  void compare(Interval fault, FaultPhases phases) {
    for (Phase phase : Phase.values()) {
      Interval period = period(fault, phase);
      compare(phase, period, OperationSubject.ALL, phases.of(phase));
      for (int region = 0; script.regions() > 1 && region < script.regions(); region++) {
        String name = Request.regionName(region);
        OperationSubject clients =
            new OperationSubject(Optional.empty(), Optional.empty(), Optional.of(name));
        compare(phase, period, clients, phases.of(phase, name));
      }
    }
    compareLastingRise(
        period(fault, Phase.BEFORE), period(fault, Phase.AFTER), phases.lastingRise().isPresent());
  }

  /** The phases around a fault extend to the nearest start or end of another one. */
  private Interval period(Interval fault, Phase phase) {
    TreeSet<Long> changes = new TreeSet<>(List.of(0L, script.duration()));
    faults().forEach(each -> changes.addAll(List.of(each.from(), each.to())));
    return switch (phase) {
      case BEFORE -> new Interval(changes.headSet(fault.from()).last(), fault.from());
      case DURING -> fault;
      case AFTER ->
          new Interval(
              fault.to(), Objects.requireNonNullElse(changes.higher(fault.to()), fault.to()));
    };
  }

  private Stream<Interval> faults() {
    return script.incidents().stream().flatMap(incident -> incident.fault().stream());
  }

  /** A loss that a fault interrupted belongs to the phase that begins with this fault. */
  private long timeOf(ScriptedOperation operation) {
    long next =
        faults()
            .flatMap(fault -> Stream.of(fault.from(), fault.to()))
            .filter(change -> change > operation.scheduled())
            .min(Long::compare)
            .orElse(Long.MAX_VALUE);
    boolean isInterrupted =
        operation.isLost()
            && operation.ended() >= next
            && faults().anyMatch(fault -> fault.from() == next);
    return isInterrupted ? next : operation.scheduled();
  }

  private void compare(
      Phase phase, Interval period, OperationSubject subject, Optional<PhaseFigures> reported) {
    String name = phase + " " + period + ", " + subject.name() + ": ";
    List<ScriptedOperation> scheduled =
        truth.operations(subject).filter(each -> period.contains(timeOf(each))).toList();
    List<ScriptedOperation> successes =
        scheduled.stream().filter(ScriptedOperation::succeeded).toList();
    long lost = scheduled.stream().filter(each -> each.isLost() || truth.isOverdue(each)).count();
    if (reported.isEmpty() || scheduled.isEmpty()) {
      findings.check(
          Figure.PHASE, reported.isEmpty() && successes.size() + lost == 0, () -> name + reported);
      return;
    }
    PhaseFigures figures = reported.get();
    double succeeded = successes.size();
    findings.checkRange(
        Figure.PHASE,
        name + "availability",
        figures.availability().orElseThrow(),
        succeeded / scheduled.size(),
        succeeded / Math.max(1, succeeded + lost));
    long completed =
        truth
            .operations(subject)
            .filter(each -> each.succeeded() && period.contains(each.ended()))
            .count();
    double throughput = completed * 1e9 / period.length();
    findings.checkRange(
        Figure.PHASE, name + "throughput", figures.throughput(), throughput, throughput);
    long slow = successes.stream().filter(each -> each.latency() > objective).count();
    findings.checkRange(Figure.SLOW, name + "slow", figures.slow(), slow, slow);
    comparePercentile(name, 50, figures, successes);
    comparePercentile(name, 99, figures, successes);
  }

  /** Accepts an error of one rank, with or without each operation that {@link #mayBeLeftOut}. */
  private void comparePercentile(
      String name, int percent, PhaseFigures figures, List<ScriptedOperation> successes) {
    List<ScriptedOperation> required =
        successes.stream().filter(each -> !mayBeLeftOut(each)).toList();
    Optional<Long> actual = figures.percentile(percent);
    if (actual.isEmpty()) {
      findings.check(Figure.PHASE, required.isEmpty(), () -> name + "no p" + percent);
      return;
    }
    double above = actual.get() * (1 + HISTOGRAM_ERROR);
    double below = actual.get() * (1 - HISTOGRAM_ERROR);
    long atMost = count(successes, latency -> latency <= above);
    long higher = count(required, latency -> latency > above);
    long lower = count(required, latency -> latency < below);
    long atLeast = count(successes, latency -> latency >= below);
    findings.check(
        Figure.PHASE,
        atMost + atLeast > successes.size()
            && 100 * (atMost + 1) >= percent * (atMost + higher)
            && 100 * (lower - 1) <= percent * (lower + atLeast),
        () ->
            name
                + "p"
                + percent
                + " is "
                + actual.get()
                + ", with "
                + atMost
                + " of "
                + successes.size()
                + " at or below it");
  }

  private static long count(List<ScriptedOperation> operations, LongPredicate latency) {
    return operations.stream().mapToLong(ScriptedOperation::latency).filter(latency).count();
  }

  /**
   * The wait for the end of an outage or of the start-up is not the latency of a working system.
   */
  private boolean mayBeLeftOut(ScriptedOperation operation) {
    Interval open = new Interval(operation.scheduled(), operation.ended());
    boolean waited = operation.processed() > operation.scheduled();
    return operation.scheduled() < firstSuccess
        || outages.stream()
            .anyMatch(outage ->
                new Interval(outage.from(), outage.to()).overlaps(open)
                    && (waited || operation.request().belongsTo(outage.subject())));
  }

  /**
   * Latency has not returned if a slowdown that is new lasts through the phase, and has if no
   * operation after its first third was delayed. Between these, either answer is defensible.
   */
  private void compareLastingRise(Interval before, Interval after, boolean isReported) {
    Interval late = new Interval(after.from() + after.length() / 3, after.to());
    List<ScriptedOperation> successes =
        truth
            .operations()
            .filter(each -> each.succeeded() && late.contains(each.scheduled()))
            .toList();
    long delayed =
        successes.stream().filter(each -> each.latency() > 2 * script.normalResponseTime()).count();
    boolean hasReturned =
        successes.stream().allMatch(each -> each.causes() == 0)
            && IntStream.range(0, script.incidents().size())
                .filter(index -> script.incidents().get(index).start() < after.to())
                .allMatch(index -> !isBackloggedAt(index, late.from()));
    boolean duration =
        delayed >= 2 * GroundTruth.ENOUGH_OPERATIONS
            && faults().noneMatch(fault -> fault.from() < after.to() && fault.to() > after.from())
            && IntStream.range(0, script.incidents().size())
                .filter(index -> script.incidents().get(index).start() >= before.from())
                .anyMatch(index -> slowsDown(index, after, delayed * 1.0 / successes.size()))
            && script.incidents().stream()
                .noneMatch(each -> each.isOutage() && each.period().overlaps(after));
    if (isReported && hasReturned) {
      findings.mismatch(Figure.LASTING_LATENCY, Grade.FALSE, "after " + after);
    } else if (duration && !isReported) {
      findings.mismatch(Figure.LASTING_LATENCY, Grade.MISSED, delayed + " delayed " + after);
    } else if (duration || hasReturned) {
      findings.right(Figure.LASTING_LATENCY);
    } else {
      findings.notMeasurable(Figure.LASTING_LATENCY);
    }
  }

  private boolean isBackloggedAt(int index, long time) {
    return script.incidents().get(index).symptom() != Incident.Symptom.NONE
        && !script.load().open().isUnlimited()
        && truth.endOfBacklog(index) > time;
  }

  /** A slowdown of fewer than one operation in twenty need not show in a p99. */
  private boolean slowsDown(int index, Interval after, double share) {
    Incident incident = script.incidents().get(index);
    return incident.symptom() == Incident.Symptom.DELAY
        && incident.period().from() <= after.from()
        && incident.period().to() >= after.to()
        && share >= 0.05;
  }
}
