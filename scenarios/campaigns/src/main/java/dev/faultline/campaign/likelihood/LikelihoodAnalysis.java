package dev.faultline.campaign.likelihood;

import dev.faultline.campaign.CancellableTasks;
import dev.faultline.campaign.likelihood.PassingRunFinder.Found;
import dev.faultline.execution.Progress;
import dev.faultline.reports.page.Likelihood;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.ScheduleSupport;
import dev.faultline.simulation.RunResult;
import dev.faultline.values.NumberFormats;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Estimates the share of failing futures after the events of a failing run, and finds the nearest
 * passing run. The result depends on the scenario and the budget, but not on threads or time.
 */
public record LikelihoodAnalysis(Protocols protocols, CancellableTasks tasks, Budget budget) {
  private static final int MAX_PASSING_FORKS = 3;

  /**
   * The limits at which the search stops. A few more runs describe what it has found.
   *
   * @param events the events of all runs together
   */
  public record Budget(long runs, long events) {
    /** About the runs that a curve with one jump needs. */
    public static final int LEAST_RUNS = 200;

    /** Returns a budget that limits only the runs. */
    public static Budget ofRuns(long runs) {
      return new Budget(runs, Long.MAX_VALUE);
    }

    /** Returns what an analysis has left of this budget. */
    public Budget after(Result spent) {
      return new Budget(Math.max(1, runs - spent.runs()), Math.max(1, events - spent.events()));
    }
  }

  /**
   * The result of an analysis.
   *
   * @param failure the result of the scenario itself
   * @param horizon the time by which a future must fail; empty for the whole run
   * @param passing the scenario of the nearest passing run
   * @param complete whether the search ended within its budget
   */
  public record Result(
      RunResult failure,
      Optional<Duration> horizon,
      Likelihood likelihood,
      Optional<Scenario> passing,
      long runs,
      long events,
      boolean complete) {}

  /** Thrown if a fork differs from the original run before the event at which it was forked. */
  public static final class DivergedException extends RuntimeException {
    private static final long serialVersionUID = 1;

    DivergedException(long event) {
      super(
          "the same seed ran differently by event "
              + event
              + " when it was repeated; look for state that outlives a run, such as a static field");
    }
  }

  /** Thrown if the requested horizon excludes the violation itself. */
  public static final class HorizonTooEarlyException extends RuntimeException {
    private static final long serialVersionUID = 1;

    HorizonTooEarlyException(Duration violation) {
      super("must not be before the violation at " + NumberFormats.moment(violation.toNanos()));
    }
  }

  /**
   * Analyses the run of a scenario.
   *
   * @param horizon replaces the default, which is shortly after the violation
   * @return empty if the run violates no check, or was interrupted
   * @throws dev.faultline.campaign.HangException when a run never ends
   */
  public Optional<Result> of(Scenario scenario, Optional<Duration> horizon, Progress progress) {
    ScheduleSupport.refuseToVary(scenario, "likelihood");
    return tasks
        .one(listener -> FailingRun.of(scenario, protocols, horizon, listener))
        .flatMap(run -> run)
        .map(run -> analyse(run, new Futures(run, tasks, budget, progress)));
  }

  private Result analyse(FailingRun run, Futures futures) {
    Optional<Found> withoutFault = find(run, futures, PassingRunFinder::withoutOneFault);
    JumpSearch search = new JumpSearch(futures);
    search.search();
    List<Likelihood.Jump> jumps = jumps(run, search);
    List<String> remarks = LikelihoodSentences.remarks(search.curve(), jumps, futures.isCutShort());
    Optional<Found> passing =
        withoutFault
            .or(() ->
                search.passingForks().stream()
                    .limit(MAX_PASSING_FORKS)
                    .flatMap(fork -> find(run, futures, finder -> finder.of(fork)).stream())
                    .findFirst())
            .or(() -> find(run, futures, PassingRunFinder::withoutOneOperation));
    Likelihood likelihood =
        new Likelihood(
            LikelihoodSentences.measure(run),
            LikelihoodSentences.fixed(run.scenario()),
            remarks,
            search.curve(),
            jumps,
            passing.map(Found::comparison));
    return new Result(
        run.result(),
        run.horizon(),
        likelihood,
        passing.map(Found::scenario),
        futures.runs(),
        futures.events(),
        !futures.isCutShort());
  }

  private Optional<Found> find(
      FailingRun run, Futures futures, Function<PassingRunFinder, Optional<Found>> method) {
    return tasks
        .one(listener -> method.apply(new PassingRunFinder(run, futures, listener)))
        .flatMap(found -> found);
  }

  private List<Likelihood.Jump> jumps(FailingRun run, JumpSearch search) {
    List<Long> events = search.jumps();
    if (events.isEmpty()) {
      return List.of();
    }
    Set<Long> times = events.stream().map(run.index()::time).collect(Collectors.toSet());
    List<StepLog.Step> steps =
        tasks
            .one(listener -> StepLog.of(run, run.scenario(), times::contains, listener).steps())
            .orElse(List.of());
    return events.stream()
        .map(event ->
            new Likelihood.Jump(
                search.point(event - 1),
                search.point(event),
                steps.stream()
                    .filter(step -> step.isEvent() && step.event() == event)
                    .map(StepLog.Step::brief)
                    .findFirst()
                    .orElse("an event"),
                search.decisions(event).stream().map(LikelihoodSentences::decision).toList()))
        .toList();
  }
}
