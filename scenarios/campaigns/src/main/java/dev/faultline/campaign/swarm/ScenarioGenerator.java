package dev.faultline.campaign.swarm;

import dev.faultline.check.ConsistencyModel;
import dev.faultline.clock.ClockSettings;
import dev.faultline.fault.AdminRequest;
import dev.faultline.fault.Effect;
import dev.faultline.fault.FaultKind;
import dev.faultline.network.Placement;
import dev.faultline.random.SeededRandom;
import dev.faultline.scenario.AvailableChecks;
import dev.faultline.scenario.Fault;
import dev.faultline.scenario.FuzzSection;
import dev.faultline.scenario.FuzzSection.Kept;
import dev.faultline.scenario.GuardedRandomizableConfig;
import dev.faultline.scenario.NetworkSection;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.QuorumOnlyRecoveryValidator;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.ScenarioDraft;
import dev.faultline.scenario.SystemSection;
import dev.faultline.scenario.Vocabulary;
import dev.faultline.scenario.budget.Budgets;
import dev.faultline.scenario.fault.FaultDescriptors;
import dev.faultline.scenario.fault.FaultGenerationContext;
import dev.faultline.scenario.file.LastVoterRemovalPrecheck;
import dev.faultline.scenario.form.ScenarioNodes;
import dev.faultline.service.DefaultTimeout;
import dev.faultline.service.Service;
import dev.faultline.simulation.ByzantineFaultSupport;
import dev.faultline.simulation.ClockAssumption;
import dev.faultline.simulation.Deployment;
import dev.faultline.simulation.HealingPolicy;
import dev.faultline.simulation.RandomizableConfig;
import dev.faultline.simulation.RequiredSimulatorFeatures;
import dev.faultline.values.Drift;
import dev.faultline.values.NodeId;
import dev.faultline.values.Rate;
import dev.faultline.workload.Pacing;
import dev.faultline.workload.WorkloadSettings;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Generates the random scenario for one seed, section by section. */
public final class ScenarioGenerator {
  /** The probability that clients of a lock-like service work for about as long as a lease. */
  private static final double LONG_WORK_PROBABILITY = 0.25;

  /** The probability of high contention, for a service that has isolation levels to check. */
  private static final double HIGH_CONTENTION_PROBABILITY = 0.5;

  /** The probability that a targeted seed also has the faults of an untargeted one. */
  private static final double UNTARGETED_FAULTS_PROBABILITY = 0.15;

  /** The probability that a targeted seed adds and removes a spare throughout, if it can. */
  private static final double MEMBERSHIP_CHURN_PROBABILITY = 0.5;

  private final Protocols protocols;
  private final boolean beyondBudget;
  private final Scenario base;
  private final PinnedScenarioSections pinned;
  private final FuzzSection fuzz;
  private final SeededRandom random;
  private final Optional<Targeting> targeting;

  /**
   * Creates the generator of one seed.
   *
   * @param beyondBudget whether more servers may stop permanently than the protocol tolerates
   * @param targeting empty unless the seed is targeted
   */
  ScenarioGenerator(
      Protocols protocols,
      boolean beyondBudget,
      PinnedScenarioSections pinned,
      SeededRandom random,
      Optional<Targeting> targeting) {
    this.targeting = targeting;
    this.protocols = protocols;
    this.beyondBudget = beyondBudget;
    this.base = pinned.base();
    this.pinned = pinned;
    this.fuzz = pinned.fuzz();
    this.random = random;
  }

  Scenario scenario(long seed) {
    return pinned.asWritten(seed, beyondBudget).edited(this::fill);
  }

  private void fill(ScenarioDraft draft) {
    Optional<Service> service = service();
    draft.system = system();
    new UnpinnedSectionGenerator(pinned, random, draft)
        .duration(() ->
            ValueRangeSampler.draw(
                fuzz.duration().orElseGet(loadRanges(draft)::duration), random.at("duration")));
    // The environment is scaled to the timeouts of the drawn configuration.
    DefaultFuzzRanges pace = ranges(draft.system.config());
    SimulatedEnvironmentGenerator world = new SimulatedEnvironmentGenerator(fuzz, pace);
    if (!pinned.includes(Kept.WORKLOAD)) {
      draft.workload = service.map(each -> workload(each, draft));
      // Kept gates may need windows of some length, and weigh the start more in a short run.
      if (!pinned.duration() && !pinned.includes(Kept.CHECKS) && fuzz.duration().isEmpty()) {
        draft.duration =
            targeting
                .map(known -> RunLengthLimiter.limit(draft, fuzz, known))
                .orElseGet(() -> RunLengthLimiter.limit(draft, fuzz, random.at("length")));
        // The number of keys can depend on the duration.
        draft.workload = service.map(each -> workload(each, draft));
      }
      draft.operations = List.of();
      if (draft.workload.filter(WorkloadSettings::isClosedLoop).isEmpty()) {
        draft.extensions = draft.extensions.without(Pacing.class);
      }
    }
    Deployment<?> deployment = protocols.deploy(draft.system);
    TimingAssumptionLimiter limiter = new TimingAssumptionLimiter(Budgets.of(deployment));
    if (!pinned.includes(Kept.SYSTEM)) {
      draft.system = limiter.system(draft.system);
    }
    fillEnvironment(draft, world, deployment, limiter);
    draft.recovery = recovery(draft);
    Optional<Service> used = draft.workload.flatMap(clients -> service);
    draft.checks =
        pinned.checksOf(draft, AvailableChecks.of(draft.system.protocol(), deployment, used));
    draft.faults = new ArrayList<>(pinned.keptFaults());
    draft.faults.addAll(limiter.faults(faults(draft, world, deployment)));
  }

  /**
   * Chooses what is healed in the recovery phase: nothing, everything, or only a core of the
   * servers. Where a core is enough for progress, half of the seeds heal only that.
   */
  private HealingPolicy recovery(ScenarioDraft draft) {
    if (draft.recovery == HealingPolicy.NONE) {
      return HealingPolicy.NONE;
    }
    boolean alone = base.recovery() == HealingPolicy.CORE || random.at("core").chance(0.5);
    boolean uncertain =
        pinned.includes(Kept.FAULTS) && QuorumOnlyRecoveryValidator.isUncertain(base.faults());
    return alone && !uncertain && QuorumOnlyRecoveryValidator.suffices(draft.system, protocols)
        ? HealingPolicy.CORE
        : HealingPolicy.ALL;
  }

  /**
   * Returns the ranges of load and duration. A configuration that is drawn whole can have a time
   * scale far from that of the scenario's own.
   */
  private DefaultFuzzRanges loadRanges(ScenarioDraft draft) {
    Record drawn = draft.system.config();
    return ranges(drawn instanceof RandomizableConfig ? drawn : base.system().config());
  }

  private DefaultFuzzRanges pace(Record config) {
    return targeting.map(DefaultFuzzRanges::of).orElseGet(() -> DefaultFuzzRanges.of(config));
  }

  private DefaultFuzzRanges ranges(Record config) {
    return pace(config)
        .withHighContention(hasHighContention())
        .withLongOperations(
            service().filter(each -> DefaultTimeout.isLongRunning(each)).isPresent()
                || (config instanceof RandomizableConfig generated
                    && generated.hasLongOperations()));
  }

  /** Such a seed has no service time, with which its many clients would overload the servers. */
  private boolean hasHighContention() {
    boolean statesServiceTime =
        fuzz.serviceTime().isPresent()
            || (pinned.includes(Kept.SYSTEM) && base.system().serviceTime().isPresent());
    boolean isTransactional =
        service().stream()
            .flatMap(service -> service.checkers().stream())
            .anyMatch(checker -> checker.models().contains(ConsistencyModel.SERIALIZABLE));
    return isTransactional
        && !statesServiceTime
        && random.at("contention").chance(HIGH_CONTENTION_PROBABILITY);
  }

  private Optional<Service> service() {
    List<String> offered = protocols.guarded(base.system().protocol()).services();
    return protocols.service(base).or(() -> offered.stream().findFirst().map(protocols::service));
  }

  private SystemSection system() {
    if (pinned.includes(Kept.SYSTEM)) {
      return base.system();
    }
    SystemSection drawn =
        new SystemConfigGenerator(
                protocols,
                fuzz,
                system ->
                    fitsNetwork(system)
                        && guaranteesStatedModels(system)
                        && toleratesKeptTraitors(system))
            .draw(base.system(), pinned.nodes(), random.at("system"));
    return hasHighContention() ? drawn.withServiceTime(Optional.empty()) : drawn;
  }

  private boolean keepsTraitors() {
    return pinned.keptFaults().stream().anyMatch(fault -> fault.effect() instanceof Effect.Traitor);
  }

  /** Kept traitors would raise false alarms in a drawn system that tolerates fewer. */
  private boolean toleratesKeptTraitors(SystemSection system) {
    return !keepsTraitors()
        || ByzantineFaultSupport.toleratedBy(protocols.deploy(system))
            >= ByzantineFaultSupport.toleratedBy(protocols.deploy(base.system()));
  }

  private boolean fitsNetwork(SystemSection system) {
    return mayDrawRegions() || regions(base.system()).containsAll(regions(system));
  }

  private boolean mayDrawRegions() {
    return !pinned.includes(Kept.NETWORK)
        && fuzz.latency().isEmpty()
        && base.network().geography().domains().isEmpty();
  }

  private static List<String> regions(SystemSection system) {
    return GuardedRandomizableConfig.of(system.config())
        .map(RandomizableConfig::regions)
        .orElse(List.of());
  }

  /** A stated model would raise false alarms in a drawn mode that promises less. */
  private boolean guaranteesStatedModels(SystemSection system) {
    List<ConsistencyModel> models = pinned.guaranteedModels(protocols);
    return pinned.guaranteedBy(system, models, protocols).equals(models);
  }

  private WorkloadSettings workload(Service service, ScenarioDraft draft) {
    SeededRandom own = random.at("workload");
    WorkloadGenerator draw = new WorkloadGenerator(fuzz, loadRanges(draft));
    WorkloadSettings drawn = draw.draw(service, base, draft.duration, own);
    boolean multiplexes = protocols.guarded(draft.system.protocol()).multiplexes();
    if (multiplexes) {
      drawn = draw.multiplexed(drawn, own);
    }
    if (service.usualWork().isPresent()) {
      boolean spreads = protocols.deploy(draft.system).spreadsWork();
      boolean evenly = spreads && !OptionalSettingGenerator.hasWeights(draft.system.config());
      boolean takesTurns = !spreads && !multiplexes && fuzz.rate().isEmpty();
      drawn =
          takesTurns
                  && own.at("longWork").chance(targeting.isPresent() ? 0.5 : LONG_WORK_PROBABILITY)
              ? draw.withLongWork(
                  draw.withTimedKinds(drawn, service, base, own.at("timed")),
                  DefaultFuzzRanges.of(draft.system.config()),
                  own.at("work"))
              : WorkloadGenerator.withWork(
                  drawn, evenly ? draft.system.firstTier().size() : 1, own.at("work"));
    }
    return pinned.clients() ? drawn.withClients(base.workload().orElseThrow().clients()) : drawn;
  }

  private void fillEnvironment(
      ScenarioDraft draft,
      SimulatedEnvironmentGenerator world,
      Deployment<?> deployment,
      TimingAssumptionLimiter limiter) {
    if (!pinned.includes(Kept.NETWORK)) {
      SeededRandom own = random.at("network");
      boolean slowest = fuzz.latency().isEmpty() && own.at("slowest").chance(0.5);
      NetworkSection drawn =
          world
              .network(draft.system.servers(), RequiredSimulatorFeatures.of(deployment).tcp(), own)
              .withTopologyOf(base.network());
      if (mayDrawRegions() && !regions(draft.system).isEmpty()) {
        drawn =
            drawn.with(
                world.geography(regions(draft.system), own.at("regions")), drawn.bandwidth());
      }
      draft.network = limiter.network(drawn, slowest);
    }
    if (!pinned.includes(Kept.DISK)) {
      draft.disk = limiter.disk(world.disk(random.at("disk")));
    }
    if (!pinned.includes(Kept.CLOCKS)) {
      ClockSettings drawn = world.clocks(random.at("clocks"));
      draft.clocks =
          new ClockSettings(deployment.budget().clocks().nearest(drawn.drift()), drawn.offset());
    }
  }

  public static FaultGenerationContext scene(ScenarioDraft draft, Deployment<?> deployment) {
    Vocabulary vocabulary = Vocabulary.of(deployment);
    List<NodeId> clients =
        ScenarioNodes.numbered("c", draft.workload.map(WorkloadSettings::clients).orElse(0));
    Placement placement =
        new Placement(draft.network.geography().domains(), draft.system.servers(), clients);
    return new FaultGenerationContext(
        draft.system.nodes(),
        draft.system.servers(),
        clients,
        List.copyOf(deployment.groups().keySet()),
        losable(draft.system.servers(), deployment),
        vocabulary.facts(),
        vocabulary.messages(),
        draft.duration,
        deployment.budget(),
        placement.sites().stream().filter(site -> !site.servers().isEmpty()).toList());
  }

  /** Returns the servers whose group's fault budget allows a lost disk. */
  private static List<NodeId> losable(List<NodeId> servers, Deployment<?> deployment) {
    List<NodeId> losable = new ArrayList<>(servers);
    deployment
        .groups()
        .forEach((name, group) -> {
          if (deployment.budget(name).wiped() == 0) {
            losable.removeAll(group);
          }
        });
    return losable;
  }

  private List<Fault> faults(
      ScenarioDraft draft, SimulatedEnvironmentGenerator world, Deployment<?> deployment) {
    FaultGenerationContext scene = scene(draft, deployment);
    boolean upgradable = draft.system.upgrade().isPresent();
    Optional<Rate> load = draft.workload.flatMap(WorkloadSettings::rate);
    FaultGenerator draw = new FaultGenerator(scene, load, world, pace(draft.system.config()));
    List<Fault> faults = new ArrayList<>();
    List<FaultKind> kinds = kinds(deployment, upgradable);
    if (draft.recovery == HealingPolicy.CORE) {
      kinds = kinds.stream().filter(kind -> !FaultDescriptors.of(kind).changesMembers()).toList();
      faults.addAll(draw.lastingPartition(kinds, random.at("remains")));
    }
    if (scene.losable().isEmpty()) {
      kinds = kinds.stream().filter(kind -> kind != FaultKind.WIPE).toList();
    }
    if (kinds.contains(FaultKind.CLOCK)) {
      faults.addAll(worstCaseDrift(draw, deployment.budget().clocks()));
    }
    if (kinds.contains(FaultKind.TRAITOR) && !keepsTraitors()) {
      ByzantineFaultSupport support = ByzantineFaultSupport.of(deployment).orElseThrow();
      faults.addAll(
          new ByzantineFaultGenerator(scene, support, DefaultFuzzRanges.of(draft.system.config()))
              .draw(random.at("traitors")));
    }
    kinds = kinds.stream().filter(kind -> kind != FaultKind.TRAITOR).toList();
    faults.addAll(
        targeting.isPresent()
            ? targeted(draw, kinds, draft, Budgets.of(deployment))
            : drawn(draw, kinds, scene));
    Optional<RandomizableConfig> config = GuardedRandomizableConfig.of(draft.system.config());
    if (config.isPresent()) {
      SeededRandom own = random.at("longFaults");
      faults.addAll(draw.longFaults(config.get().drawLongFaults(scene.servers(), own), kinds, own));
    }
    if (beyondBudget) {
      faults.addAll(draw.permanentCrashes(random.at("stops")));
    }
    return faults;
  }

  /**
   * For half of the seeds, returns faults with the worst clock drift that the system tolerates, if
   * it assumes bounded drift. Returns none if the scenario's clocks or faults are kept as written.
   */
  private List<Fault> worstCaseDrift(FaultGenerator draw, ClockAssumption assumed) {
    SeededRandom own = random.at("wrongClocks");
    boolean kept = pinned.includes(Kept.CLOCKS) || pinned.includes(Kept.FAULTS);
    return !kept && assumed instanceof ClockAssumption.Rates(Drift most) && own.chance(0.5)
        ? draw.worstCaseDrift(most, own)
        : List.of();
  }

  /** Draws targeted faults, and sometimes also the kinds that only untargeted seeds have. */
  private List<Fault> targeted(
      FaultGenerator draw, List<FaultKind> kinds, ScenarioDraft draft, Budgets budgets) {
    if (hasMembershipChurn(draft.system, kinds)) {
      // After a replacement, removing the spare would leave too few members to lose a disk.
      List<FaultKind> own =
          kinds.stream()
              .filter(kind -> kind != FaultKind.WIPE && kind != FaultKind.REPLACE)
              .toList();
      return Stream.concat(
              draw
                  .targeted(
                      targeting.orElseThrow().profile(), own, draft, budgets, random.at("targeted"))
                  .stream(),
              draw.membershipChurn(draft.system.spares(), random.at("churn")).stream())
          .toList();
    }
    // Pauses within a bound are such a kind, and a protocol with such a bound depends on them.
    double probability = budgets.timing().pause().isPresent() ? 0.5 : UNTARGETED_FAULTS_PROBABILITY;
    boolean hasUntargeted = random.at("untargeted").chance(probability);
    // Only one server may lose its disk, and untargeted faults choose it themselves.
    List<FaultKind> own =
        kinds.stream().filter(kind -> !hasUntargeted || kind != FaultKind.WIPE).toList();
    List<Fault> faults =
        new ArrayList<>(
            draw.targeted(
                targeting.orElseThrow().profile(), own, draft, budgets, random.at("targeted")));
    if (hasUntargeted || faults.isEmpty()) {
      faults.addAll(drawn(draw, kinds, draw.scene()));
    }
    return faults;
  }

  private boolean hasMembershipChurn(SystemSection system, List<FaultKind> kinds) {
    return !system.spares().isEmpty()
        && !pinned.includes(Kept.FAULTS)
        && kinds.containsAll(List.of(FaultKind.ADD, FaultKind.REMOVE))
        && random.at("churn").chance(MEMBERSHIP_CHURN_PROBABILITY);
  }

  /** Draws the faults, and redraws them without {@code remove} if no voter might remain. */
  private List<Fault> drawn(
      FaultGenerator draw, List<FaultKind> kinds, FaultGenerationContext scene) {
    List<Fault> drawn = draw.draw(kinds, random.at("faults"));
    if (LastVoterRemovalPrecheck.removal(scene.members(), drawn).isEmpty()) {
      return drawn;
    }
    return draw.draw(
        kinds.stream().filter(kind -> kind != FaultKind.REMOVE).toList(), random.at("faults"));
  }

  private List<FaultKind> kinds(Deployment<?> deployment, boolean upgradable) {
    return possibleKinds(fuzz, deployment, upgradable).stream()
        .filter(kind -> kind != FaultKind.WIPE || !keepsFaultsThatRemoveMembers())
        .toList();
  }

  /** Returns the kinds of fault that {@code fuzz} allows and the system tolerates. */
  public static List<FaultKind> possibleKinds(
      FuzzSection fuzz, Deployment<?> deployment, boolean upgradable) {
    return FaultKind.ofEffects().stream()
        .filter(kind -> fuzz.faults().map(listed -> listed.contains(kind.word())).orElse(true))
        .filter(kind -> FaultDescriptors.of(kind).isPossible(deployment, upgradable))
        .toList();
  }

  /** Returns whether kept faults may leave too few members to tolerate a lost disk. */
  private boolean keepsFaultsThatRemoveMembers() {
    return pinned.keptFaults().stream()
        .anyMatch(fault ->
            fault.effect() instanceof Effect.Order order
                && (order.ask() instanceof AdminRequest.Remove
                    || order.ask() instanceof AdminRequest.Members));
  }
}
