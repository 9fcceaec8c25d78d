package dev.faultline.simulation;

import static dev.faultline.simulation.ContractViolations.ofVoid;

import dev.faultline.check.ConsistencyModel;
import dev.faultline.check.Invariant;
import dev.faultline.check.LostWrites;
import dev.faultline.check.Sometimes;
import dev.faultline.check.Violation;
import dev.faultline.disk.Disk;
import dev.faultline.network.Topology;
import dev.faultline.node.Context;
import dev.faultline.node.Node;
import dev.faultline.node.ThreadConfinementGuard;
import dev.faultline.order.Administrator;
import dev.faultline.random.Distribution;
import dev.faultline.service.CustomService;
import dev.faultline.service.Service;
import dev.faultline.service.ServiceConfigurer;
import dev.faultline.service.ServiceRegistry;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import dev.faultline.values.NodeNames;
import dev.faultline.workload.Client;
import dev.faultline.workload.WorkloadSettings;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Wraps a system that may violate its contract. If a method throws or returns null, a harmless
 * fallback is used and the run reports the violation, so a scenario can always be loaded, generated
 * and recorded.
 */
public final class GuardedDeployment<M> implements ForwardingDeployment<M> {
  static final FaultBudget FALLBACK_BUDGET = FaultBudget.majority(1);

  static final Recovery FALLBACK_RECOVERY =
      new Recovery(new Distribution.Constant(Duration.ofMillis(1)), Duration.ofSeconds(1), 1);

  private final Deployment<M> system;
  private final ClassLoader services;
  private final List<NodeId> servers;
  private final Function<Class<?>, ThreadConfinementGuard> threads;
  private final ContractViolations violations;
  private final boolean multiplexes;
  private final Consumer<RunSettings> callProtocol;

  /**
   * Wraps a deployment that a protocol has set up for the given servers.
   *
   * @param services provides the services that the protocol offers
   * @param threads creates the thread guard for a run of the given class
   * @param violations the contract violations of the set-up; those of the system are added to it
   * @param callProtocol calls those methods of the protocol that need the settings of a run
   */
  GuardedDeployment(
      Deployment<M> system,
      ClassLoader services,
      List<NodeId> servers,
      Function<Class<?>, ThreadConfinementGuard> threads,
      ContractViolations violations,
      boolean multiplexes,
      Consumer<RunSettings> callProtocol) {
    this.system = system;
    this.services = services;
    this.servers = servers;
    this.threads = threads;
    this.violations = violations;
    this.multiplexes = multiplexes;
    this.callProtocol = callProtocol;
  }

  /** Returns the same guard around another form of the system. */
  <N> GuardedDeployment<N> around(Deployment<N> other) {
    return new GuardedDeployment<>(
        other, services, servers, threads, violations, multiplexes, callProtocol);
  }

  /** Calls each method once to find contract violations, because a run may not call them all. */
  public static void tryOut(Deployment<?> deployment) {
    deployment.invariants();
    deployment.sometimes();
    deployment.budget();
    deployment.groups().keySet().forEach(deployment::budget);
    deployment.names();
    if (deployment instanceof GuardedDeployment<?> guarded) {
      guarded.servers.stream().limit(1).forEach(guarded::mayLead);
    }
    deployment.timeouts();
    deployment.mostClients();
    deployment.spreadsWork();
    deployment.detectsFailures();
    deployment.lostWrites();
    deployment.recovery();
  }

  /** Returns the deployment itself or, with an upgrade, the version that runs first. */
  private static Deployment<?> initial(Deployment<?> deployment) {
    return deployment instanceof Upgradable<?> both ? initial(both.before()) : deployment;
  }

  /** Returns whether runs report the system's contract violations. */
  static boolean isGuarded(Deployment<?> deployment) {
    return initial(deployment) instanceof GuardedDeployment<?>;
  }

  /** Returns the guard that confines the nodes of a new run to the simulation thread. */
  public static ThreadConfinementGuard threadOf(Deployment<?> deployment) {
    return initial(deployment) instanceof GuardedDeployment<?> guarded
        ? guarded.threads.apply(guarded.system.getClass())
        : ThreadConfinementGuard.NONE;
  }

  /** Returns the system's contract violations so far. */
  public static List<Violation> violations(Deployment<?> deployment) {
    return switch (deployment) {
      case GuardedDeployment<?> guarded -> guarded.violations.all();
      case Upgradable<?> both ->
          Stream.concat(violations(both.before()).stream(), violations(both.after()).stream())
              .distinct()
              .toList();
      default -> List.of();
    };
  }

  /** Returns the class of the unwrapped system; with an upgrade, that of the first version. */
  public static Class<?> typeOf(Deployment<?> deployment) {
    Deployment<?> first = initial(deployment);
    return (first instanceof GuardedDeployment<?> guarded ? guarded.system : first).getClass();
  }

  /**
   * Calls a method of an optional interface, under the system's guard if it has one.
   *
   * @param fallback the result if the system lacks the interface, or the call fails
   */
  static <C, T> T call(
      Deployment<?> deployment,
      Class<C> type,
      String method,
      Function<C, T> invocation,
      T fallback) {
    return deployment
        .capability(type)
        .map(capability ->
            initial(deployment) instanceof GuardedDeployment<?> guarded
                ? guarded.violations.call(
                    capability, method, () -> invocation.apply(capability), fallback)
                : invocation.apply(capability))
        .orElse(fallback);
  }

  /** Returns a service that the system offers, which may be the user's own. */
  static Service service(String name, Deployment<?> deployment) {
    return configured(ServiceRegistry.named(name, serviceLoaderOf(deployment)), deployment);
  }

  /** Returns the service of a workload. */
  public static Service service(WorkloadSettings workload, Deployment<?> deployment) {
    return CustomService.withMix(service(workload.service(), deployment), workload.mix().keySet());
  }

  /** Adapts a service to a system, if that is a {@link ServiceConfigurer}. */
  public static Service configured(Service service, Deployment<?> deployment) {
    return call(
        deployment,
        ServiceConfigurer.class,
        "configure",
        system -> system.configure(service),
        service);
  }

  /** Returns the class loader that provides the system's services. */
  private static ClassLoader serviceLoaderOf(Deployment<?> deployment) {
    Deployment<?> first = initial(deployment);
    return first instanceof GuardedDeployment<?> guarded
        ? guarded.services
        : first.getClass().getClassLoader();
  }

  /**
   * Returns whether the protocol's clients can have several operations open at once. An unguarded
   * deployment has no protocol to ask, so its clients get as many concurrent operations as the
   * workload specifies.
   */
  static boolean multiplexes(Deployment<?> deployment) {
    return !(initial(deployment) instanceof GuardedDeployment<?> guarded) || guarded.multiplexes;
  }

  /**
   * Returns whether a client's next operation abandons its open one. If there is no protocol to
   * ask, that is assumed of a client that gets one at a time.
   */
  static boolean hasSequentialClients(Deployment<?> deployment, WorkloadSettings load) {
    return initial(deployment) instanceof GuardedDeployment<?> guarded
        ? !guarded.multiplexes
        : !load.allowsSeveralOpen();
  }

  @Override
  public Deployment<M> delegate() {
    return system;
  }

  @Override
  public <T> Optional<T> capability(Class<T> type) {
    return type.isInstance(this) ? Optional.of(type.cast(this)) : capabilityOfSystem(type);
  }

  private <T> Optional<T> capabilityOfSystem(Class<T> type) {
    return violations.call(system, "capability", () -> system.capability(type), Optional.empty());
  }

  // These two run inside handlers, which report their exceptions.

  @Override
  public Node<M> node(Context<M> context) {
    return required("node", system.node(context));
  }

  @Override
  public Client<M, ?, ?> client(String service, Context<M> context) {
    return required("client", system.client(service, context));
  }

  private <T> T required(String method, @Nullable T result) {
    if (result == null) {
      throw new NullPointerException(ContractViolations.returnedNull(system, method));
    }
    return result;
  }

  @Override
  public void format(NodeId server, Disk disk) {
    violations.call(system, "format", ofVoid(() -> system.format(server, disk)), false);
  }

  @Override
  public Optional<Function<Context<M>, Administrator<M>>> administrator() {
    return violations.call(system, "administrator", system::administrator, Optional.empty());
  }

  @Override
  public boolean isLinearizable(String service) {
    return GuaranteedConsistencyModels.of(this, service).isLinearizable();
  }

  @Override
  public List<ConsistencyModel> guarantees(String service) {
    Optional<ConsistencyGuarantees> declared = capabilityOfSystem(ConsistencyGuarantees.class);
    if (declared.isPresent()) {
      return violations.call(
          system, "guarantees", () -> copy(declared.get().guarantees(service)), List.of());
    }
    boolean isLinearizable =
        violations.call(system, "isLinearizable", () -> system.isLinearizable(service), true);
    return GuaranteedConsistencyModels.linearizableIf(isLinearizable).declared();
  }

  @Override
  public boolean spreadsWork() {
    return violations.call(system, "spreadsWork", system::spreadsWork, true);
  }

  @Override
  public int mostClients() {
    return violations.call(system, "mostClients", system::mostClients, Integer.MAX_VALUE);
  }

  @Override
  public List<Invariant> invariants() {
    List<Invariant> invariants =
        violations.call(system, "invariants", () -> copy(system.invariants()), List.of());
    return invariants.stream()
        .filter(each -> violations.returnsValue(each, "name", each::name))
        .filter(each -> violations.returnsValue(each, "observes", each::observes))
        .filter(each -> violations.returnsValue(each, "watches", each::watches))
        .filter(each -> violations.returnsValue(each, "seesCause", each::seesCause))
        .filter(each -> violations.returnsValue(each, "judgesRest", each::judgesRest))
        .filter(each -> violations.returnsValue(each, "mayBeIdle", each::mayBeIdle))
        .filter(each -> violations.returnsValue(each, "reason", each::reason))
        .toList();
  }

  @Override
  public boolean detectsFailures() {
    return violations.call(system, "detectsFailures", system::detectsFailures, false);
  }

  @Override
  public Optional<LostWrites> lostWrites() {
    return violations
        .call(system, "lostWrites", system::lostWrites, Optional.<LostWrites>empty())
        .map(lost -> new GuardedLosses(lost, violations));
  }

  private record GuardedLosses(LostWrites lost, ContractViolations violations)
      implements LostWrites {
    @Override
    public List<Class<? extends Fact>> observes() {
      return violations.call(lost, "observes", () -> copy(lost.observes()), List.of());
    }

    @Override
    public long on(Fact fact, NodeId node) {
      return violations.call(lost, "on", () -> lost.on(fact, node), 0L);
    }

    @Override
    public long unsettled() {
      return violations.call(lost, "unsettled", lost::unsettled, 0L);
    }
  }

  @Override
  public List<Sometimes> sometimes() {
    List<Sometimes> goals =
        violations.call(system, "sometimes", () -> copy(system.sometimes()), List.of());
    return goals.stream()
        .filter(goal -> violations.returnsValue(goal, "name", goal::name))
        .filter(goal -> violations.returnsValue(goal, "observes", goal::observes))
        .filter(goal -> violations.returnsValue(goal, "required", goal::required))
        .<Sometimes>map(goal -> new GuardedCoverageGoal(goal, violations))
        .toList();
  }

  /** Guards a user's coverage goal; one that throws counts as reached and is not called again. */
  private record GuardedCoverageGoal(Sometimes goal, ContractViolations violations)
      implements Sometimes {
    @Override
    public String name() {
      return goal.name();
    }

    @Override
    public boolean required() {
      return goal.required();
    }

    @Override
    public List<Class<? extends Fact>> observes() {
      return goal.observes();
    }

    @Override
    public boolean happens(Fact fact, NodeId node) {
      return violations.call(goal, "happens", () -> goal.happens(fact, node), true);
    }
  }

  private static <T> @Nullable List<T> copy(@Nullable List<T> list) {
    return list == null ? null : List.copyOf(list);
  }

  @Override
  public SequencedMap<String, List<NodeId>> groups() {
    return violations.call(
        system,
        "groups",
        () -> ServerGroupValidator.checked(system.groups(), servers),
        new LinkedHashMap<>());
  }

  @Override
  public NodeNames names() {
    return violations.call(system, "names", system::names, NodeNames.NONE);
  }

  @Override
  public boolean mayLead(NodeId server) {
    return violations.call(system, "mayLead", () -> system.mayLead(server), true);
  }

  @Override
  public FaultBudget budget() {
    return violations.call(system, "budget", system::budget, FALLBACK_BUDGET);
  }

  @Override
  public FaultBudget budget(String group) {
    return violations.call(system, "budget", () -> system.budget(group), FALLBACK_BUDGET);
  }

  @Override
  public List<Timeout> timeouts() {
    return violations.call(system, "timeouts", () -> copy(system.timeouts()), List.of());
  }

  @Override
  public List<ConfigProblem> misfits(RunSettings run) {
    callProtocol.accept(run);
    return violations.call(system, "misfits", () -> copy(system.misfits(run)), List.of());
  }

  @Override
  public Recovery recovery() {
    return violations.call(system, "recovery", system::recovery, FALLBACK_RECOVERY);
  }

  @Override
  public List<NodeId> standaloneServers() {
    return violations.call(
        system, "standaloneServers", () -> copy(traits().standaloneServers()), List.of());
  }

  @Override
  public List<NodeId> errorTargets() {
    return violations.call(system, "errorTargets", () -> copy(traits().errorTargets()), List.of());
  }

  @Override
  public List<ReplicaSet> replicaSets() {
    return violations.call(system, "replicaSets", () -> copy(traits().replicaSets()), List.of());
  }

  @Override
  public List<List<NodeId>> initialPlacement(Topology topology) {
    return violations.call(
        system, "initialPlacement", () -> copy(traits().initialPlacement(topology)), List.of());
  }

  @Override
  public Duration nominalServiceTime(NodeId server) {
    return violations.call(
        system, "nominalServiceTime", () -> traits().nominalServiceTime(server), Duration.ZERO);
  }

  @Override
  public void formatSpare(Disk disk) {
    violations.call(system, "formatSpare", ofVoid(() -> traits().formatSpare(disk)), false);
  }

  private ServerTraits traits() {
    return ServerTraits.of(system);
  }
}
