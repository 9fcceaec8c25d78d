package dev.faultline.junit;

import dev.faultline.campaign.CampaignVerdict;
import dev.faultline.campaign.Hang;
import dev.faultline.campaign.ProgramExit;
import dev.faultline.campaign.SeedOutcomeCounter;
import dev.faultline.campaign.Seeds;
import dev.faultline.campaign.Shift;
import dev.faultline.campaign.WatchdogTaskRunner;
import dev.faultline.campaign.fuzz.FuzzPlan;
import dev.faultline.campaign.run.SeedRun;
import dev.faultline.campaign.run.SeedRunner;
import dev.faultline.check.Verdict;
import dev.faultline.cli.LastWords;
import dev.faultline.execution.Reserve;
import dev.faultline.execution.Vigil;
import dev.faultline.scenario.Expectation;
import dev.faultline.scenario.Found;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.simulation.RunResult;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Spliterator;
import java.util.Spliterators.AbstractSpliterator;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Runs seeds lazily as results are requested, and retains only what the report needs. */
final class TestResults extends AbstractSpliterator<TestResult> {
  private final Seeds seeds;
  private final int stopAfter;
  private final LongFunction<Scenario> scenarios;
  private final Duration timeout;
  private final boolean regression;
  private final SeedRunner runner;
  private final FailureText text;

  private final Reserve reserve = new Reserve();

  /** The thread of the current or most recent run. */
  private volatile Thread thread = Thread.currentThread();

  private final List<Long> failed = new ArrayList<>();
  private final SeedOutcomeCounter tally = new SeedOutcomeCounter(List.of());
  private List<String> doubtsOfFirst = List.of();
  private boolean expectsPass = true;
  private boolean finished;

  /**
   * @param stopAfter the number of failed seeds that ends the test
   * @param timeout the time after which a handler or a check counts as hanging
   * @param scenarios returns the complete scenario of a seed
   * @param regression whether the first seed is that of a minimal scenario. That seed alone then
   *     decides whether the test is undecided, as such a scenario is too small to cover a protocol
   * @param text builds the failure messages
   */
  TestResults(
      Seeds seeds,
      int stopAfter,
      Duration timeout,
      LongFunction<Scenario> scenarios,
      boolean regression,
      Protocols protocols,
      FailureText text) {
    super(Long.MAX_VALUE, Spliterator.ORDERED | Spliterator.NONNULL);
    this.seeds = seeds;
    this.stopAfter = stopAfter;
    this.scenarios = scenarios;
    this.timeout = timeout;
    this.regression = regression;
    this.runner = new SeedRunner(protocols);
    this.text = text;
  }

  @Override
  public boolean tryAdvance(Consumer<? super TestResult> action) {
    if (finished) {
      return false;
    }
    action.accept(nextFailure().orElseGet(this::allSeeds));
    return true;
  }

  private Optional<TestResult> nextFailure() {
    while (tally.counts().total() < seeds.count() && failed.size() < stopAfter) {
      long seed = seeds.first() + tally.counts().total();
      Scenario scenario = scenarios.apply(seed);
      Optional<String> problem = problem(scenario);
      if (problem.isPresent()) {
        failed.add(seed);
        return Optional.of(new TestResult.FailedSeed("seed " + seed, problem.get()));
      }
    }
    return Optional.empty();
  }

  private Optional<String> problem(Scenario scenario) {
    // A single seed runs without the watchdog, so that a debugger can stop in its handlers.
    return seeds.count() == 1
        ? problem(reportingExit(scenario, () -> run(scenario, Vigil.NONE)))
        : problem(scenario, reportingExit(scenario, () -> end(scenario)));
  }

  private <T> T reportingExit(Scenario scenario, Supplier<T> run) {
    return LastWords.during(run, () -> ProgramExit.of(scenario, thread).map(text::of));
  }

  private SeedRun run(Scenario scenario, Vigil vigil) {
    thread = Thread.currentThread();
    return runner.watchedBy(vigil).run(scenario);
  }

  private Optional<String> problem(SeedRun run) {
    if (Reserve.isNeededAfter(run.result())) {
      finished = true;
      reserve.release();
    }
    if (tally.counts().total() == 0) {
      doubtsOfFirst =
          Stream.concat(doubts(run.result()).stream(), unchecked(run).stream()).toList();
    }
    tally.add(run);
    expectsPass = run.scenario().expect() instanceof Expectation.Pass;
    return failed(run) ? Optional.of(text.of(run)) : Optional.empty();
  }

  private Optional<String> problem(Scenario scenario, Shift.End<SeedRun> end) {
    return switch (end) {
      case Shift.End.Done<SeedRun>(SeedRun run) -> problem(run);
      case Shift.End.Stuck<SeedRun>(Hang hang) -> {
        finished = true;
        yield Optional.of(text.of(hang));
      }
      case Shift.End.Threw<SeedRun>(Throwable thrown) ->
          throw new IllegalStateException(
              "seed " + scenario.seed() + " could not be run: " + thrown, thrown);
      case Shift.End.Skipped<SeedRun> skipped ->
          throw new IllegalStateException("the test was interrupted");
    };
  }

  /**
   * Runs a scenario on a thread that can be abandoned if the run hangs. Each seed has its own
   * thread pool, because the stream of results may not be read to its end.
   */
  private Shift.End<SeedRun> end(Scenario scenario) {
    return WatchdogTaskRunner.end(timeout, vigil -> run(scenario, vigil));
  }

  /**
   * Returns whether a run counts as a test failure. If its scenario expects a violation or an
   * undecided verdict, any other outcome is a failure.
   */
  static boolean failed(SeedRun run) {
    return run.scenario().expect() instanceof Expectation.Pass
        ? run.failed()
        : !run.scenario().expect().metBy(run.result());
  }

  private TestResult allSeeds() {
    finished = true;
    SimulationReport report = new SimulationReport(tally.counts(), failed, tally.coverage());
    return new TestResult.AllSeeds(title(), report, doubts(report));
  }

  private String title() {
    long run = tally.counts().total();
    String all = run == 1 ? "seed " + seeds.first() : run + " seeds from " + seeds.first();
    return failed.isEmpty() ? all : all + ", " + failed.size() + " failed";
  }

  /** Returns a message if the run omits the check that its minimal scenario once violated. */
  private static Optional<String> unchecked(SeedRun run) {
    return run.scenario()
        .found()
        .map(Found::check)
        .filter(name -> name.contains("/") || name.equals("linearizable"))
        .filter(
            name -> run.result().checks().stream().noneMatch(check -> check.name().equals(name)))
        .map(name -> name + " was not checked");
  }

  /** Why {@code faultline run} calls a run undecided; empty when it does not. */
  private static List<String> doubts(RunResult result) {
    Stream<String> ofChecks =
        result.checks().stream()
            .filter(check -> check.verdict() == Verdict.UNDECIDED)
            .map(check -> check.name() + ": " + check.why().orElse("nothing to check"));
    return result.verdict() == Verdict.UNDECIDED
        ? Stream.concat(result.undecided().stream(), ofChecks).toList()
        : List.of();
  }

  /** Returns why the test is undecided, if it expects a pass and no seed failed. */
  private Optional<String> doubts(SimulationReport report) {
    List<String> doubts =
        regression
            ? doubtsOfFirst
            : CampaignVerdict.doubts(
                report.counts(), report.coverage(), FuzzPlan.DEFAULT_MAX_UNDECIDED);
    return doubts.isEmpty() || !failed.isEmpty() || !expectsPass
        ? Optional.empty()
        : Optional.of("undecided: " + String.join("; ", doubts));
  }
}
