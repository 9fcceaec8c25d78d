package dev.faultline.campaign.swarm;

import dev.faultline.campaign.StoredScenarios;
import dev.faultline.campaign.run.SeedRun;
import dev.faultline.campaign.run.SeedRunner;
import dev.faultline.campaign.search.GuidedScenarios;
import dev.faultline.check.Invariant;
import dev.faultline.fault.FaultKind;
import dev.faultline.random.SeededRandom;
import dev.faultline.scenario.Check;
import dev.faultline.scenario.Expectation;
import dev.faultline.scenario.FuzzSection;
import dev.faultline.scenario.FuzzSection.Kept;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.SloSectionPruner;
import dev.faultline.scenario.fault.FaultDescriptors;
import dev.faultline.scenario.file.ScenarioValidator;
import dev.faultline.simulation.Deployment;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Swarm testing: draws a different scenario of the same system for each seed, varying its size,
 * settings, network, disks, clocks, workload and fault kinds. The {@code fuzz} section limits what
 * is drawn; the rest comes from default ranges scaled to the protocol. Generated faults stay within
 * what the protocol tolerates, so a violation is a bug unless it needs a stated fault beyond that.
 *
 * <p>Most seeds are {@linkplain TargetedSeeds targeted}, for which it runs the system. It caches
 * what those runs show, and is thread-safe. If such a run does not end, it throws {@link
 * dev.faultline.campaign.HangException}.
 */
public final class Swarm {
  public static final Duration DEFAULT_HANG_TIMEOUT = Duration.ofSeconds(10);

  private static final int SAMPLED_SEEDS = 10;

  private final Protocols protocols;
  private final ScenarioValidator validator;
  private final boolean beyondBudget;
  private final ProbeRunner probes;
  private final boolean simulates;
  private final TargetedSeeds targeted;
  private final ProgressPrecheck precheck;

  public Swarm(Protocols protocols) {
    this(protocols, false, new ProbeRunner(Optional.of(DEFAULT_HANG_TIMEOUT)), true);
  }

  private Swarm(Protocols protocols, boolean beyondBudget, ProbeRunner probes, boolean simulates) {
    this.simulates = simulates;
    this.probes = probes;
    this.precheck = new ProgressPrecheck(protocols, probes);
    this.targeted = new TargetedSeeds(protocols, beyondBudget, probes, this::validDraw);
    this.protocols = protocols;
    this.validator = new ScenarioValidator(protocols);
    this.beyondBudget = beyondBudget;
  }

  /**
   * Returns a scenario generator whose faults permanently stop more servers than the protocol
   * tolerates. Liveness is then not checked, but safety still is.
   */
  public Swarm beyondBudget() {
    return new Swarm(protocols, true, probes, simulates);
  }

  /** Returns a generator whose profiling runs count as hanging after this time. */
  public Swarm withHangTimeout(Duration timeout) {
    return new Swarm(protocols, beyondBudget, new ProbeRunner(Optional.of(timeout)), simulates);
  }

  /** Returns a generator that simulates on the calling thread, whose CPU time then includes it. */
  public Swarm withoutWatchdog() {
    return new Swarm(protocols, beyondBudget, new ProbeRunner(Optional.empty()), simulates);
  }

  /** Returns a generator that simulates nothing, so that no seed is targeted or drawn again. */
  public Swarm untargeted() {
    return new Swarm(protocols, beyondBudget, probes, false);
  }

  /** Explains each fault kind or value that {@code fuzz} lists but no seed gets, in a sentence. */
  public List<String> neverDrawn(Scenario base) {
    Stream<String> faults =
        impossibleFaults(base).stream()
            .map(kind ->
                "no "
                    + kind.word()
                    + " is drawn: "
                    + FaultDescriptors.of(kind).whyNever(base.system().protocol()));
    PinnedScenarioSections pinned = PinnedScenarioSections.of(base, protocols);
    ReschedulableFaults stated = ReschedulableFaults.of(pinned, protocols);
    Optional<String> unused =
        stated.describeUnused(
            seed -> withStatedFaults(stated, pinned, seed, kept -> generate(kept, seed)));
    UnusableFuzzValueFinder settings =
        new UnusableFuzzValueFinder(base, protocols, seed -> drawOrKeep(pinned, seed));
    return Stream.of(faults, settings.find(), invalidDraws(pinned).stream(), unused.stream())
        .flatMap(each -> each)
        .toList();
  }

  /** Returns whether {@code fuzz} lists kinds of fault, and the system can have none of them. */
  public boolean drawsNoListedFault(Scenario base) {
    return !listedFaults(base).isEmpty()
        && impossibleFaults(base).stream()
            .map(FaultKind::word)
            .toList()
            .containsAll(listedFaults(base));
  }

  private List<FaultKind> impossibleFaults(Scenario base) {
    Deployment<?> system = protocols.deploy(base.system());
    boolean upgradable = base.system().upgrade().isPresent();
    return FaultKind.ofEffects().stream()
        .filter(kind -> listedFaults(base).contains(kind.word()))
        .filter(kind -> !FaultDescriptors.of(kind).isPossible(system, upgradable))
        .toList();
  }

  private static List<String> listedFaults(Scenario base) {
    return base.fuzz().flatMap(FuzzSection::faults).orElse(List.of());
  }

  /**
   * Returns the scenario of a seed: {@linkplain BaseScenarioSeedSelector as written}, with some of
   * the stated faults, or drawn.
   */
  public Scenario scenario(Scenario base, long seed) {
    return scenarios(base).apply(seed);
  }

  /** Returns the {@link #scenario} of each seed, and analyzes the base only once. */
  public LongFunction<Scenario> scenarios(Scenario base) {
    PinnedScenarioSections pinned = PinnedScenarioSections.of(base, protocols);
    if (simulates && StoredScenarios.hasPrefixToContinue(base)) {
      return new Continuations(base, scenarios(pinned, this::draw), protocols, probes);
    }
    if (!simulates || !pinned.hasLearningGenerator()) {
      return scenarios(pinned, this::draw);
    }
    return new GuidedScenarios(
        new LearningGenerator(pinned),
        seed -> BaseScenarioSeedSelector.includes(base, seed),
        scenario ->
            probes.run(listener -> new SeedRunner(protocols).withListener(listener).run(scenario)));
  }

  private final class LearningGenerator implements GuidedScenarios.Generator {
    private final PinnedScenarioSections pinned;

    LearningGenerator(PinnedScenarioSections pinned) {
      this.pinned = pinned;
    }

    @Override
    public Scenario scenario(long seed) {
      return scenarios(pinned, Swarm.this::draw).apply(seed);
    }

    @Override
    public LearningGenerator after(SeedRun run) {
      return new LearningGenerator(pinned.after(run, protocols));
    }
  }

  /** Returns the scenario of each seed unless it is drawn again, without simulating its start. */
  public LongFunction<Scenario> firstDraws(Scenario base) {
    return StoredScenarios.hasPrefixToContinue(base)
        ? scenarios(base)
        : scenarios(PinnedScenarioSections.of(base, protocols), this::firstDraw);
  }

  private LongFunction<Scenario> scenarios(
      PinnedScenarioSections pinned, BiFunction<PinnedScenarioSections, Long, Scenario> draw) {
    Scenario base = pinned.base();
    ReschedulableFaults stated = ReschedulableFaults.of(pinned, protocols);
    return seed -> {
      Scenario scenario =
          BaseScenarioSeedSelector.includes(base, seed)
              ? pinned.withGates(seed, beyondBudget)
              : withStatedFaults(stated, pinned, seed, generator(stated, pinned, seed))
                  .map(drawn -> simulates ? targeted.withoutAbsentLeader(drawn, pinned) : drawn)
                  .orElseGet(() -> draw.apply(pinned, seed));
      return finish(scenario, base);
    };
  }

  /** Returns the scenario of a seed that keeps the faults, the load and the gates of the base. */
  public Scenario withGates(Scenario base, long seed) {
    return finish(PinnedScenarioSections.of(base, protocols).withGates(seed, beyondBudget), base);
  }

  /** Must come last, because several generators may replace the workload and so its timeout. */
  private Scenario finish(Scenario scenario, Scenario base) {
    return SloSectionPruner.prune(
        base.expect() instanceof Expectation.Broken expected && expected.check().isPresent()
            ? withoutCauses(scenario, expected)
            : scenario);
  }

  /** Returns the scenario of a seed that gets stated faults; empty for other seeds. */
  private Optional<Scenario> withStatedFaults(
      ReschedulableFaults stated,
      PinnedScenarioSections pinned,
      long seed,
      Function<PinnedScenarioSections, Scenario> generator) {
    return new ExplicitFaultScenarioGenerator(stated, pinned, protocols, seed, generator)
        .scenario();
  }

  /** Returns what generates the rest of a seed with stated faults; within the budget, targeted. */
  private Function<PinnedScenarioSections, Scenario> generator(
      ReschedulableFaults stated, PinnedScenarioSections pinned, long seed) {
    return kept ->
        Optional.of(pinned)
            .filter(all -> simulates && !stated.isBeyondBudget())
            .flatMap(all -> targeted.ofWrittenSystem(all, seed))
            .map(profile -> targeted.generate(kept, Targeting.inEpisodes(profile), seed))
            .orElseGet(() -> generate(kept, seed));
  }

  /**
   * Removes the invariants that would detect the expected bug earlier, at its cause. They would end
   * the run before the check that the scenario expects to fail is violated.
   */
  private Scenario withoutCauses(Scenario scenario, Expectation.Broken expected) {
    List<Invariant> active = scenario.prepare(protocols).invariants();
    if (active.stream().noneMatch(expected::isForestalledBy)) {
      return scenario;
    }
    // An explicitly named invariant must evaluate something, so possibly idle ones are dropped.
    List<Check> others =
        active.stream()
            .filter(rule -> !expected.isForestalledBy(rule))
            .filter(rule -> !rule.mayBeIdle() || expected.covers(rule.name()))
            .<Check>map(rule -> new Check.Rule(rule.name()))
            .toList();
    List<Check> checks =
        scenario.checks().stream()
            .flatMap(check -> check instanceof Check.Rules ? others.stream() : Stream.of(check))
            .distinct()
            .toList();
    return scenario.edited(draft -> draft.checks = checks);
  }

  /**
   * Generates the random scenario of a seed. The result has fixed values and no {@code fuzz}
   * section, and is the same for the same arguments. If the loader would reject it, as when {@code
   * fuzz} contradicts a kept section, the seed runs the scenario as written.
   *
   * @param base says what may be drawn, and what stays as it is
   */
  public Scenario draw(Scenario base, long seed) {
    return SloSectionPruner.prune(draw(PinnedScenarioSections.of(base, protocols), seed));
  }

  /** Redraws all but the system if nothing can succeed; a system that never works is a finding. */
  private Scenario draw(PinnedScenarioSections pinned, long seed) {
    Scenario first = firstDraw(pinned, seed);
    return simulates && pinned.generator().isEmpty()
        ? precheck.select(first, attempt -> redraw(pinned, first, attempt))
        : first;
  }

  private Optional<Scenario> redraw(PinnedScenarioSections pinned, Scenario first, int attempt) {
    long seed = first.seed();
    Scenario drawn =
        new ScenarioGenerator(
                protocols,
                beyondBudget,
                pinned.withSystem(first.system()).and(Kept.SYSTEM),
                SeededRandom.of("redrawn", seed).at("attempt", attempt),
                targeted.profile(pinned, seed).map(Targeting::inEpisodes))
            .scenario(seed);
    return Optional.of(targeted.withoutAbsentLeader(drawn, pinned)).filter(validator::accepts);
  }

  private Scenario firstDraw(PinnedScenarioSections pinned, long seed) {
    if (!simulates) {
      return drawOrKeep(pinned, seed);
    }
    Scenario drawn = targeted.validScenario(pinned, seed).orElseGet(() -> drawOrKeep(pinned, seed));
    return targeted.withoutAbsentLeader(drawn, pinned);
  }

  private Scenario drawOrKeep(PinnedScenarioSections pinned, long seed) {
    return validDraw(pinned, seed)
        .or(() -> Optional.of(pinned.asWritten(seed, beyondBudget)).filter(validator::accepts))
        // A scenario that is built in code may be invalid on purpose.
        .orElseGet(() -> generate(pinned, seed));
  }

  /**
   * Draws a scenario that the loader accepts. If need be it keeps the base's system and network,
   * unless {@code fuzz} states values for them.
   */
  private Optional<Scenario> validDraw(PinnedScenarioSections pinned, long seed) {
    return Optional.of(generate(pinned, seed))
        .filter(
            pinned.drawsValidSections(protocols)
                ? validator::acceptsSystemAndCombination
                : validator::accepts)
        .or(() ->
            Optional.of(generate(pinned.andUnlessVaried(Kept.SYSTEM, Kept.NETWORK), seed))
                .filter(validator::accepts));
  }

  /** Says why seeds run the scenario as written although they should be drawn, if any do. */
  private Optional<String> invalidDraws(PinnedScenarioSections pinned) {
    return LongStream.rangeClosed(1, SAMPLED_SEEDS)
        .filter(seed -> validDraw(pinned, seed).isEmpty())
        .boxed()
        .findFirst()
        .filter(seed -> validator.accepts(pinned.base()))
        .flatMap(seed -> validator.problem(generate(pinned, seed)))
        .map(problem ->
            "seeds whose generated scenario is invalid run the scenario as written: " + problem);
  }

  private Scenario generate(PinnedScenarioSections pinned, long seed) {
    SeededRandom random = SeededRandom.of("swarm", seed);
    return pinned
        .generator()
        .map(family -> family.generate(protocols, beyondBudget, pinned, random, seed))
        .orElseGet(() ->
            new ScenarioGenerator(protocols, beyondBudget, pinned, random, Optional.empty())
                .scenario(seed));
  }
}
