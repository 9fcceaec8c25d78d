package dev.faultline.campaign.shrink;

import dev.faultline.execution.Progress;
import dev.faultline.execution.RunSetup;
import dev.faultline.execution.Vigil;
import dev.faultline.scenario.Check;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.simulation.Options;
import dev.faultline.simulation.RunResult;
import dev.faultline.simulation.Simulation;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

/** Runs candidates, as long as the effort lasts, and keeps those that fail like the first run. */
final class Lab {
  /** So many runs, or a quarter of them, are set apart for finishing. */
  private static final long MOST_RESERVED = 5_000;

  /** Who interrupts a search waits for its result little longer than this, by the clock. */
  private static final long HASTE_NANOS = TimeUnit.SECONDS.toNanos(2);

  private final Protocols protocols;
  private final Failure failure;
  private final Predicate<Scenario> permitted;
  private final Effort effort;
  private final Progress progress;
  private final Vigil vigil;
  private final BooleanSupplier interruption;
  private final long began = ProcessorTime.ofThread();

  /** Candidates that did not fail since the last that did; looked up, never listed. */
  private final Set<Scenario> passed = new HashSet<>();

  /** How many runs, and until when the thread may work, for now. */
  private long limit;

  private long deadline;

  private long runs;
  private boolean outOfTime;
  private boolean interrupted;
  private long interruptedAt;

  /** Nobody interrupts this one. */
  Lab(
      Protocols protocols,
      Failure failure,
      Predicate<Scenario> permitted,
      Effort effort,
      Progress progress,
      Vigil vigil) {
    this(protocols, failure, permitted, effort, progress, vigil, () -> false);
  }

  /**
   * @param permitted which scenarios may be run: those within the fault budget
   * @param interruption does somebody want what there is by now?
   */
  Lab(
      Protocols protocols,
      Failure failure,
      Predicate<Scenario> permitted,
      Effort effort,
      Progress progress,
      Vigil vigil,
      BooleanSupplier interruption) {
    this.progress = progress;
    this.vigil = vigil;
    this.protocols = protocols;
    this.failure = failure;
    this.permitted = permitted;
    this.effort = effort;
    this.interruption = interruption;
    this.limit = effort.runs() - Math.min(effort.runs() / 4, MOST_RESERVED);
    this.deadline = began + effort.time().toNanos() / 4 * 3;
  }

  /** Runs a candidate; empty when it does not fail in the same way, or may not be run any more. */
  Optional<Sample> attempt(Scenario candidate) {
    if (isSpent() || passed.contains(candidate) || !isWhole(candidate) || !isPermitted(candidate)) {
      return Optional.empty();
    }
    runs++;
    progress.at(share());
    Optional<Sample> failed =
        simulation(candidate, Options.DEFAULT)
            .map(Simulation::run)
            .filter(result -> failure.isMetBy(result, candidate.system().nodes().size()))
            .map(result -> new Sample(candidate, result));
    if (failed.isPresent()) {
      passed.clear();
    } else {
      passed.add(candidate);
    }
    return failed;
  }

  /**
   * Everything begins before the end, and a history is judged only where there are clients to make
   * one.
   */
  private static boolean isWhole(Scenario scenario) {
    long end = scenario.duration().toNanos();
    return Parts.times(scenario).stream().allMatch(time -> time < end)
        && (scenario.workload().isPresent()
            || !scenario.checks().contains(new Check.Linearizable()));
  }

  private boolean isPermitted(Scenario scenario) {
    try {
      return permitted.test(scenario);
    } catch (IllegalArgumentException unfit) {
      return false;
    }
  }

  /** Empty when the parts of the scenario do not fit together. */
  private Optional<Simulation> simulation(Scenario scenario, Options options) {
    try {
      return Optional.of(new RunSetup(scenario, protocols, vigil).start(options));
    } catch (IllegalArgumentException unfit) {
      return Optional.empty();
    }
  }

  /** Runs a scenario and lets somebody watch. */
  RunResult run(Scenario scenario, Options options) {
    return simulation(scenario, options).orElseThrow().run();
  }

  /** How much of the effort is used up. */
  private double share() {
    double ofTime = (double) (ProcessorTime.ofThread() - began) / effort.time().toNanos();
    return Math.min(1, Math.max(ofTime, (double) runs / limit));
  }

  /** May nothing more be run? */
  boolean isSpent() {
    long now = ProcessorTime.ofThread();
    if (!interrupted && interruption.getAsBoolean()) {
      interrupted = true;
      interruptedAt = System.nanoTime();
      deadline = now;
    }
    if (interrupted && System.nanoTime() - interruptedAt > HASTE_NANOS) {
      deadline = now;
    }
    outOfTime = outOfTime || now - deadline >= 0;
    return outOfTime || runs >= limit;
  }

  /** The search is over: what was set apart may be used to finish its result. */
  void finish() {
    limit = effort.runs();
    deadline = began + effort.time().toNanos();
    outOfTime = false;
  }

  /** Did time, rather than the number of runs, end it? */
  boolean isOutOfTime() {
    return outOfTime;
  }

  /** Is the failure found out in the calm after the faults? */
  boolean needsRecovery() {
    return failure.needsRecovery();
  }

  /** How many scenarios were run. */
  long runs() {
    return runs;
  }

  Protocols protocols() {
    return protocols;
  }
}
