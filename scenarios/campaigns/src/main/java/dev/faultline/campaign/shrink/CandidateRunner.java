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

/** Runs candidates within the effort limits, and accepts those that fail like the original. */
final class CandidateRunner {
  /** This many runs, or a quarter of all if that is fewer, are reserved for finishing. */
  private static final long MAX_RESERVED_RUNS = 5_000;

  /** After an interruption, finishing may take this much wall-clock time. */
  private static final long GRACE_NANOS = TimeUnit.SECONDS.toNanos(2);

  private final Protocols protocols;
  private final TargetFailure failure;
  private final Predicate<Scenario> permitted;
  private final Effort effort;
  private final Progress progress;
  private final Vigil vigil;
  private final BooleanSupplier interruption;
  private final long began = ProcessorTime.ofThread();

  /** The candidates that passed since the last one that failed; never iterated. */
  private final Set<Scenario> passed = new HashSet<>();

  /** The run limit and the CPU deadline of the current phase. */
  private long limit;

  private long deadline;

  private long runs;
  private boolean outOfTime;
  private boolean interrupted;
  private long interruptedAt;

  /**
   * @param permitted which scenarios may be run: those within the fault budget
   * @param interruption returns true when the caller wants the partial result
   */
  CandidateRunner(
      Protocols protocols,
      TargetFailure failure,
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
    this.limit = effort.runs() - Math.min(effort.runs() / 4, MAX_RESERVED_RUNS);
    this.deadline = began + effort.time().toNanos() / 4 * 3;
  }

  /** Runs a candidate; empty if it is invalid, fails differently, passes, or a limit is hit. */
  Optional<Sample> attempt(Scenario candidate) {
    if (isExhausted()
        || passed.contains(candidate)
        || !isConsistent(candidate)
        || !isPermitted(candidate)) {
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

  /** Checks that everything starts before the end, and that a checked history has clients. */
  private static boolean isConsistent(Scenario scenario) {
    long end = scenario.duration().toNanos();
    return ScenarioEdits.times(scenario).stream().allMatch(time -> time < end)
        && (scenario.workload().isPresent()
            || !scenario.checks().contains(new Check.Linearizable()));
  }

  private boolean isPermitted(Scenario scenario) {
    try {
      return permitted.test(scenario);
    } catch (IllegalArgumentException invalid) {
      return false;
    }
  }

  /** Returns empty if the parts of the scenario are inconsistent. */
  private Optional<Simulation> simulation(Scenario scenario, Options options) {
    try {
      return Optional.of(new RunSetup(scenario, protocols, vigil).start(options));
    } catch (IllegalArgumentException invalid) {
      return Optional.empty();
    }
  }

  /** Runs a scenario with the given options, without counting it against the limits. */
  RunResult run(Scenario scenario, Options options) {
    return simulation(scenario, options).orElseThrow().run();
  }

  /** How much of the effort is used up. */
  private double share() {
    double ofTime = (double) (ProcessorTime.ofThread() - began) / effort.time().toNanos();
    return Math.min(1, Math.max(ofTime, (double) runs / limit));
  }

  /** Returns whether a limit is reached or the search was interrupted. */
  boolean isExhausted() {
    long now = ProcessorTime.ofThread();
    if (!interrupted && interruption.getAsBoolean()) {
      interrupted = true;
      interruptedAt = System.nanoTime();
      deadline = now;
    }
    if (interrupted && System.nanoTime() - interruptedAt > GRACE_NANOS) {
      deadline = now;
    }
    outOfTime = outOfTime || now - deadline >= 0;
    return outOfTime || runs >= limit;
  }

  /** Ends the search phase, and releases the runs and the time reserved for finishing. */
  void finish() {
    limit = effort.runs();
    deadline = began + effort.time().toNanos();
    outOfTime = false;
  }

  /** Returns whether the time limit, rather than the run limit, ended the search. */
  boolean isOutOfTime() {
    return outOfTime;
  }

  /** Returns whether the failure is detected in the recovery phase. */
  boolean needsRecovery() {
    return failure.needsRecovery();
  }

  long runs() {
    return runs;
  }

  Protocols protocols() {
    return protocols;
  }
}
