package dev.faultline.campaign.shrink;

import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.file.ScenarioWriter;
import dev.faultline.values.Hash;
import java.util.List;
import java.util.function.Function;
import java.util.function.ToLongFunction;

/**
 * The order of the passes for a scenario with explicit faults and operations. Those that gain most
 * from each run come first, so that the expensive ones work on short runs.
 */
final class ShrinkPipeline {
  /**
   * The approximate maximum number of chunks into which the lists of faults and operations are
   * split in early shrinking. Runs are still long then, so single items are removed only after
   * other passes have shortened the run.
   */
  private static final int COARSE_CHUNKS = 32;

  private static final int FEW_CHUNKS = 4;

  /** The cost above which a result counts as a poor local minimum. */
  private static final long RESTART_COST = 700;

  /** The work that a restart may take for each point of the cost that it has to beat. */
  private static final long RESTART_WORK_PER_POINT = 1_000;

  private static final long MAX_RESTART_WORK = 3_000_000;

  /** In a run with more events, noise is made explicit before single entries are simplified. */
  private static final long NOISY_RUN_EVENTS = 1_000;

  /** Removing entries from a run with more events takes longer than a search from scratch. */
  private static final long LONG_RUN_EVENTS = 5_000;

  /** Few runs that a campaign generates have more events. */
  private static final long VERY_LONG_RUN_EVENTS = 15_000;

  /** The search among those may take as long as this many runs of the scenario. */
  private static final long SWARM_SEARCH_RUNS = 15;

  private static final long MAX_SWARM_WORK = 500_000;

  /** A search from scratch may take as long as this many runs of the scenario. */
  private static final long SCRATCH_SEARCH_RUNS = 40;

  /** The runs of the brief random search for each fault and operation. */
  private static final long BRIEF_SEARCH_RUNS = 15;

  /**
   * The work of the last random search for each point of cost: a large scenario has more to gain.
   */
  private static final long SEARCH_WORK_PER_POINT = 100;

  /** The cost of a short run with one or two entries. */
  private static final long SMALL_COST = 500;

  /** Adds about 400 short runs to that search for a scenario that costs more. */
  private static final long EXTRA_SEARCH_WORK = 150_000;

  /** The most work of a search without a significant gain. */
  private static final long MAX_SEARCH_WORK = 1_500_000;

  private final Protocols protocols;
  private final Scenario defaults;
  private final ScenarioCostFunction cost;
  private final SettingsShrinker settings;
  private final long seed;

  private ShrinkPipeline(Scenario failing, Protocols protocols, long seed) {
    this.protocols = protocols;
    this.defaults = new ScenarioWriter(protocols).defaults(failing);
    this.cost = new ScenarioCostFunction(defaults);
    this.settings = new SettingsShrinker(defaults);
    this.seed = seed;
  }

  /** Returns the passes for a failing scenario; {@code seed} determines their random draws. */
  static ShrinkPass of(Scenario failing, Protocols protocols, long seed) {
    ShrinkPipeline pipeline = new ShrinkPipeline(failing, protocols, seed);
    return ShrinkRestrictionsPlugin.of(failing, protocols)
        .filter(ShrinkRestrictionsPlugin::isCoarse)
        .map(pipeline::coarse)
        .orElseGet(pipeline::thorough);
  }

  private ShrinkPass coarse(ShrinkRestrictionsPlugin family) {
    ShrinkPass settings = greedy(family::simplerSettings);
    if (!family.shrinksTimes()) {
      return inOrder(settings, removals());
    }

    // Once latency is constant, removing an operation changes the rest of the run less.
    return inOrder(
        new FirstFailingCandidatePass(RunCropper::withoutEnd),
        settings,
        new FirstFailingCandidatePass(RunCropper::withoutBeginning),
        removals(),
        new FirstFailingCandidatePass(RunCropper::withoutGap),
        settings,
        ChunkRemovalPass.ofFaultsAndOperations(Integer.MAX_VALUE),
        FixedPointPass.of(
            greedy(scenario -> OperationSimplifier.withSimplerOperation(scenario, protocols)),
            ChunkRemovalPass.ofFaultsAndOperations(Integer.MAX_VALUE)),
        greedy(ShrinkPipeline::withFewerDigits));
  }

  /** Leaves out the candidates that could gain only by the events of their run. */
  private static List<Scenario> withFewerDigits(Scenario scenario) {
    long points = ScenarioCostFunction.ofEntries(scenario);
    return TimestampRoundingPass.rounder(scenario).stream()
        .filter(candidate -> ScenarioCostFunction.ofEntries(candidate) < points)
        .toList();
  }

  /** Returns only the passes that gain most from each run. */
  private ShrinkPass removals() {
    return FixedPointPass.of(
        new ChunkRemovalPass<>(ScenarioEditor::actions, ScenarioEditor::withActions, COARSE_CHUNKS),
        greedy(FaultWeakener::atFirstCall),
        ChunkRemovalPass.ofFaultsAndOperations(FEW_CHUNKS),
        ChunkRemovalPass.ofFaultsAndOperations(Integer.MAX_VALUE),
        greedy(FaultWeakener::neighbours));
  }

  private ShrinkPass thorough() {
    ShrinkPass searching =
        FixedPointPass.of(structure(quick("last")), search("long", mixed(), this::longWork));
    return inOrder(
        narrower(),
        this::bestOfAttempts,
        searching,
        explicitMessageFaults(),
        searching,
        greedy(TimestampRoundingPass::rounder));
  }

  /**
   * Reduces the scenario, and starts over with another first pass while the result is large. The
   * first reductions decide which local minimum is reached, and a new attempt leaves a poor one
   * more often than a longer search does.
   */
  private ScenarioWithResult bestOfAttempts(
      ScenarioWithResult start, ShrinkCandidateRunner runner) {
    ShrinkPass simplerSystem = new SimplerSystemPass(settings);
    ShrinkPass fromScratch =
        search(
            "from scratch",
            List.of(new SmallScenarioGenerator(settings)),
            ShrinkPipeline::scratchWork);
    ShrinkPass none = inOrder();
    ScenarioWithResult shorter = shorterStart(start, runner);
    List<ShrinkPass> firstPasses =
        shorter.result().events() < LONG_RUN_EVENTS
            ? List.of(simplerSystem, none, fromScratch)
            : List.of(inOrder(fromScratch, simplerSystem), none);
    ScenarioWithResult best = attempt(firstPasses.getFirst(), 0).shrink(shorter, runner);
    for (int i = 1; i < firstPasses.size() && cost.of(best) > RESTART_COST; i++) {
      long work = Math.min(MAX_RESTART_WORK, RESTART_WORK_PER_POINT * cost.of(best));
      ScenarioWithResult other = runner.applyWithin(work, attempt(firstPasses.get(i), i), shorter);
      best = cost.of(other) < cost.of(best) ? other : best;
    }
    return best;
  }

  /** Looks for the failure in the runs of a campaign, if they are much shorter than this one. */
  private ScenarioWithResult shorterStart(ScenarioWithResult start, ShrinkCandidateRunner runner) {
    if (start.result().events() < VERY_LONG_RUN_EVENTS
        || ShrinkRestrictionsPlugin.of(start.scenario(), protocols).isPresent()) {
      return start;
    }
    long work = Math.min(MAX_SWARM_WORK, SWARM_SEARCH_RUNS * ShrinkCandidateRunner.workOf(start));
    return runner.apply(
        search("swarm", List.of(new SwarmCandidateGenerator(protocols)), any -> work), start);
  }

  private ShrinkPass attempt(ShrinkPass first, int number) {
    ShrinkPass quick = quick("attempt " + number);
    return inOrder(
        first,
        quick,
        (sample, runner) ->
            sample.result().events() > NOISY_RUN_EVENTS
                ? explicitMessageFaults().shrink(sample, runner)
                : sample,
        structure(quick),
        explicitMessageFaults(),
        greedy(TimestampRoundingPass::rounder),
        rough());
  }

  /** Removes what it can, and then simplifies and moves the rest. */
  private ShrinkPass structure(ShrinkPass quick) {
    return FixedPointPass.of(
        quick,
        ChunkRemovalPass.ofFaultsAndOperations(Integer.MAX_VALUE),
        greedy(FaultWeakener::withMergedDrops),
        greedy(FaultWeakener::neighbours),
        greedy(ServerCountShrinker::withoutIdle),
        narrower(),
        greedy(scenario -> OperationSimplifier.simpler(scenario, protocols)),
        greedy(TimestampRoundingPass::shorterFaults),
        greedy(TimestampRoundingPass::sooner),
        greedy(TimestampRoundingPass::later));
  }

  private ShrinkPass quick(String name) {
    return FixedPointPass.of(rough(), search(name, mixed(), this::briefWork));
  }

  private ShrinkPass rough() {
    return FixedPointPass.of(
        ChunkRemovalPass.ofFaultsAndOperations(COARSE_CHUNKS),
        greedy(TimestampRoundingPass::shorter),
        greedy(ServerCountShrinker::withFirstServers),
        greedy(settings::simpler),
        new GreedyShrinkPass(IdleTimeRemover::neighbours, cost));
  }

  private ShrinkPass narrower() {
    return new FirstFailingCandidatePass(
        scenario -> ServerCountShrinker.fewerInOtherTiers(scenario, protocols));
  }

  private ShrinkPass explicitMessageFaults() {
    return new ExplicitMessageFaultsPass(
        defaults,
        FixedPointPass.of(rough(), ChunkRemovalPass.ofFaultsAndOperations(Integer.MAX_VALUE)),
        cost);
  }

  private List<RandomCandidateGenerator> mixed() {
    return List.of(
        new ReseededCandidateGenerator(settings),
        new ShorterRunGenerator(),
        new VariationGenerator(settings),
        new SmallScenarioGenerator(settings));
  }

  private static ShrinkPass inOrder(ShrinkPass... passes) {
    return (sample, runner) -> {
      ScenarioWithResult smallest = sample;
      for (int i = 0; i < passes.length && !runner.isExhausted(); i++) {
        smallest = runner.apply(passes[i], smallest);
      }
      return smallest;
    };
  }

  private ShrinkPass greedy(Function<Scenario, List<Scenario>> neighbours) {
    return new GreedyShrinkPass(neighbours, cost);
  }

  /** Creates a random search, whose draws differ from those of a search with another name. */
  private ShrinkPass search(
      String name,
      List<RandomCandidateGenerator> generators,
      ToLongFunction<ScenarioWithResult> budget) {
    return new RandomSearchPass(generators, cost, budget, Hash.combine(Hash.of(name), seed));
  }

  private static long scratchWork(ScenarioWithResult sample) {
    return Math.min(MAX_SEARCH_WORK, SCRATCH_SEARCH_RUNS * ShrinkCandidateRunner.workOf(sample));
  }

  /** Grows with the faults and operations, as does the work of the passes that it can save. */
  private long briefWork(ScenarioWithResult sample) {
    long runs = BRIEF_SEARCH_RUNS * (2 + ScenarioEditor.entries(sample.scenario()));
    return Math.min(longWork(sample) / 2, runs * ShrinkCandidateRunner.workOf(sample));
  }

  private long longWork(ScenarioWithResult sample) {
    long points = cost.of(sample);
    long extra = points > SMALL_COST ? EXTRA_SEARCH_WORK : 0;
    return Math.min(MAX_SEARCH_WORK, extra + SEARCH_WORK_PER_POINT * points);
  }
}
