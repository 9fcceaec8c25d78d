package dev.faultline.simulation;

import dev.faultline.check.ViolationMessage;
import dev.faultline.workload.ScheduledOperationCounts;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Ends the recovery phase early if, under load, the servers' backlog keeps growing; the run would
 * otherwise take unbounded time and memory. After the faults it waits about as long as the fault
 * phase lasted before it first decides, so that their after-effects can subside.
 */
final class OverloadCollapseDetector {

  private static final int SAMPLES_PER_FAULT_PHASE = 4;

  /**
   * The minimum {@link ScheduledOperationCounts} time slots between backlog samples; a shorter
   * trend is noise.
   */
  private static final int MIN_INTERVAL = 25;

  private final Simulation simulation;
  private final PostFaultLoad run;
  private final FaultFreeBaseline baseline;

  /** The time between two backlog samples, in {@link ScheduledOperationCounts} time slots. */
  private final long interval;

  /** When the ordered links deliver what they held at the end of the fault phase. */
  private final long releasedAt;

  private Optional<LivenessResult> verdict = Optional.empty();

  OverloadCollapseDetector(
      Simulation simulation, PostFaultLoad run, FaultFreeBaseline baseline, long interval) {
    this.simulation = simulation;
    this.run = run;
    this.baseline = baseline;
    this.interval = interval;
    this.releasedAt = simulation.network().lastArrivalInOrder();
  }

  /** Returns the time slots between backlog samples: a multiple of the load's burst period. */
  static long interval(Simulation simulation, long burstPeriod) {
    long preferred = faultPhaseSlots(simulation) / SAMPLES_PER_FAULT_PHASE;
    return Math.max(Math.ceilDiv(MIN_INTERVAL, burstPeriod), preferred / burstPeriod) * burstPeriod;
  }

  private static long faultPhaseSlots(Simulation simulation) {
    return simulation.settings().duration().toNanos() / ScheduledOperationCounts.SLOT_NANOS;
  }

  /**
   * Ends the run as soon as the backlog keeps growing while goodput has not recovered.
   *
   * @param settledBy the time slot until which servers may still be ejected or cold
   */
  void watch(long settledBy) {
    run.endWhen(() -> {
      verdict = find(settledBy);
      return verdict.isPresent();
    });
  }

  /** Returns the verdict if this detector ended the run. */
  Optional<LivenessResult> verdict() {
    return verdict;
  }

  private Optional<LivenessResult> find(long settledBy) {
    int now = run.samples() - 1;
    if (now < 2 || (now + 1) * interval <= faultPhaseSlots(simulation) || !onlyGrows(now)) {
      return Optional.empty();
    }
    QueueBacklogSample first = run.sample(now - 2);
    QueueBacklogSample last = run.sample(now);
    // What waited behind a delayed message arrives all at once, which is no overload.
    if (first.slot() < releasedAt / ScheduledOperationCounts.SLOT_NANOS) {
      return Optional.empty();
    }
    // Operations scheduled in the earlier interval have had the later one to succeed.
    long middle = run.sample(now - 1).slot();
    GoodputSample window =
        new GoodputSample(first.slot(), middle, run.currentCounts(first.slot(), middle));
    if (baseline.hasRecovered(window)) {
      return Optional.empty();
    }
    if (first.slot() < settledBy && mayGainCapacity(now)) {
      return Optional.empty();
    }
    if (baseline.faultFree().sample(now).hasGrownSince(baseline.faultFree().sample(now - 2))) {
      return Optional.of(
          FaultFreeBaseline.undecided("the system is overloaded without faults too"));
    }
    if (baseline.mayBeNoise(window)) {
      return Optional.empty();
    }
    String growth =
        "its backlog only grows, from "
            + run.sample(0).waiting()
            + " to "
            + last.waiting()
            + " requests in the "
            + GoodputSample.time(now * interval)
            + " after the fault phase";
    return Optional.of(
        baseline
            .undecidedByLoad(window)
            .orElseGet(() ->
                LivenessResult.violated(
                    OverloadDiagnosis.addTo(
                            ViolationMessage.of("goodput did not come back"),
                            simulation,
                            Optional.of(growth))
                        .withSuffix("; " + baseline.counts(window)),
                    Optional.empty())));
  }

  /**
   * Returns whether the servers' capacity may still rise. That is so if they are getting faster, or
   * if one serves less than in the fault-free run and the fault-free capacity would cover the
   * arriving requests.
   */
  private boolean mayGainCapacity(int now) {
    QueueBacklogSample first = run.sample(now - 2);
    QueueBacklogSample last = run.sample(now);
    QueueBacklogSample usualFirst = baseline.faultFree().sample(now - 2);
    QueueBacklogSample usualLast = baseline.faultFree().sample(now);
    return last.hasSpedUp(run.sample(0), run.sample(now / 2))
        || (last.servedLessThan(first, usualLast, usualFirst)
            && (double) last.arrivedSince(first) < usualLast.capacitySince(usualFirst));
  }

  /** Returns whether the backlog grew in both of the last two intervals, to a new maximum. */
  private boolean onlyGrows(int now) {
    QueueBacklogSample last = run.sample(now);
    return last.hasGrownSince(run.sample(now - 2))
        && run.sample(now - 1).waiting() > run.sample(now - 2).waiting()
        && IntStream.range(0, now).allMatch(each -> run.sample(each).waiting() < last.waiting());
  }
}
