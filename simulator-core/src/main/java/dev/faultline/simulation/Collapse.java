package dev.faultline.simulation;

import dev.faultline.check.Verdict;
import dev.faultline.workload.Cohorts;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Ends a recovery under load whose backlog only grows: waiting for it costs time and memory without
 * end. The first verdict is given as late as one fault-phase length allows, so that what the faults
 * left can subside.
 */
final class Collapse {
  /** The backlog is sampled so many times in the length of the fault phase. */
  private static final int SAMPLES = 4;

  /** It is sampled no more often than every so many slots: a shorter trend means nothing. */
  private static final int LEAST_INTERVAL = 25;

  private final Simulation simulation;
  private final Aftermath run;
  private final Baseline baseline;

  /** Between two samples of the backlog; slots. */
  private final long interval;

  private Optional<Liveness> verdict = Optional.empty();

  Collapse(Simulation simulation, Aftermath run, Baseline baseline, long interval) {
    this.simulation = simulation;
    this.run = run;
    this.baseline = baseline;
    this.interval = interval;
  }

  /** The slots between two samples of the backlog: a multiple of the cycle of the load's bursts. */
  static long interval(Simulation simulation, long cycle) {
    return Math.max(Math.ceilDiv(LEAST_INTERVAL, cycle), phase(simulation) / SAMPLES / cycle)
        * cycle;
  }

  /** The length of the fault phase; slots. */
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

  /** The verdict on a run that was ended; empty while it goes on. */
  Optional<Liveness> verdict() {
    return verdict;
  }

  private Optional<Liveness> find(long settledBy) {
    int now = run.samples() - 1;
    if (now < 2 || (now + 1) * interval <= phase(simulation) || !onlyGrows(now)) {
      return Optional.empty();
    }
    Backlog first = run.sample(now - 2);
    Backlog last = run.sample(now);
    // What was due in the earlier interval has had the later one to succeed.
    long middle = run.sample(now - 1).slot();
    GoodputSample window = new GoodputSample(first.slot(), middle, run.soFar(first.slot(), middle));
    if (baseline.isBack(window)) {
      return Optional.empty();
    }
    if (first.slot() < settledBy && mayGainCapacity(now)) {
      return Optional.empty();
    }
    if (baseline.faultFree().sample(now).hasGrownSince(baseline.faultFree().sample(now - 2))) {
      return Optional.of(Baseline.undecided("the system is overloaded without faults too"));
    }
    if (baseline.mayBeChance(window)) {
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
                        + Overload.remark(simulation, Optional.of(growth))
                        + "; "
                        + baseline.counts(window))));
  }

  /**
   * Are servers still warming up? Or does one serve less than it does without faults, and would all
   * together keep up with what arrives?
   */
  private boolean mayGainCapacity(int now) {
    Backlog first = run.sample(now - 2);
    Backlog last = run.sample(now);
    Backlog usualFirst = baseline.faultFree().sample(now - 2);
    Backlog usualLast = baseline.faultFree().sample(now);
    return last.hasSpedUp(run.sample(0), run.sample(now / 2))
        || (last.servedLessThan(first, usualLast, usualFirst)
            && (double) last.arrivedSince(first) < usualLast.capacitySince(usualFirst));
  }

  /** Did the backlog grow in each of the last two intervals, to more than at any sample before? */
  private boolean onlyGrows(int now) {
    Backlog last = run.sample(now);
    return last.hasGrownSince(run.sample(now - 2))
        && run.sample(now - 1).waiting() > run.sample(now - 2).waiting()
        && IntStream.range(0, now).allMatch(each -> run.sample(each).waiting() < last.waiting());
  }
}
