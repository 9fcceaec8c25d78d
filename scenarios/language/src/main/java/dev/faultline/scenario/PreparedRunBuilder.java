package dev.faultline.scenario;

import dev.faultline.check.CheckerBackedInvariant;
import dev.faultline.check.ConsistencyModel;
import dev.faultline.check.Invariant;
import dev.faultline.check.InvariantWithIdleOverride;
import dev.faultline.check.Validation;
import dev.faultline.fault.FaultAction;
import dev.faultline.fault.FaultRule;
import dev.faultline.random.RandomnessOverrides;
import dev.faultline.service.ConsistencyCheckLookup;
import dev.faultline.service.Service;
import dev.faultline.simulation.ConfigProblem;
import dev.faultline.simulation.Deployment;
import dev.faultline.simulation.GuardedDeployment;
import dev.faultline.simulation.HealingPolicy;
import dev.faultline.simulation.LayeredDeployment;
import dev.faultline.simulation.LossRetransmission;
import dev.faultline.simulation.Protocol;
import dev.faultline.simulation.RunDependentDeployment;
import dev.faultline.simulation.RunSettings;
import dev.faultline.simulation.Upgradable;
import dev.faultline.values.BuiltInCode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Builds the deployment, settings and checkers of one run from a scenario. */
public final class PreparedRunBuilder {
  private PreparedRunBuilder() {}

  static PreparedRun of(Scenario scenario, Protocols protocols) {
    PreparedRun run =
        withoutChecks(
            scenario,
            protocols,
            generic -> {
              GuardedDeployment.tryOut(generic);
              scenario.workload().ifPresent(load -> generic.isLinearizable(load.service()));
            });
    Deployment<?> deployment = run.deployment();
    if (!BuiltInCode.includes(protocols.require(scenario.system().protocol()))) {
      // Fails early if it throws. For a call graph it would take 6 % of a campaign's time.
      deployment.misfits(run.settings());
    }
    List<BugPreconditionCheck> witness =
        scenario.found().map(BugPreconditionCheck::new).stream().toList();
    return new PreparedRun(
        deployment,
        run.settings(),
        invariants(scenario, deployment.invariants()),
        Stream.concat(validations(scenario, protocols, deployment).stream(), witness.stream())
            .toList(),
        List.copyOf(witness),
        scenario.expect());
  }

  /** Builds only the deployment and the settings; {@code inspector} sees the system first. */
  static PreparedRun withoutChecks(
      Scenario scenario, Protocols protocols, Consumer<Deployment<?>> inspector) {
    Protocol<?> protocol = protocols.guarded(scenario.system().protocol());
    QuorumOnlyRecoveryValidator.refusal(scenario, protocols)
        .ifPresent(why -> {
          throw new IllegalArgumentException(why);
        });
    Deployment<?> generic = deploy(protocol, scenario.system());
    inspector.accept(generic);
    RunSettings stated = settings(scenario, generic, upgrade(protocol, scenario.system()));
    Deployment<?> deployment = RunDependentDeployment.adapt(generic, stated);
    RunSettings settings =
        stated
            .upgrade()
            .map(after -> stated.withUpgrade(RunDependentDeployment.adapt(after, stated)))
            .orElse(stated);
    return new PreparedRun(
        deployment, settings, List.of(), List.of(), List.of(), scenario.expect());
  }

  /** Deploys the system and its upgrade, if any, or throws {@link IllegalArgumentException}. */
  public static Deployment<?> deploy(Protocol<?> protocol, SystemSection system) {
    Deployment<?> before = version(protocol, system);
    return upgrade(protocol, system)
        .<Deployment<?>>map(after -> Upgradable.of(before, after))
        .orElse(before);
  }

  /** Validates and deploys the initial version, or throws {@link IllegalArgumentException}. */
  public static <C extends Record> Deployment<?> checkedVersion(
      Protocol<C> protocol, SystemSection system) {
    protocol.check(config(protocol, system.config()));
    return version(protocol, system);
  }

  /** Deploys the version before the upgrade, without validation. */
  private static <C extends Record> Deployment<?> version(
      Protocol<C> protocol, SystemSection system) {
    return protocol.deploy(config(protocol, system.config()), system.nodes(), system.flaw());
  }

  /** Like {@link #checkedVersion} for the upgrade, if any; also checks its compatibility. */
  public static <C extends Record> Optional<Deployment<?>> checkedUpgrade(
      Protocol<C> protocol, SystemSection system) {
    Optional<Deployment<?>> after =
        system.upgraded().map(upgraded -> checkedVersion(protocol, upgraded));
    system
        .upgrade()
        .ifPresent(upgraded ->
            protocol.checkUpgrade(config(protocol, system.config()), config(protocol, upgraded)));
    return after;
  }

  /** Casts a configuration to the protocol's record type. */
  @SuppressWarnings("unchecked")
  public static <C extends Record> C config(Protocol<C> protocol, Record config) {
    return (C) protocol.defaults().getClass().cast(config);
  }

  /**
   * Selects the invariants to check. Without a recovery phase or clients, invariants that need a
   * quiescent system are omitted unless the scenario lists them by name.
   */
  private static List<Invariant> invariants(Scenario scenario, List<Invariant> applicable) {
    List<Check> checks = scenario.checks();
    boolean all = checksAllInvariants(scenario);
    SkippedChecks skipped = SkippedChecks.in(scenario.extensions());
    boolean quiesces = scenario.recovery() != HealingPolicy.NONE && scenario.workload().isPresent();
    return applicable.stream()
        .filter(invariant -> !skipped.includes(invariant.name()))
        .filter(invariant ->
            isNamed(invariant, checks)
                || (InvariantWithIdleOverride.unwrap(invariant)
                        instanceof CheckerBackedInvariant shared
                    && shared.isRequired())
                || (all
                    && !scenario.expect().isForestalledBy(invariant)
                    && (quiesces || !invariant.judgesRest())))
        .map(invariant ->
            invariant.mayBeIdle() && isNamed(invariant, checks)
                ? new InvariantWithIdleOverride(invariant, false)
                : invariant)
        .toList();
  }

  private static boolean checksAllInvariants(Scenario scenario) {
    return scenario.checks().stream().anyMatch(Check.Rules.class::isInstance)
        && !SkippedChecks.in(scenario.extensions()).includes(scenario.system().protocol());
  }

  private static boolean isNamed(Invariant invariant, List<Check> checks) {
    return checks.contains(new Check.Rule(invariant.name()));
  }

  private static Optional<Deployment<?>> upgrade(Protocol<?> protocol, SystemSection system) {
    return system.upgraded().map(upgraded -> version(protocol, upgraded));
  }

  /** Returns the first configuration problem for which the scenario is rejected. */
  public static Optional<ConfigProblem> refusal(Scenario scenario, Protocols protocols) {
    Protocol<?> protocol = protocols.guarded(scenario.system().protocol());
    Deployment<?> deployment = deploy(protocol, scenario.system());
    RunSettings run = settings(scenario, deployment, upgrade(protocol, scenario.system()));
    return deployment.misfits(run).stream().filter(ConfigProblem::refused).findFirst();
  }

  private static RunSettings settings(
      Scenario scenario, Deployment<?> deployment, Optional<Deployment<?>> upgrade) {
    List<FaultAction> actions = new ArrayList<>();
    List<FaultRule> rules = new ArrayList<>();
    for (Fault fault : scenario.faults()) {
      switch (fault) {
        case Fault.Once once -> actions.add(once.action());
        case Fault.Repeated repeated -> rules.add(repeated.rule());
      }
    }
    RunSettings settings =
        new RunSettings(
            scenario.seed(),
            scenario.randomness().orElse(RandomnessOverrides.PLAIN),
            scenario.duration(),
            scenario.system().nodes(),
            scenario.system().spares(),
            upgrade,
            scenario.network().asRequiredBy(deployment).settings(),
            scenario.disk(),
            scenario.clocks(),
            scenario.system().serviceTime(),
            actions,
            scenario.recorded().isPresent() ? List.of() : rules,
            scenario.workload(),
            scenario.operations(),
            scenario.replaysOperations(),
            scenario.recovery(),
            scenario.bounds(),
            scenario.measure().map(MeasureSection::from).orElse(Duration.ZERO),
            scenario.retention(),
            scenario.extensions());
    return scenario.network().leavesTransportOpen() && LossRetransmission.isDefaultOf(deployment)
        ? settings.with(settings.extensions().with(new LossRetransmission()))
        : settings;
  }

  private static List<Validation> validations(
      Scenario scenario, Protocols protocols, Deployment<?> deployment) {
    Optional<Service> service =
        protocols
            .service(scenario)
            .map(installed -> GuardedDeployment.configured(installed, deployment));
    List<Validation> validations = new ArrayList<>();
    for (Check check : scenario.checks()) {
      switch (check) {
        case Check.Linearizable linearizable ->
            validations.add(
                ConsistencyCheckLookup.of(service.orElseThrow(), ConsistencyModel.LINEARIZABLE));
        case Check.Consistency(ConsistencyModel model) ->
            validations.add(ConsistencyCheckLookup.of(service.orElseThrow(), model));
        case Check.Limit(Validation threshold) -> validations.add(threshold);
        case Check.Rules rules -> {}
        case Check.Rule(String name) ->
            service.stream()
                .flatMap(used -> used.rules().stream())
                .filter(rule -> rule.name().equals(name))
                .forEach(validations::add);
      }
    }
    boolean all = checksAllInvariants(scenario);
    LayeredDeployment.checksOf(deployment, service).stream()
        .filter(check -> all || scenario.checks().contains(new Check.Rule(check.name())))
        .filter(check -> !SkippedChecks.in(scenario.extensions()).includes(check.name()))
        .forEach(validations::add);
    return validations;
  }
}
