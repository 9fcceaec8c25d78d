package dev.faultline.campaign.swarm;

import dev.faultline.clock.ClockSettings;
import dev.faultline.fault.Ask;
import dev.faultline.fault.Effect;
import dev.faultline.network.Placement;
import dev.faultline.random.Luck;
import dev.faultline.scenario.CoreRecovery;
import dev.faultline.scenario.Expectation;
import dev.faultline.scenario.Fault;
import dev.faultline.scenario.FuzzSection;
import dev.faultline.scenario.FuzzSection.Kept;
import dev.faultline.scenario.Judged;
import dev.faultline.scenario.LastVoter;
import dev.faultline.scenario.NetworkSection;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.ScenarioDraft;
import dev.faultline.scenario.SystemSection;
import dev.faultline.scenario.Vocabulary;
import dev.faultline.scenario.budget.Budgets;
import dev.faultline.scenario.fault.FaultKind;
import dev.faultline.scenario.fault.Scene;
import dev.faultline.scenario.form.Roster;
import dev.faultline.service.Service;
import dev.faultline.simulation.ClockAssumption;
import dev.faultline.simulation.Deployment;
import dev.faultline.simulation.FaultBudget;
import dev.faultline.simulation.Healing;
import dev.faultline.values.Drift;
import dev.faultline.values.NodeId;
import dev.faultline.workload.WorkloadSettings;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/** Draws one scenario, a section after the other. */
final class Drawing {
  /** How often clients that take turns, as for a lock, work for about as long as a lease. */
  private static final double LONG_WORK = 0.25;

  private final Protocols protocols;
  private final boolean beyondBudget;
  private final Scenario base;
  private final Keeping keeping;
  private final FuzzSection fuzz;
  private final Usual usual;
  private final Luck luck;

  /**
   * @param beyondBudget may more servers stop for good than the protocol tolerates?
   * @param luck of the seed
   */
  Drawing(Protocols protocols, boolean beyondBudget, Keeping keeping, Luck luck) {
    this.protocols = protocols;
    this.beyondBudget = beyondBudget;
    this.base = keeping.base();
    this.keeping = keeping;
    this.fuzz = base.fuzz().orElse(FuzzSection.USUAL);
    this.usual = Usual.of(base.system().config());
    this.luck = luck;
  }

  Scenario scenario(long seed) {
    return base.edited(draft -> {
      draft.seed = seed;
      draft.recorded = Optional.empty();
      draft.fuzz = Optional.empty();
      draft.expect = new Expectation.Pass();
      fill(draft);
    });
  }

  private void fill(ScenarioDraft draft) {
    Optional<Service> service = service();
    if (!keeping.duration()) {
      draft.duration = Spread.draw(fuzz.duration().orElseGet(usual::duration), luck.at("duration"));
      draft.measure = Optional.empty();
    }
    draft.system = system();
    // The world goes by the pace of the settings that were drawn.
    Usual pace = Usual.of(draft.system.config());
    WorldDraw world = new WorldDraw(fuzz, pace);
    if (!keeping.says(Kept.WORKLOAD)) {
      draft.workload = service.map(each -> workload(each, draft));
      draft.operations = List.of();
    }
    Deployment<?> deployment = protocols.deploy(draft.system);
    Moderation moderation = new Moderation(Budgets.of(deployment));
    if (!keeping.says(Kept.SYSTEM)) {
      draft.system = moderation.system(draft.system);
    }
    fillWorld(draft, world, deployment.budget(), moderation);
    if (!keeping.says(Kept.CHECKS)) {
      Optional<Service> used = draft.workload.flatMap(clients -> service);
      draft.checks = Judged.of(draft.system.protocol(), deployment, used).usual();
    }
    draft.recovery = recovery(draft.system);
    draft.faults = new ArrayList<>(keeping.says(Kept.FAULTS) ? base.faults() : List.of());
    draft.faults.addAll(moderation.faults(faults(draft, world, deployment)));
  }

  /** No more than a core, where that may be, for half of the seeds. */
  private Healing recovery(SystemSection system) {
    if (beyondBudget || base.recovery() == Healing.NONE) {
      return Healing.NONE;
    }
    boolean alone = base.recovery() == Healing.CORE || luck.at("core").chance(0.5);
    boolean uncertain = keeping.says(Kept.FAULTS) && CoreRecovery.isUncertain(base.faults());
    return alone && !uncertain && CoreRecovery.suffices(system, protocols)
        ? Healing.CORE
        : Healing.ALL;
  }

  /** What clients do: nothing, when the protocol offers nothing. */
  private Optional<Service> service() {
    List<String> offered = protocols.guarded(base.system().protocol()).services();
    return base.workload()
        .map(WorkloadSettings::service)
        .or(() -> offered.stream().findFirst())
        .map(protocols::service);
  }

  private SystemSection system() {
    return keeping.says(Kept.SYSTEM)
        ? base.system()
        : new SystemDraw(protocols, fuzz).draw(base.system(), keeping.nodes(), luck.at("system"));
  }

  private WorkloadSettings workload(Service service, ScenarioDraft draft) {
    Luck own = luck.at("workload");
    WorkloadDraw draw = new WorkloadDraw(fuzz, usual);
    WorkloadSettings drawn = draw.draw(service, base, draft.duration, own);
    boolean multiplexes = protocols.guarded(draft.system.protocol()).multiplexes();
    if (multiplexes) {
      drawn = draw.multiplexed(drawn, own);
    }
    if (service.usualWork().isPresent()) {
      boolean spreads = protocols.deploy(draft.system).spreadsWork();
      boolean evenly = spreads && !OmittedDraw.hasWeights(draft.system.config());
      boolean takesTurns = !spreads && !multiplexes && fuzz.rate().isEmpty();
      drawn =
          takesTurns && own.at("longWork").chance(LONG_WORK)
              ? WorkloadDraw.withLongWork(drawn, Usual.of(draft.system.config()), own.at("work"))
              : WorkloadDraw.withWork(
                  drawn, evenly ? draft.system.firstTier().size() : 1, own.at("work"));
    }
    return keeping.clients() ? drawn.withClients(base.workload().orElseThrow().clients()) : drawn;
  }

  private void fillWorld(
      ScenarioDraft draft, WorldDraw world, FaultBudget budget, Moderation moderation) {
    if (!keeping.says(Kept.NETWORK)) {
      Luck own = luck.at("network");
      boolean slowest = fuzz.latency().isEmpty() && own.at("slowest").chance(0.5);
      NetworkSection drawn =
          world
              .network(draft.system.servers(), own)
              .with(base.network().geography(), base.network().bandwidth());
      draft.network = moderation.network(drawn, slowest);
    }
    if (!keeping.says(Kept.DISK)) {
      draft.disk = moderation.disk(world.disk(luck.at("disk")));
    }
    if (!keeping.says(Kept.CLOCKS)) {
      ClockSettings drawn = world.clocks(luck.at("clocks"));
      draft.clocks = new ClockSettings(budget.clocks().nearest(drawn.drift()), drawn.offset());
    }
  }

  private static Scene scene(ScenarioDraft draft, Deployment<?> deployment) {
    Vocabulary vocabulary = Vocabulary.of(deployment);
    List<NodeId> clients =
        Roster.numbered("c", draft.workload.map(WorkloadSettings::clients).orElse(0));
    Placement placement =
        new Placement(draft.network.geography().domains(), draft.system.servers(), clients);
    return new Scene(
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

  /** The servers that are in no group of which every disk is needed. */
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

  private List<Fault> faults(ScenarioDraft draft, WorldDraw world, Deployment<?> deployment) {
    Scene scene = scene(draft, deployment);
    boolean upgradable = draft.system.upgrade().isPresent();
    FaultDraw draw = new FaultDraw(scene, world, Usual.of(draft.system.config()));
    List<Fault> faults = new ArrayList<>();
    List<FaultKind> kinds = kinds(deployment, upgradable);
    if (draft.recovery == Healing.CORE) {
      kinds = kinds.stream().filter(kind -> !kind.traits().changesMembers()).toList();
      faults.addAll(draw.remains(kinds, luck.at("remains")));
    }
    if (scene.losable().isEmpty()) {
      kinds = kinds.stream().filter(kind -> kind != FaultKind.WIPE).toList();
    }
    if (kinds.contains(FaultKind.CLOCK)) {
      faults.addAll(wrongClocks(draw, deployment.budget().clocks()));
    }
    faults.addAll(drawn(draw, kinds, scene));
    if (beyondBudget) {
      faults.addAll(draw.stops(luck.at("stops")));
    }
    return faults;
  }

  /** Half of the systems that rely on clocks get those that are just good enough. */
  private List<Fault> wrongClocks(FaultDraw draw, ClockAssumption assumed) {
    Luck own = luck.at("wrongClocks");
    boolean kept = keeping.says(Kept.CLOCKS) || keeping.says(Kept.FAULTS);
    return !kept && assumed instanceof ClockAssumption.Rates(Drift most) && own.chance(0.5)
        ? draw.wrongClocks(most, own)
        : List.of();
  }

  /** Members are removed only where somebody with a vote is always left. */
  private List<Fault> drawn(FaultDraw draw, List<FaultKind> kinds, Scene scene) {
    List<Fault> drawn = draw.draw(kinds, luck.at("faults"));
    if (LastVoter.removal(scene.members(), drawn).isEmpty()) {
      return drawn;
    }
    return draw.draw(
        kinds.stream().filter(kind -> kind != FaultKind.REMOVE).toList(), luck.at("faults"));
  }

  private List<FaultKind> kinds(Deployment<?> deployment, boolean upgradable) {
    return Arrays.stream(FaultKind.values())
        .filter(kind -> fuzz.faults().map(said -> said.contains(kind.word())).orElse(true))
        .filter(kind -> kind.traits().isPossible(deployment, upgradable))
        .filter(kind -> kind != FaultKind.WIPE || !keepsFaultsThatRemoveMembers())
        .toList();
  }

  /** Of the members that these leave, one may be too many to lose. */
  private boolean keepsFaultsThatRemoveMembers() {
    return keeping.says(Kept.FAULTS)
        && base.faults().stream()
            .anyMatch(fault ->
                fault.effect() instanceof Effect.Order order
                    && (order.ask() instanceof Ask.Remove || order.ask() instanceof Ask.Members));
  }
}
