package dev.faultline.campaign.shrink;

import dev.faultline.campaign.run.SeedRunner;
import dev.faultline.check.ConsistencyModel;
import dev.faultline.diagnostic.DiagnosticPolicy;
import dev.faultline.execution.Progress;
import dev.faultline.execution.SimulationStartListener;
import dev.faultline.random.KeyedRandom;
import dev.faultline.scenario.Fault;
import dev.faultline.scenario.Found;
import dev.faultline.scenario.PreparedRun;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.ScheduleSupport;
import dev.faultline.scenario.budget.MutatedScenarioBudgetCheck;
import dev.faultline.scenario.file.ScenarioWriter;
import dev.faultline.simulation.ConfigProblem;
import dev.faultline.simulation.GuaranteedConsistencyModels;
import dev.faultline.simulation.Options;
import dev.faultline.simulation.RandomizableConfig;
import dev.faultline.simulation.Retention;
import dev.faultline.simulation.RunResult;
import dev.faultline.values.Hash;
import dev.faultline.values.Semantics;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.LongStream;

/**
 * Shrinks a failing scenario. It converts the run to explicit faults and operations, and then
 * removes, shortens and simplifies them for as long as the same check fails.
 *
 * <p>The result depends only on the scenario and the run limit, unless the time runs out.
 */
public final class Shrinker {
  /** The most variations that are tried to reproduce a failure that no longer occurs. */
  private static final long REPRODUCTION_TRIALS = 2_000;

  /** The seeds that are tried instead, if the scenario has a generated load. */
  private static final long REPRODUCTION_SEEDS = 60;

  /** The gap between the seeds of two searches for one failure. */
  private static final long TRIAL_OFFSET = 1_000_000;

  private final Protocols protocols;
  private final String version;
  private final ShrinkLimits effort;
  private final SimulationStartListener listener;
  private final BooleanSupplier interruption;

  /** Creates a shrinker, which writes the program's {@code version} into minimal scenarios. */
  public Shrinker(Protocols protocols, String version, ShrinkLimits effort) {
    this(protocols, version, effort, SimulationStartListener.NONE, () -> false);
  }

  private Shrinker(
      Protocols protocols,
      String version,
      ShrinkLimits effort,
      SimulationStartListener listener,
      BooleanSupplier interruption) {
    this.protocols = protocols;
    this.version = version;
    this.effort = effort;
    this.listener = listener;
    this.interruption = interruption;
  }

  /** Returns a copy that reports each run to this listener, so that hangs can be detected. */
  public Shrinker withListener(SimulationStartListener other) {
    return new Shrinker(protocols, version, effort, other, interruption);
  }

  public Shrinker with(ShrinkLimits other) {
    return new Shrinker(protocols, version, other, listener, interruption);
  }

  /** Returns a copy that stops with its best result soon after the condition becomes true. */
  public Shrinker until(BooleanSupplier other) {
    return new Shrinker(protocols, version, effort, listener, other);
  }

  /** Shrinks a scenario; returns empty if it violates no check. */
  public Optional<ShrinkResult> shrink(Scenario scenario) {
    return shrink(scenario, Progress.NONE);
  }

  /**
   * Shrinks a scenario. If it is an earlier result of shrinking that no longer fails, the shrinker
   * first tries to reproduce its failure under other seeds and timings.
   *
   * @return empty if the scenario violates no check
   */
  public Optional<ShrinkResult> shrink(Scenario written, Progress progress) {
    ScheduleSupport.refuseToVary(written, "shrink");
    Scenario scenario = written.withoutExploreSection();
    boolean underLoad = HeavyLoadFailureShrinker.appliesTo(scenario, protocols);
    ScenarioWithResult sample =
        run(underLoad ? HeavyLoadFailureShrinker.counting(scenario) : withHistory(scenario));
    Optional<FailureToPreserve> failure = FailureToPreserve.of(sample.result());
    long trial = firstTrial(scenario);
    if (failure.isPresent()) {
      ShrinkCandidateRunner runner = runner(failure.get(), scenario, sample.result(), progress);
      return Optional.of(shrink(sample, failure.get(), runner, trial));
    }
    return scenario
        .found()
        .flatMap(found -> {
          FailureToPreserve known =
              FailureToPreserve.of(found.check(), scenario.prepare(protocols));
          ShrinkCandidateRunner runner = runner(known, scenario, sample.result(), progress);
          Optional<ScenarioWithResult> failing =
              underLoad || MissedGate.is(found.check(), scenario, sample.result())
                  ? LongStream.rangeClosed(1, REPRODUCTION_SEEDS)
                      .mapToObj(sample.scenario()::withSeed)
                      .flatMap(other -> runner.attempt(other).stream())
                      .findFirst()
                  : failingVariation(sample, runner);
          return failing.map(again -> shrink(again, known, runner, trial));
        });
  }

  /**
   * Returns whether a recording has a {@link MissedGate}, and another scenario gives the same run.
   * That one is then better to shrink, because a recording has nodes in place of roles and rules.
   */
  public boolean isOriginOfMissedGate(Scenario origin, Scenario recording) {
    if (recording.thresholds().isEmpty()) {
      return false;
    }
    RunResult recorded = run(recording).result();
    return MissedGate.in(recording, recorded)
        && origin.thresholds().equals(recording.thresholds())
        && run(origin).result().fingerprint() == recorded.fingerprint();
  }

  private static Scenario withHistory(Scenario scenario) {
    return scenario.retention() == Retention.FULL ? scenario : scenario.keeping(Retention.FULL);
  }

  /** Returns the first trial number: 0, or a hash for a shrunk scenario, to get new variations. */
  private long firstTrial(Scenario scenario) {
    if (scenario.found().isEmpty()) {
      return 0;
    }
    return Hash.of(new ScenarioWriter(protocols).printWithSecrets(scenario));
  }

  /**
   * Continues shrinking a result that was cut short by a limit, with new random variations.
   *
   * @return a result with no more steps than before
   */
  public ShrinkResult further(ShrinkResult cut, Progress progress) {
    ScenarioWithResult sample = new ScenarioWithResult(cut.scenario(), cut.result());
    FailureToPreserve failure = FailureToPreserve.of(cut.result()).orElseThrow();
    ShrinkCandidateRunner runner = runner(failure, cut.scenario(), cut.result(), progress);
    return cut.followedBy(shrink(sample, failure, runner, TRIAL_OFFSET + cut.runs()));
  }

  private ScenarioWithResult run(Scenario scenario) {
    return new ScenarioWithResult(
        scenario, new SeedRunner(protocols).withListener(listener).run(scenario).result());
  }

  private ShrinkCandidateRunner runner(
      FailureToPreserve failure, Scenario scenario, RunResult original, Progress progress) {
    ShrinkCandidateValidator validator = new ShrinkCandidateValidator(scenario, protocols);
    Predicate<Scenario> runnable = validator::mayRun;
    ShrinkCandidateRunner runner =
        new ShrinkCandidateRunner(
            protocols,
            failure,
            runnable.and(permitted(scenario)).and(keepingGuarantee(failure, scenario)),
            validator::accepts,
            effort,
            progress,
            listener,
            interruption,
            CpuTimeClock.clockFor(scenario));
    ShrinkRestrictionsPlugin.of(scenario, protocols)
        .ifPresent(family -> runner.restrictRuns(family.permittedRuns(scenario, original)));
    return runner;
  }

  /** Rejects settings that give up the violated guarantee, under which the failure is no bug. */
  private Predicate<Scenario> keepingGuarantee(FailureToPreserve failure, Scenario failing) {
    Optional<ConsistencyModel> violated =
        ConsistencyModel.named(failure.check()).filter(model -> guarantees(failing, model));
    return scenario ->
        violated.isEmpty()
            || scenario.system().equals(failing.system())
            || guarantees(scenario, violated.get());
  }

  private boolean guarantees(Scenario scenario, ConsistencyModel model) {
    return scenario
        .workload()
        .filter(load ->
            GuaranteedConsistencyModels.of(protocols.deploy(scenario.system()), load.service())
                .includes(model))
        .isPresent();
  }

  /** Searches for the failure in variations of a scenario that no longer fails. */
  private Optional<ScenarioWithResult> failingVariation(
      ScenarioWithResult sample, ShrinkCandidateRunner runner) {
    Scenario defaults = new ScenarioWriter(protocols).defaults(sample.scenario());
    Function<KeyedRandom, Scenario> variations =
        new VariationGenerator(new SettingsShrinker(defaults))
            .from(sample, RunTrace.of(sample, runner), runner);
    return LongStream.range(0, REPRODUCTION_TRIALS)
        .mapToObj(
            trial -> variations.apply(new KeyedRandom(Hash.combine(Hash.of("redraw"), trial))))
        .flatMap(candidate -> runner.attempt(candidate).stream())
        .flatMap(failed -> ExplicitScenarioBuilder.makeExplicit(failed, runner).stream())
        .findFirst();
  }

  private ShrinkResult shrink(
      ScenarioWithResult failing,
      FailureToPreserve failure,
      ShrinkCandidateRunner runner,
      long trial) {
    ScenarioWriter writer = new ScenarioWriter(protocols);
    ScenarioCleanupPass finishing = new ScenarioCleanupPass(failing.scenario(), writer);
    if (MissedGate.in(failing.scenario(), failing.result())) {
      ShrinkPass removal = (sample, same) -> new MissedGateShrinker(failure, same).shrink(sample);
      return withWholeLoad(failing, runner.apply(removal, failing), finishing, runner);
    }
    Optional<ScenarioWithResult> first =
        HeavyLoadFailureShrinker.appliesTo(failing.scenario(), protocols)
            ? Optional.of(
                runner.apply(
                    (sample, same) -> new HeavyLoadFailureShrinker(failure, same).reduce(sample),
                    failing))
            : ExplicitScenarioBuilder.start(failing, failure, runner);
    if (first.isPresent()
        && HeavyLoadFailureShrinker.appliesTo(first.get().scenario(), protocols)) {
      return withWholeLoad(failing, first.get(), finishing, runner);
    }
    ScenarioWithResult smallest =
        first
            .map(start ->
                ShrinkPipeline.of(start.scenario(), protocols, trial).shrink(start, runner))
            .orElse(failing);
    ShrinkResult.End searched = runner.end();
    runner.finish();
    return minimal(failing, runner.apply(finishing, smallest), searched, runner);
  }

  /**
   * Permits the candidates that keep to the fault budget as far as the failing scenario does. The
   * system of a {@link ShrinkRestrictionsPlugin} must stay as it is instead.
   */
  private Predicate<Scenario> permitted(Scenario failing) {
    Optional<ShrinkRestrictionsPlugin> family = ShrinkRestrictionsPlugin.of(failing, protocols);
    if (family.isPresent()) {
      Predicate<Scenario> isPermitted = family.get().permitted(failing, protocols);
      return scenario ->
          family.get().permitsSystem(failing.system(), scenario.system())
              && isPermitted.test(scenario);
    }
    return withoutNewMisfits(failing)
        .and(MutatedScenarioBudgetCheck.forShrinking(failing, protocols));
  }

  /**
   * Keeps the interdependent settings of a {@link RandomizableConfig} consistent. Otherwise a
   * reset, such as that of a heartbeat interval to more than its timeout, would replace the faults
   * as the cause.
   */
  private Predicate<Scenario> withoutNewMisfits(Scenario failing) {
    if (!(failing.system().config() instanceof RandomizableConfig)) {
      return scenario -> true;
    }
    List<String> known = misfitSettings(failing);
    return scenario -> known.containsAll(misfitSettings(scenario));
  }

  private List<String> misfitSettings(Scenario scenario) {
    PreparedRun run = scenario.prepareWithoutChecks(protocols);
    return run.deployment().misfits(run.settings()).stream().map(ConfigProblem::setting).toList();
  }

  /**
   * Builds the result of shrinking: lists the required steps of the smallest scenario, and adds its
   * {@code found} section.
   *
   * @param searched why the search for smaller scenarios ended; if it hit no limit, the result
   *     instead reports why the search for unnecessary messages ended
   */
  private ShrinkResult minimal(
      ScenarioWithResult failing,
      ScenarioWithResult smallest,
      ShrinkResult.End searched,
      ShrinkCandidateRunner runner) {
    FailureWithRequiredSteps best =
        ShrinkRestrictionsPlugin.isCoarse(smallest.scenario(), protocols)
            ? FailureWithRequiredSteps.withoutMessages(smallest, runner)
            : FailureWithRequiredSteps.underBestSeed(smallest, runner);
    ShrinkResult.End end = searched == ShrinkResult.End.SMALLEST ? best.end() : searched;
    List<String> witness = new FailureWitnessBuilder(best.sample(), runner).words();
    Found found = new Found(best.sample().violation().check(), version, witness);
    Scenario marked = marked(best.sample().scenario(), found);
    ScenarioWithResult finished =
        new ScenarioWithResult(marked, runner.run(marked, Options.DEFAULT));
    return new ShrinkResult(
        Size.of(failing, protocols),
        Size.of(finished, protocols),
        writable(finished),
        finished.result(),
        best.steps(),
        runner.runs(),
        end);
  }

  /** The file tests one failure, so a diagnostic must not keep it red after the fix. */
  private static Scenario marked(Scenario smallest, Found found) {
    return smallest.edited(draft -> {
      draft.semantics = Semantics.CURRENT;
      draft.found = Optional.of(found);
      draft.extensions = DiagnosticPolicy.withoutErrors(draft.extensions);
    });
  }

  /**
   * Turns a scenario that is too large for a scenario file into a recording, which may be larger.
   * It gets a new fingerprint, because its run may have continued after the violation. It keeps the
   * roles of its faults, unless one repeats, which a recording cannot express.
   */
  private Scenario writable(ScenarioWithResult sample) {
    Scenario scenario = sample.scenario();
    if (scenario.recorded().isEmpty() && new ScenarioWriter(protocols).fitsInFile(scenario)) {
      return scenario;
    }
    Scenario recording = scenario.recording(sample.result(), version);
    return scenario.faults().stream().anyMatch(Fault.Repeated.class::isInstance)
        ? recording
        : recording.edited(draft -> draft.faults = scenario.faults());
  }

  /**
   * Builds the result of shrinking for a scenario that keeps its load, and so has too many steps to
   * list.
   */
  private ShrinkResult withWholeLoad(
      ScenarioWithResult failing,
      ScenarioWithResult smallest,
      ScenarioCleanupPass finishing,
      ShrinkCandidateRunner runner) {
    Found found =
        new Found(
            smallest.violation().check(),
            version,
            List.of(FailureWitnessBuilder.last(smallest.violation())));
    Scenario marked = marked(finishing.named(smallest.scenario()), found);
    return new ShrinkResult(
        Size.of(failing, protocols),
        Size.of(smallest, protocols),
        writable(new ScenarioWithResult(marked, smallest.result())),
        smallest.result(),
        List.of(),
        runner.runs(),
        runner.end());
  }
}
