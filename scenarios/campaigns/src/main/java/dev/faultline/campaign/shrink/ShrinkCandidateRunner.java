package dev.faultline.campaign.shrink;

import dev.faultline.execution.Progress;
import dev.faultline.execution.SimulationFactory;
import dev.faultline.execution.SimulationStartListener;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.simulation.Options;
import dev.faultline.simulation.RunResult;
import dev.faultline.simulation.Simulation;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/**
 * Runs the candidate scenarios that shrinking proposes, within a run limit and a CPU time limit. It
 * accepts a candidate if it fails in the same way as the original.
 */
final class ShrinkCandidateRunner {
  /**
   * The maximum number of runs that are reserved for the last phase of shrinking, which tidies the
   * scenario and lists its required steps. At most a quarter of all runs is reserved.
   */
  private static final long MAX_RESERVED_RUNS = 5_000;

  /** The wall-clock time that the last phase of shrinking may take after an interruption. */
  private static final long GRACE_NANOS = TimeUnit.SECONDS.toNanos(2);

  /** The work of creating and checking a candidate, in events that take about as long. */
  private static final long CANDIDATE_WORK = 100;

  /** The work of setting up a run and building its result, in events that take about as long. */
  private static final long RUN_WORK = 200;

  /** Ends a run that has reached its event limit. */
  private static final class EventLimitReached extends RuntimeException {
    private static final long serialVersionUID = 1L;

    EventLimitReached() {
      super(null, null, false, false);
    }
  }

  private final Protocols protocols;
  private final FailureToPreserve failure;
  private final Predicate<Scenario> permitted;
  private final Predicate<Scenario> valid;
  private final ShrinkLimits effort;
  private final Progress progress;
  private final SimulationStartListener listener;
  private final BooleanSupplier interruption;
  private final LongSupplier clock;
  private final long began;

  /**
   * The candidates rejected since the last accepted one, which are not rerun, with their event
   * limits. Never iterated.
   */
  private final Map<Scenario, Long> rejected = new HashMap<>();

  /** The run limit of the current phase of shrinking. */
  private long limit;

  /** The thread's CPU time, in nanoseconds, at which the current phase ends. */
  private long deadline;

  /** Whether each failing candidate is validated, and not only the result of a pass. */
  private boolean strict;

  /** The work at which the current pass ends. */
  private long workLimit = Long.MAX_VALUE;

  private Predicate<RunResult> permittedRuns = run -> true;
  private long runs;
  private long work;
  private boolean outOfTime;
  private boolean interrupted;
  private long interruptedAt;

  /**
   * Creates a runner for the candidate scenarios of one failure.
   *
   * @param permitted which scenarios may be run: those within the fault budget
   * @param valid which scenarios the loader accepts
   * @param interruption returns true when the caller wants to stop and take the partial result
   */
  ShrinkCandidateRunner(
      Protocols protocols,
      FailureToPreserve failure,
      Predicate<Scenario> permitted,
      Predicate<Scenario> valid,
      ShrinkLimits effort,
      Progress progress,
      SimulationStartListener listener,
      BooleanSupplier interruption,
      LongSupplier clock) {
    this.clock = clock;
    this.began = clock.getAsLong();
    this.progress = progress;
    this.listener = listener;
    this.protocols = protocols;
    this.failure = failure;
    this.permitted = permitted;
    this.valid = valid;
    this.effort = effort;
    this.interruption = interruption;
    this.limit = effort.runs() - Math.min(effort.runs() / 4, MAX_RESERVED_RUNS);
    this.deadline = began + effort.time().toNanos() / 4 * 3;
  }

  /**
   * Runs a pass, and returns a result that the loader accepts. Validation costs as much as ten
   * short runs and few candidates are invalid, so at first only the result is validated. If it is
   * invalid, the pass is repeated with valid candidates only.
   */
  ScenarioWithResult apply(ShrinkPass pass, ScenarioWithResult sample) {
    ScenarioWithResult result = pass.shrink(sample, this);
    if (strict || result.scenario().equals(sample.scenario()) || isValid(result.scenario())) {
      return result;
    }
    strict = true;
    try {
      return pass.shrink(sample, this);
    } finally {
      strict = false;
    }
  }

  /** Like {@link #apply}, but ends the pass after this much {@linkplain #work work}. */
  ScenarioWithResult applyWithin(long maxWork, ShrinkPass pass, ScenarioWithResult sample) {
    long outer = workLimit;
    workLimit = Math.min(outer, work + maxWork);
    try {
      return apply(pass, sample);
    } finally {
      workLimit = outer;
    }
  }

  /** Accepts only those candidates whose runs pass this test too. */
  void restrictRuns(Predicate<RunResult> isPermitted) {
    permittedRuns = permittedRuns.and(isPermitted);
  }

  boolean isValid(Scenario candidate) {
    return valid.test(candidate);
  }

  /**
   * Runs a candidate scenario, and returns it with its result if it reproduces the failure. Returns
   * empty if the candidate cannot be run, passes or fails differently, or if a limit of shrinking
   * is reached.
   */
  Optional<ScenarioWithResult> attempt(Scenario candidate) {
    return attempt(candidate, Long.MAX_VALUE);
  }

  /**
   * Like {@link #attempt(Scenario)}, but abandons the run after more than {@code maxEvents} events,
   * and does not start it if that is negative.
   */
  Optional<ScenarioWithResult> attempt(Scenario candidate, long maxEvents) {
    work += CANDIDATE_WORK;
    if (isExhausted()
        || maxEvents <= rejected.getOrDefault(candidate, -1L)
        || !isConsistent(candidate)
        || !isPermitted(candidate)) {
      return Optional.empty();
    }
    runs++;
    progress.at(share());
    Optional<ScenarioWithResult> failed =
        simulation(candidate, Options.DEFAULT)
            .flatMap(simulation -> runWithin(simulation, maxEvents))
            .filter(result -> failure.isMetBy(result, candidate.system().nodes().size()))
            .filter(permittedRuns)
            .filter(result -> !strict || isValid(candidate))
            .map(result -> new ScenarioWithResult(candidate, result));
    if (failed.isPresent()) {
      rejected.clear();
    } else {
      rejected.put(candidate, maxEvents);
    }
    return failed;
  }

  private Optional<RunResult> runWithin(Simulation simulation, long maxEvents) {
    simulation.beforeEach(time -> {
      if (simulation.events() > maxEvents) {
        throw new EventLimitReached();
      }
    });
    try {
      return Optional.of(simulation.run());
    } catch (EventLimitReached reached) {
      return Optional.empty();
    } finally {
      work += RUN_WORK + simulation.events();
    }
  }

  /** Saves the runs of candidates that passes often propose and that can never be valid. */
  private static boolean isConsistent(Scenario scenario) {
    long end = scenario.duration().toNanos();
    return ScenarioEditor.times(scenario).stream().allMatch(time -> time < end)
        && (scenario.workload().isPresent()
            || scenario.checks().stream().allMatch(check -> check.consistencyModel().isEmpty()));
  }

  private boolean isPermitted(Scenario scenario) {
    try {
      return permitted.test(scenario);
    } catch (IllegalArgumentException invalid) {
      return false;
    }
  }

  /** Creates the simulation of a scenario; empty if its settings contradict each other. */
  private Optional<Simulation> simulation(Scenario scenario, Options options) {
    try {
      return Optional.of(new SimulationFactory(scenario, protocols, listener).start(options));
    } catch (IllegalArgumentException invalid) {
      return Optional.empty();
    }
  }

  /** Runs a scenario with the given options, without counting it against the limits. */
  RunResult run(Scenario scenario, Options options) {
    return runWithin(simulation(scenario, options).orElseThrow(), Long.MAX_VALUE).orElseThrow();
  }

  /** Returns the used share of the run limit or the CPU time limit, whichever is greater. */
  private double share() {
    double ofTime = (double) (clock.getAsLong() - began) / effort.time().toNanos();
    return Math.min(1, Math.max(ofTime, (double) runs / limit));
  }

  /** Returns whether a limit is reached or the search was interrupted. */
  boolean isExhausted() {
    long now = clock.getAsLong();
    if (!interrupted && interruption.getAsBoolean()) {
      interrupted = true;
      interruptedAt = System.nanoTime();
      deadline = now;
    }
    if (interrupted && System.nanoTime() - interruptedAt > GRACE_NANOS) {
      deadline = now;
    }
    outOfTime = outOfTime || now - deadline >= 0;
    return outOfTime || runs >= limit || work >= workLimit;
  }

  /** Ends the search, and releases the runs and time that were reserved for the last phase. */
  void finish() {
    limit = effort.runs();
    deadline = began + effort.time().toNanos();
    outOfTime = false;
  }

  /** Returns which limit, if any, has ended the current phase of shrinking. */
  ShrinkResult.End end() {
    if (!isExhausted()) {
      return ShrinkResult.End.SMALLEST;
    }
    return outOfTime ? ShrinkResult.End.OUT_OF_TIME : ShrinkResult.End.OUT_OF_RUNS;
  }

  /** Returns whether the failure is detected in the recovery phase. */
  boolean needsRecovery() {
    return failure.needsRecovery();
  }

  /** Counts work that a pass has done apart from its attempts. */
  void addWork(long events) {
    work += events;
  }

  long runs() {
    return runs;
  }

  /**
   * Returns the work so far: the simulated events, plus a constant for each candidate and run. It
   * is roughly proportional to CPU time, but the same on every machine.
   */
  long work() {
    return work;
  }

  /** Returns the work of one attempt that runs as long as the sample. */
  static long workOf(ScenarioWithResult sample) {
    return CANDIDATE_WORK + RUN_WORK + sample.result().events();
  }

  Protocols protocols() {
    return protocols;
  }
}
