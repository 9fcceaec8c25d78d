package dev.faultline.simulation;

import dev.faultline.check.Verdict;
import dev.faultline.workload.Cohorts;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Ends a recovery under load whose backlog keeps growing, which would otherwise take unbounded time
 * and memory. It first decides about one fault-phase length after the faults, so that their
 * after-effects can subside.
 */
final class CollapseDetector {
  /** The number of backlog samples per fault-phase length. */
  private static final int SAMPLES = 4;

  /** The minimum number of slots between samples; a shorter trend is not significant. */
  private static final int MIN_INTERVAL = 25;

  private final Simulation simulation;
  private final PostFaultLoad run;
  private final FaultFreeBaseline baseline;

  /** The number of slots between two backlog samples. */
  private final long interval;

  private Optional<Liveness> verdict = Optional.empty();

  CollapseDetector(
      Simulation simulation, PostFaultLoad run, FaultFreeBaseline baseline, long interval) {
    this.simulation = simulation;
    this.run = run;
    this.baseline = baseline;
    this.interval = interval;
  }

  /** Returns the slots between backlog samples, as a multiple of the load's burst cycle. */
  static long interval(Simulation simulation, long cycle) {
    return Math.max(Math.ceilDiv(MIN_INTERVAL, cycle), phase(simulation) / SAMPLES / cycle) * cycle;
  }

  /** Returns the length of the fault phase in slots. */
  private static long phase(Simulation simulation) {
    return simulation.settings().duration().toNanos() / Cohorts.SLOT_NANOS;
  }

  /**
   * Tests each sample of the backlog from now on, and ends the run at a collapse.
   *
   * @param settledBy the slot until which servers may still be ejected or cold
   */
  void watch(long settledBy) {
    run.endWhen(() -> {
      verdict = find(settledBy);
      return verdict.isPresent();
    });
  }

  /** Returns the verdict if this detector ended the run. */
  Optional<Liveness> verdict() {
    return verdict;
  }

  private Optional<Liveness> find(long settledBy) {
    int now = run.samples() - 1;
    if (now < 2 || (now + 1) * interval <= phase(simulation) || !onlyGrows(now)) {
      return Optional.empty();
    }
    BacklogSample first = run.sample(now - 2);
    BacklogSample last = run.sample(now);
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
                new Liveness(
                    Verdict.VIOLATION,
                    "goodput did not come back"
                        + OverloadDiagnosis.suffix(simulation, Optional.of(growth))
                        + "; "
                        + baseline.counts(window))));
  }

  /**
   * Returns whether capacity may still rise: servers are warming up, or one serves less than it
   * does without faults while the fault-free capacity would cover the arrivals.
   */
  private boolean mayGainCapacity(int now) {
    BacklogSample first = run.sample(now - 2);
    BacklogSample last = run.sample(now);
    BacklogSample usualFirst = baseline.faultFree().sample(now - 2);
    BacklogSample usualLast = baseline.faultFree().sample(now);
    return last.hasSpedUp(run.sample(0), run.sample(now / 2))
        || (last.servedLessThan(first, usualLast, usualFirst)
            && (double) last.arrivedSince(first) < usualLast.capacitySince(usualFirst));
  }

  /** Returns whether the backlog grew in both of the last two intervals, to a new maximum. */
  private boolean onlyGrows(int now) {
    BacklogSample last = run.sample(now);
    return last.hasGrownSince(run.sample(now - 2))
        && run.sample(now - 1).waiting() > run.sample(now - 2).waiting()
        && IntStream.range(0, now).allMatch(each -> run.sample(each).waiting() < last.waiting());
  }
}
