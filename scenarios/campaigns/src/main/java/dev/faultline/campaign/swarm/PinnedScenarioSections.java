package dev.faultline.campaign.swarm;

import dev.faultline.campaign.StoredScenarios;
import dev.faultline.campaign.run.SeedRun;
import dev.faultline.check.ConsistencyModel;
import dev.faultline.network.Geography;
import dev.faultline.scenario.AvailableChecks;
import dev.faultline.scenario.Check;
import dev.faultline.scenario.CheckSelection;
import dev.faultline.scenario.Expectation;
import dev.faultline.scenario.Fault;
import dev.faultline.scenario.FuzzSection;
import dev.faultline.scenario.FuzzSection.Kept;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.ScenarioDraft;
import dev.faultline.scenario.SystemSection;
import dev.faultline.simulation.GuaranteedConsistencyModels;
import dev.faultline.simulation.HealingPolicy;
import dev.faultline.values.BuiltInCode;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The sections of a scenario that fuzzing keeps as written: those in {@code fuzz.keep}, and those
 * that they refer to. For example, kept faults, links and operations refer to servers, clients and
 * times.
 *
 * @param generator the generator of the scenario's family, if it has its own
 */
public record PinnedScenarioSections(
    Scenario base, List<Kept> listed, Optional<ScenarioGeneratorPlugin> generator) {
  public PinnedScenarioSections {
    listed = List.copyOf(listed);
  }

  static PinnedScenarioSections of(Scenario base) {
    List<Kept> listed = base.fuzz().map(fuzz -> fuzz.keep()).orElse(List.of());
    return StoredScenarios.hasPrefixToContinue(base)
        ? Continuations.pin(base, listed)
        : new PinnedScenarioSections(base, listed, Optional.empty());
  }

  /** Also keeps the sections that the scenario's family keeps. */
  public static PinnedScenarioSections of(Scenario written, Protocols protocols) {
    Scenario base = StoredScenarios.forOtherSeeds(written.withoutExploreSection());
    Optional<ScenarioGeneratorPlugin> generator = ScenarioGeneratorPlugin.of(base, protocols);
    PinnedScenarioSections own = of(base);
    PinnedScenarioSections stated = new PinnedScenarioSections(own.base, own.listed, generator);
    // The question is then whether these settings give the model, which others would not answer.
    PinnedScenarioSections listed =
        generator.isPresent() || stated.guaranteedModels(protocols).equals(stated.demandedModels())
            ? stated
            : stated.andUnlessVaried(Kept.SYSTEM);
    return generator.map(family -> family.pin(listed)).orElse(listed);
  }

  public PinnedScenarioSections and(Kept section) {
    return new PinnedScenarioSections(
        base, Stream.concat(listed.stream(), Stream.of(section)).toList(), generator);
  }

  boolean hasLearningGenerator() {
    return generator.filter(ScenarioGeneratorPlugin::learns).isPresent();
  }

  /** Returns a copy whose generator also knows this run. */
  PinnedScenarioSections after(SeedRun run, Protocols protocols) {
    return new PinnedScenarioSections(
        base, listed, generator.map(family -> family.after(run, protocols)));
  }

  PinnedScenarioSections withSystem(SystemSection system) {
    return new PinnedScenarioSections(
        base.edited(draft -> draft.system = system), listed, generator);
  }

  /** Also keeps those of these sections for which {@code fuzz} states no values. */
  public PinnedScenarioSections andUnlessVaried(Kept... sections) {
    Stream<Kept> unvaried = Stream.of(sections).filter(section -> !isVaried(section));
    return new PinnedScenarioSections(
        base, Stream.concat(listed.stream(), unvaried).toList(), generator);
  }

  /** Keeps all of a drawn scenario, so that only further faults and the checks are drawn. */
  PinnedScenarioSections allOf(Scenario drawn) {
    return new PinnedScenarioSections(
        drawn.edited(draft -> draft.fuzz = base.fuzz()),
        Stream.of(Kept.values()).filter(kept -> kept != Kept.CHECKS || includes(kept)).toList(),
        generator);
  }

  /**
   * Returns whether each section but the system is valid by construction: it comes from default
   * ranges, and the base passes nothing on that could contradict it. A user's protocol contributes
   * faults, names and operations of its own, which only the loader can validate.
   */
  boolean drawsValidSections(Protocols protocols) {
    return BuiltInCode.includes(protocols.require(base.system().protocol()))
        && generator.isEmpty()
        && listed.stream().allMatch(Kept.SYSTEM::equals)
        && base.fuzz().isEmpty()
        && !base.isStored()
        && base.randomness().isEmpty()
        && base.measure().isEmpty()
        && CheckSelection.withAllListed(base).extensions().values().isEmpty()
        && base.network().geography().equals(Geography.NONE);
  }

  boolean keepsOperationMix() {
    return generator.filter(ScenarioGeneratorPlugin::keepsOperationMix).isPresent();
  }

  /**
   * Returns the base with another seed, and without what holds only for its own run. Generators
   * start from this. Gates are dropped unless the checks are kept, because they are stated for the
   * scenario's own faults and load.
   */
  public Scenario asWritten(long seed, boolean beyondBudget) {
    return CheckSelection.withAllListed(withGates(seed, beyondBudget))
        .edited(draft -> draft.checks = checks());
  }

  /** Like {@link #asWritten}, for a seed that keeps the faults and the load, and so the gates. */
  Scenario withGates(long seed, boolean beyondBudget) {
    return base.edited(draft -> {
      draft.seed = seed;
      draft.recorded = Optional.empty();
      draft.found = Optional.empty();
      draft.fuzz = Optional.empty();
      draft.expect = new Expectation.Pass();
      draft.recovery = beyondBudget ? HealingPolicy.NONE : base.recovery();
      draft.checks = checks(gate -> !beyondBudget && appliesAsWritten(gate, seed));
    });
  }

  /**
   * Under another seed, a recorded fault may hit another role. A scenario that expects one
   * violation does not depend on its other gates.
   */
  private boolean appliesAsWritten(Check gate, long seed) {
    return (seed == base.seed() || !base.isStored())
        && !(base.expect() instanceof Expectation.Broken expected && !expected.covers(gate.name()));
  }

  /** Returns the checks of a drawn seed, which include the gates only if the checks are kept. */
  List<Check> checks() {
    return checks(gate -> false);
  }

  private List<Check> checks(Predicate<Check> isGateJudged) {
    List<Check> checks =
        base.checks().stream()
            .filter(check ->
                includes(Kept.CHECKS)
                    || !(check instanceof Check.Limit)
                    || isGateJudged.test(check))
            .toList();
    return checks.isEmpty() ? List.of(new Check.Rules(base.system().protocol())) : checks;
  }

  /** Returns the checks of a drawn system: its own defaults, and the models that are demanded. */
  public List<Check> checksOf(ScenarioDraft drawn, AvailableChecks available) {
    if (includes(Kept.CHECKS)) {
      return base.checks();
    }
    Stream<Check> demanded =
        demandedModels().stream()
            .filter(available.models()::contains)
            .filter(
                model -> model != ConsistencyModel.EVENTUAL || drawn.recovery != HealingPolicy.NONE)
            .map(Check::of);
    return CheckSelection.withDefaults(demanded.toList(), drawn, available);
  }

  /** Returns the consistency models that every seed checks. */
  private List<ConsistencyModel> demandedModels() {
    List<Check> listed = CheckSelection.hasOwnList(base) ? List.of() : CheckSelection.listed(base);
    return (includes(Kept.CHECKS) ? base.checks() : listed)
        .stream().flatMap(check -> check.consistencyModel().stream()).toList();
  }

  /** Returns those of the models of every seed that the scenario's own system guarantees. */
  List<ConsistencyModel> guaranteedModels(Protocols protocols) {
    return guaranteedBy(base.system(), demandedModels(), protocols);
  }

  /** Returns those of these models that a system guarantees for the scenario's service. */
  List<ConsistencyModel> guaranteedBy(
      SystemSection system, List<ConsistencyModel> models, Protocols protocols) {
    if (models.isEmpty() || base.workload().isEmpty()) {
      return models;
    }
    String service = base.workload().orElseThrow().service();
    return models.stream()
        .filter(GuaranteedConsistencyModels.of(protocols.deploy(system), service)::includes)
        .toList();
  }

  /** Returns the faults of the base that every seed has. */
  public List<Fault> keptFaults() {
    return includes(Kept.FAULTS) ? base.faults() : List.of();
  }

  public boolean keepsGates() {
    return includes(Kept.CHECKS) && !base.thresholds().isEmpty();
  }

  public FuzzSection fuzz() {
    return base.fuzz().orElse(FuzzSection.USUAL);
  }

  public boolean isVaried(Kept section) {
    return !ExplicitFuzzSettings.of(fuzz(), section).names().isEmpty();
  }

  public boolean includes(Kept section) {
    return listed.contains(section);
  }

  public boolean nodes() {
    return includes(Kept.SYSTEM) || includes(Kept.FAULTS) || links();
  }

  public boolean clients() {
    return base.workload().isPresent()
        && (includes(Kept.FAULTS) || links() || base.prefix().isPresent());
  }

  public boolean duration() {
    return includes(Kept.FAULTS) || (includes(Kept.WORKLOAD) && !base.operations().isEmpty());
  }

  private boolean links() {
    return includes(Kept.NETWORK) && !base.network().links().isEmpty();
  }
}
