package dev.faultline.junit;

import dev.faultline.campaign.Campaign;
import dev.faultline.campaign.CampaignEnd;
import dev.faultline.campaign.CampaignResult;
import dev.faultline.campaign.CampaignSettings;
import dev.faultline.campaign.CampaignVerdict;
import dev.faultline.campaign.Hang;
import dev.faultline.campaign.SeedOutcomeCounter;
import dev.faultline.campaign.Seeds;
import dev.faultline.campaign.StoredScenarios;
import dev.faultline.campaign.SystemExitDetector;
import dev.faultline.campaign.WatchdogTaskRunner;
import dev.faultline.campaign.fuzz.FuzzPlan;
import dev.faultline.campaign.run.SeedRun;
import dev.faultline.campaign.run.SeedRunner;
import dev.faultline.campaign.search.Search;
import dev.faultline.campaign.search.Strategy;
import dev.faultline.campaign.swarm.WrittenRun;
import dev.faultline.cli.UnexpectedExitReporter;
import dev.faultline.execution.Expectations;
import dev.faultline.execution.UntestedRuns;
import dev.faultline.scenario.Expectation;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.simulation.Options;
import dev.faultline.values.NodeNames;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Spliterator;
import java.util.Spliterators.AbstractSpliterator;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The results of a test, computed as they are requested. Each request runs a {@link Campaign} over
 * the remaining seeds, up to the first that does not end as expected.
 */
final class TestResults extends AbstractSpliterator<TestResult> {
  private final Seeds seeds;
  private final int stopAfter;
  private final Strategy strategy;
  private final Duration timeout;
  private final boolean regression;
  private final SeedRunner runner;
  private final TestFailureMessageBuilder text;
  private final TestDiagnostics diagnostics;
  private final boolean isDebugged = SeedSystemProperties.only().isPresent();

  private final List<Long> failed = new ArrayList<>();
  private final SeedOutcomeCounter tally = new SeedOutcomeCounter(List.of());
  private List<String> doubtsOfFirst = List.of();
  private List<String> doubtsAsWritten = List.of();
  private boolean expectsPass = true;
  private boolean finished;
  private @Nullable SeedRun failedRun;
  private volatile @Nullable Running running;

  /** The current or most recent run, which is blamed if its thread calls {@code System.exit}. */
  private record Running(Scenario scenario, Thread thread) {}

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
      TestFailureMessageBuilder text,
      TestDiagnostics diagnostics) {
    super(Long.MAX_VALUE, Spliterator.ORDERED | Spliterator.NONNULL);
    this.seeds = seeds;
    this.stopAfter = stopAfter;
    this.strategy = Search.RANDOM.over(scenarios);
    this.timeout = timeout;
    this.regression = regression;
    this.runner =
        new SeedRunner(protocols)
            .withListener(
                (scenario, simulation) -> running = new Running(scenario, Thread.currentThread()));
    this.text = text;
    this.diagnostics = diagnostics;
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
    long done = tally.counts().total();
    if (done == seeds.count() || failed.size() == stopAfter) {
      return Optional.empty();
    }
    if (isDebugged) {
      return runOnce();
    }
    Seeds left = new Seeds(seeds.first() + done, seeds.count() - done);
    CampaignSettings settings =
        new CampaignSettings(left, Optional.empty(), 1, OptionalLong.empty(), timeout);
    failedRun = null;
    CampaignResult result =
        UnexpectedExitReporter.during(
            () -> Campaign.runUntil(settings, strategy, runner, this::count), this::exitMessage);
    // After a hang or with the heap exhausted, nothing more can be run.
    finished = !result.endedNormally();
    long next = seeds.first() + tally.counts().total();
    return switch (result.end()) {
      case CampaignEnd.Stuck(Hang hang) -> Optional.of(failure(next, text.of(hang)));
      case CampaignEnd.Broke(long seed, Throwable thrown) when result.hasInternalError() ->
          throw seeds.count() == 1
              ? WatchdogTaskRunner.unchecked(thrown)
              : new IllegalStateException("seed " + seed + " could not be run: " + thrown, thrown);
      case CampaignEnd.Broke broke when failedRun == null && next <= seeds.last() ->
          Optional.of(failure(next - 1, "out of memory, so the later seeds were not run"));
      case CampaignEnd.Interrupted interrupted ->
          throw new IllegalStateException("the test was interrupted");
      default -> Optional.ofNullable(failedRun).map(run -> failure(next - 1, text.of(run)));
    };
  }

  /**
   * Runs the only seed on the test's own thread, and nothing again, so that breakpoints hit once.
   */
  private Optional<TestResult> runOnce() {
    Scenario scenario = strategy.next(seeds.first()).scenario();
    SeedRun run;
    try (ThreadNamingTape threadName = new ThreadNamingTape()) {
      run = runner.run(scenario, Options.DEFAULT.taping(threadName));
    }
    return count(run)
        ? Optional.of(failure(seeds.first(), text.withoutRerun(run)))
        : Optional.empty();
  }

  /** Adds a run to the totals of the test, and returns whether it is a test failure. */
  private boolean count(SeedRun run) {
    if (tally.counts().total() == 0) {
      doubtsOfFirst = StoredScenarios.doubts(run);
    }
    tally.add(run);
    if (!isDebugged) {
      diagnostics.add(run);
    }
    expectsPass = run.scenario().expect() instanceof Expectation.Pass;
    failedRun = failed(run) ? run : null;
    return failedRun != null;
  }

  private TestResult failure(long seed, String message) {
    failed.add(seed);
    return new TestResult("seed " + seed, Optional.of(message), Optional.empty());
  }

  private Optional<String> exitMessage() {
    return Optional.ofNullable(running)
        .flatMap(run -> SystemExitDetector.of(run.scenario(), run.thread()))
        .map(text::of);
  }

  /**
   * Returns whether a run counts as a test failure. If its scenario expects a violation or an
   * undecided verdict, any other outcome is a failure.
   */
  static boolean failed(SeedRun run) {
    return run.scenario().expect() instanceof Expectation.Pass
        ? run.failed()
        : !Expectations.areMet(
            run.scenario(), UntestedRuns.judge(run.scenario(), run.result(), NodeNames.NONE));
  }

  private TestResult allSeeds() {
    finished = true;
    Optional<WrittenRun> written =
        failed.isEmpty() && tally.counts().total() > 0 && !isDebugged
            ? diagnostics.runAsWritten(timeout)
            : Optional.empty();
    doubtsAsWritten = written.map(WrittenRun::doubts).orElse(List.of());
    SimulationReport report = new SimulationReport(tally.counts(), failed, tally.coverage());
    Optional<String> failure =
        written
            .flatMap(WrittenRun::failure)
            .map(text::of)
            .or(diagnostics::report)
            .or(() -> doubts(report));
    return new TestResult(title(), failure, Optional.of(report));
  }

  private String title() {
    long run = tally.counts().total();
    String all = run == 1 ? "seed " + seeds.first() : run + " seeds from " + seeds.first();
    return failed.isEmpty() ? all : all + ", " + failed.size() + " failed";
  }

  /** Returns why the test is undecided, if it expects a pass and no seed failed. */
  private Optional<String> doubts(SimulationReport report) {
    List<String> doubts =
        regression
            ? doubtsOfFirst
            : CampaignVerdict.doubts(
                report.counts(),
                report.coverage(),
                tally.undecided(),
                FuzzPlan.DEFAULT_MAX_UNDECIDED);
    return Optional.of(
            Stream.concat(doubts.stream(), doubtsAsWritten.stream())
                .collect(Collectors.joining("; ")))
        .filter(all -> !all.isEmpty())
        .or(diagnostics::whyUntested)
        .filter(any -> failed.isEmpty() && expectsPass)
        .map("undecided: "::concat);
  }
}
