package dev.faultline.campaign.shrink;

import dev.faultline.campaign.run.SeedRunner;
import dev.faultline.check.ConsistencyModel;
import dev.faultline.execution.Progress;
import dev.faultline.execution.SimulationStartListener;
import dev.faultline.execution.Vigil;
import dev.faultline.scenario.Found;
import dev.faultline.scenario.PreparedRun;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.ScenarioWriter;
import dev.faultline.scenario.budget.MutatedScenarioBudgetCheck;
import dev.faultline.simulation.GuaranteedConsistencyModels;
import dev.faultline.simulation.Misfit;
import dev.faultline.simulation.Options;
import dev.faultline.simulation.RandomizableConfig;
import dev.faultline.simulation.Retention;
import dev.faultline.values.Hash;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.LongStream;

/**
 * Shrinks a failing scenario. It converts the run to explicit faults and operations, and then
 * removes, shortens and simplifies them for as long as the same check fails.
 *
 * <p>The result depends only on the scenario and the run limit, unless the time runs out.
 */
public final class Shrinker {
  /** The cost at or below which thorough searches are skipped: a short run, one or two lines. */
  static final long TARGET_COST = 400;

  /**
   * The approximate maximum number of chunks into which the lists of faults and operations are
   * split in early shrinking. Runs are still long then, so single items are removed only after
   * other passes have shortened the run.
   */
  private static final int COARSE_CHUNKS = 32;

  private static final int FEW_CHUNKS = 4;

  private static final long SEEDS = 60;

  /** The cost above which a result counts as a poor local minimum, and shrinking restarts. */
  private static final long RESTART_COST = 900;

  private static final int SEARCHES = 3;

  /** The gap between the trial numbers of two searches, so that they never repeat each other. */
  private static final long TRIAL_OFFSET = 1_000_000;

  private final Protocols protocols;
  private final String version;
  private final Effort effort;
  private final SimulationStartListener listener;
  private final BooleanSupplier interruption;

  /** Creates a shrinker, which writes the program's {@code version} into minimal scenarios. */
  public Shrinker(Protocols protocols, String version, Effort effort) {
    this(protocols, version, effort, SimulationStartListener.NONE, () -> false);
  }

  private Shrinker(
      Protocols protocols,
      String version,
      Effort effort,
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

  /**
   * @deprecated Use {@link #withListener}.
   */
  @Deprecated
  public Shrinker watchedBy(Vigil vigil) {
    return withListener(vigil::sees);
  }

  public Shrinker with(Effort other) {
    return new Shrinker(protocols, version, other, listener, interruption);
  }

  /** Returns a copy that stops with its best result soon after the condition becomes true. */
  public Shrinker until(BooleanSupplier other) {
    return new Shrinker(protocols, version, effort, listener, other);
  }

  /** Shrinks a scenario; returns empty if it violates no check. */
  public Optional<Minimal> shrink(Scenario scenario) {
    return shrink(scenario, Progress.NONE);
  }

  /**
   * Shrinks a scenario. If it is an earlier result of shrinking that no longer fails, the shrinker
   * first tries to reproduce its failure under other seeds and timings.
   *
   * @return empty if the scenario violates no check
   */
  public Optional<Minimal> shrink(Scenario scenario, Progress progress) {
    boolean underLoad = HeavyLoadFailureShrinker.appliesTo(scenario, protocols);
    ScenarioWithResult sample =
        run(underLoad ? HeavyLoadFailureShrinker.counting(scenario) : withHistory(scenario));
    Optional<FailureToPreserve> failure = FailureToPreserve.of(sample.result());
    long trial = firstTrial(scenario);
    if (failure.isPresent()) {
      ShrinkCandidateRunner runner = runner(failure.get(), scenario, progress);
      return Optional.of(shrink(sample, failure.get(), runner, trial));
    }
    return scenario
        .found()
        .flatMap(found -> {
          FailureToPreserve known =
              FailureToPreserve.of(found.check(), scenario.prepare(protocols));
          ShrinkCandidateRunner runner = runner(known, scenario, progress);
          Optional<ScenarioWithResult> failing =
              underLoad
                  ? underOtherSeeds(sample.scenario()).stream()
                      .flatMap(other -> runner.attempt(other).stream())
                      .findFirst()
                  : redraw(scenario).again(sample, runner);
          return failing.map(again -> shrink(again, known, runner, trial));
        });
  }

  private static Scenario withHistory(Scenario scenario) {
    return scenario.retention() == Retention.FULL ? scenario : scenario.keeping(Retention.FULL);
  }

  /** Returns the first trial number: 0, or a hash for a shrunk scenario, to get new variations. */
  private long firstTrial(Scenario scenario) {
    if (scenario.found().isEmpty()) {
      return 0;
    }
    // Without the semantics, which files of the first release do not state.
    String text = new ScenarioWriter(protocols).printWithFormerKeys(scenario);
    return Hash.of(text.replaceFirst("(?m)^semantics: .*\\n", ""));
  }

  /**
   * Continues shrinking a result that was cut short by a limit, with new random variations.
   *
   * @return a result with no more steps than before
   */
  public Minimal further(Minimal cut, Progress progress) {
    ScenarioWithResult sample = new ScenarioWithResult(cut.scenario(), cut.result());
    FailureToPreserve failure = FailureToPreserve.of(cut.result()).orElseThrow();
    ShrinkCandidateRunner runner = runner(failure, cut.scenario(), progress);
    return cut.followedBy(shrink(sample, failure, runner, TRIAL_OFFSET + cut.runs()));
  }

  private ScenarioWithResult run(Scenario scenario) {
    return new ScenarioWithResult(
        scenario, new SeedRunner(protocols).withListener(listener).run(scenario).result());
  }

  private ShrinkCandidateRunner runner(
      FailureToPreserve failure, Scenario scenario, Progress progress) {
    ShrinkCandidateValidator validator = new ShrinkCandidateValidator(scenario, protocols);
    Predicate<Scenario> runnable = validator::mayRun;
    return new ShrinkCandidateRunner(
        protocols,
        failure,
        runnable.and(permitted(scenario)).and(keepingGuarantee(failure, scenario)),
        validator::accepts,
        effort,
        progress,
        listener,
        interruption,
        CpuTimeClock.clockFor(scenario));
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

  private RandomVariationPass redraw(Scenario scenario) {
    Scenario defaults = new ScenarioWriter(protocols).defaults(scenario);
    return new RandomVariationPass(
        new SettingsShrinker(defaults), new ScenarioCostFunction(defaults), 0);
  }

  private Minimal shrink(
      ScenarioWithResult failing,
      FailureToPreserve failure,
      ShrinkCandidateRunner runner,
      long trial) {
    ScenarioWriter writer = new ScenarioWriter(protocols);
    ScenarioCleanupPass finishing = new ScenarioCleanupPass(failing.scenario(), writer);
    Optional<ScenarioWithResult> first =
        HeavyLoadFailureShrinker.appliesTo(failing.scenario(), protocols)
            ? Optional.of(
                runner.apply(
                    (sample, same) -> new HeavyLoadFailureShrinker(failure, same).reduce(sample),
                    failing))
            : ExplicitScenarioBuilder.start(failing, failure, runner);
    if (first.isPresent()
        && HeavyLoadFailureShrinker.appliesTo(first.get().scenario(), protocols)) {
      return withGeneratedLoad(
          failing,
          new ScenarioWithResult(finishing.named(first.get().scenario()), first.get().result()),
          runner);
    }
    ScenarioWithResult smallest =
        first
            .map(start -> search(start, writer.defaults(start.scenario()), runner, trial))
            .orElse(failing);
    Minimal.End searched = runner.end();
    runner.finish();
    return minimal(failing, runner.apply(finishing, smallest), searched, runner);
  }

  /**
   * Permits the candidates that keep to the fault budget as far as the failing scenario does. The
   * system of a {@link ShrinkRestrictionsPlugin} must stay as it is instead.
   */
  private Predicate<Scenario> permitted(Scenario failing) {
    if (ShrinkRestrictionsPlugin.of(failing, protocols).isPresent()) {
      return scenario -> scenario.system().equals(failing.system());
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
    PreparedRun run = scenario.prepare(protocols);
    return run.deployment().misfits(run.settings()).stream().map(Misfit::setting).toList();
  }

  /**
   * Runs the shrinking passes, and returns the smallest result. While that is still large, it
   * starts over a few times, because other random choices may escape the local minimum.
   */
  private static ScenarioWithResult search(
      ScenarioWithResult start, Scenario defaults, ShrinkCandidateRunner runner, long trial) {
    ScenarioCostFunction cost = new ScenarioCostFunction(defaults);
    if (ShrinkRestrictionsPlugin.isCoarse(start.scenario(), runner.protocols())) {
      return coarsePasses(cost).shrink(start, runner);
    }
    ScenarioWithResult smallest =
        passes(defaults, runner.protocols(), cost, trial).shrink(start, runner);
    for (int i = 1;
        i < SEARCHES && cost.of(smallest) > RESTART_COST && !runner.isExhausted();
        i++) {
      ScenarioWithResult other =
          passes(defaults, runner.protocols(), cost, trial + i * TRIAL_OFFSET)
              .shrink(start, runner);
      smallest = cost.of(other) < cost.of(smallest) ? other : smallest;
    }
    return smallest;
  }

  /**
   * Builds the sequence of shrinking passes. A brief search from scratch comes early. The thorough
   * one comes last, because it is expensive while runs are long.
   */
  private static ShrinkPass passes(
      Scenario defaults, Protocols protocols, ScenarioCostFunction cost, long trial) {
    SettingsShrinker settings = new SettingsShrinker(defaults);
    ShrinkPass fewer = fewer(Integer.MAX_VALUE);
    ShrinkPass plainer = new GreedyShrinkPass(settings::simpler, cost);
    ShrinkPass narrower =
        new FirstFailingCandidatePass(
            scenario -> ServerCountShrinker.fewerInOtherTiers(scenario, protocols));
    ShrinkPass rough =
        FixedPointPass.of(
            fewer(COARSE_CHUNKS),
            new GreedyShrinkPass(TimestampRoundingPass::shorter, cost),
            plainer,
            new RandomVariationPass(settings, cost, trial));
    ShrinkPass structure =
        FixedPointPass.of(
            rough,
            fewer,
            new ExplicitMessageFaultsPass(defaults, FixedPointPass.of(fewer, plainer), cost),
            new GreedyShrinkPass(FaultWeakener::neighbours, cost),
            new GreedyShrinkPass(ServerCountShrinker::withoutIdle, cost),
            narrower,
            new GreedyShrinkPass(
                scenario -> OperationSimplifier.simpler(scenario, protocols), cost),
            new GreedyShrinkPass(TimestampRoundingPass::shorterFaults, cost),
            new GreedyShrinkPass(TimestampRoundingPass::sooner, cost),
            new GreedyShrinkPass(TimestampRoundingPass::later, cost));
    ShrinkPass thorough =
        FixedPointPass.of(
            structure,
            new GreedyShrinkPass(TimestampRoundingPass::rounder, cost),
            new GreedyShrinkPass(Shrinker::underOtherSeeds, cost),
            SearchFromScratchPass.thorough(settings, cost, TARGET_COST, trial));
    ShrinkPass brief = SearchFromScratchPass.brief(settings, cost, trial);
    return (sample, runner) ->
        thorough.shrink(runner.apply(brief, narrower.shrink(sample, runner)), runner);
  }

  /** Returns the passes that gain most from each run. */
  private static ShrinkPass coarsePasses(ScenarioCostFunction cost) {
    return FixedPointPass.of(
        new ChunkRemovalPass<>(ScenarioEditor::actions, ScenarioEditor::withActions, COARSE_CHUNKS),
        fewer(FEW_CHUNKS),
        fewer(Integer.MAX_VALUE),
        new GreedyShrinkPass(FaultWeakener::neighbours, cost));
  }

  /** Returns a pass that removes unnecessary faults and operations. */
  private static ShrinkPass fewer(int pieces) {
    return FixedPointPass.of(
        new ChunkRemovalPass<>(ScenarioEditor::actions, ScenarioEditor::withActions, pieces),
        new ChunkRemovalPass<>(Scenario::operations, ScenarioEditor::withOperations, pieces));
  }

  /** Returns the scenario under other seeds, some of which need fewer events. */
  private static List<Scenario> underOtherSeeds(Scenario scenario) {
    return LongStream.rangeClosed(1, SEEDS).mapToObj(scenario::withSeed).toList();
  }

  /**
   * Builds the result of shrinking: lists the required steps of the smallest scenario, and adds its
   * {@code found} section.
   *
   * @param searched why the search for smaller scenarios ended; if it hit no limit, the result
   *     instead reports why the search for unnecessary messages ended
   */
  private Minimal minimal(
      ScenarioWithResult failing,
      ScenarioWithResult smallest,
      Minimal.End searched,
      ShrinkCandidateRunner runner) {
    boolean isCoarse = ShrinkRestrictionsPlugin.isCoarse(smallest.scenario(), protocols);
    FailureWithRequiredSteps traced =
        isCoarse
            ? FailureWithRequiredSteps.withoutMessages(smallest, runner)
            : FailureWithRequiredSteps.of(smallest, runner);
    Minimal.End end = searched == Minimal.End.SMALLEST ? runner.end() : searched;
    FailureWithRequiredSteps best = isCoarse ? traced : traced.underBestSeed(runner);
    List<String> witness = new FailureWitnessBuilder(best.sample(), runner).words();
    Found found = new Found(best.sample().violation().check(), version, witness);
    Scenario marked = best.sample().scenario().edited(draft -> draft.found = Optional.of(found));
    ScenarioWithResult finished =
        new ScenarioWithResult(marked, runner.run(marked, Options.DEFAULT));
    return new Minimal(
        Size.of(failing, protocols),
        Size.of(finished, protocols),
        writable(finished),
        finished.result(),
        best.steps(),
        runner.runs(),
        end);
  }

  /**
   * Turns a scenario that is too large for a scenario file into a recording, which may be larger.
   */
  private Scenario writable(ScenarioWithResult sample) {
    return new ScenarioWriter(protocols).fitsInFile(sample.scenario())
        ? sample.scenario()
        : sample.scenario().recording(sample.result(), version);
  }

  /**
   * Builds the result of shrinking for a scenario that still generates its operations, and so has
   * too many steps to list.
   */
  private Minimal withGeneratedLoad(
      ScenarioWithResult failing, ScenarioWithResult smallest, ShrinkCandidateRunner runner) {
    Found found =
        new Found(
            smallest.violation().check(),
            version,
            List.of(FailureWitnessBuilder.last(smallest.violation())));
    Scenario marked = smallest.scenario().edited(draft -> draft.found = Optional.of(found));
    return new Minimal(
        Size.of(failing, protocols),
        Size.of(smallest, protocols),
        writable(new ScenarioWithResult(marked, smallest.result())),
        smallest.result(),
        List.of(),
        runner.runs(),
        runner.end());
  }
}
