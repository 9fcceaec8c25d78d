package dev.faultline.simulation;

import dev.faultline.check.FactObserver;
import dev.faultline.check.HintedValidation;
import dev.faultline.check.InvariantRunner;
import dev.faultline.check.Violation;
import dev.faultline.check.ViolationMessage;
import dev.faultline.engine.Engine;
import dev.faultline.fault.ByzantineFaultInjector;
import dev.faultline.fault.Cluster;
import dev.faultline.fault.ContainerGroupReachability;
import dev.faultline.fault.FaultHistory;
import dev.faultline.fault.FaultInjector;
import dev.faultline.fault.GatedRollingRestart;
import dev.faultline.fault.RecurringFaultGenerator;
import dev.faultline.figures.MetricCollectorGroup;
import dev.faultline.network.LinkClass;
import dev.faultline.network.Network;
import dev.faultline.network.NetworkSettings;
import dev.faultline.network.Placement;
import dev.faultline.node.CallSiteListener;
import dev.faultline.node.Context;
import dev.faultline.node.ContextDecorator;
import dev.faultline.node.ExternalResourceOwner;
import dev.faultline.node.Machine;
import dev.faultline.node.Node;
import dev.faultline.node.NodeFailureException;
import dev.faultline.node.SimulatedContainer;
import dev.faultline.node.SimulatorFailureException;
import dev.faultline.node.UnsupportedContextException;
import dev.faultline.node.World;
import dev.faultline.random.Choices;
import dev.faultline.random.Distribution;
import dev.faultline.random.EventFork;
import dev.faultline.random.Ordinals;
import dev.faultline.schedule.Schedule;
import dev.faultline.schedule.ScheduleRunner;
import dev.faultline.service.Service;
import dev.faultline.simulation.capability.CodeProfiler;
import dev.faultline.simulation.capability.DefaultLatencies;
import dev.faultline.simulation.capability.FinalChecker;
import dev.faultline.simulation.capability.OnDemandNodes;
import dev.faultline.simulation.capability.PartitionedTopics;
import dev.faultline.simulation.capability.SetUpPhase;
import dev.faultline.trace.Crashed;
import dev.faultline.trace.Fact;
import dev.faultline.trace.Level;
import dev.faultline.trace.LogLine;
import dev.faultline.trace.LogMark;
import dev.faultline.trace.NodeLogListener;
import dev.faultline.trace.Recorder;
import dev.faultline.trace.SilentFact;
import dev.faultline.trace.TraceEntry;
import dev.faultline.trace.TraceListener;
import dev.faultline.trace.Wiped;
import dev.faultline.values.NodeId;
import dev.faultline.workload.Client;
import dev.faultline.workload.Pacing;
import dev.faultline.workload.PlannedOperation;
import dev.faultline.workload.SessionPool;
import dev.faultline.workload.Workload;
import dev.faultline.workload.WorkloadSettings;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongConsumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Builds the components of one run, connects them and starts the nodes. */
final class SimulationAssembler {
  final Engine engine = new Engine();
  final Cluster cluster = new Cluster();
  final GaugeAggregator gauges = new GaugeAggregator();
  final Recorder recorder;
  final Network network;
  final FaultInjector faults;
  final InvariantRunner invariantRunner;
  final ContractChecker contract;
  final RunMetrics metrics;
  final World world;
  final @Nullable Workload workload;
  final Optional<ScheduleRunner> schedule;
  private final Deployment<?> deployment;
  private final RunSettings settings;
  private final FactObserver[] observers;
  private final HintedValidation[] hinted;
  private final Consumer<Fact> listener;
  private final Runnable onSetUpStep;
  private final MetricCollectorGroup collectors;
  private final Optional<ExternalResourceOwner> resource;

  /** Whether clients use session pools to keep several operations open. */
  private final boolean pooled;

  private long eventsBeforeEntry;

  /**
   * Builds the run.
   *
   * @param listener receives each fact after the invariants and observers
   * @param onSetUpStep runs whenever a server has been built, or a node has started
   */
  SimulationAssembler(
      Deployment<?> deployment,
      RunSettings settings,
      Options options,
      Consumer<Fact> listener,
      Runnable onSetUpStep) {
    this.deployment = deployment;
    this.settings = settings;
    this.listener = listener;
    this.onSetUpStep = onSetUpStep;
    this.invariantRunner =
        new InvariantRunner(options.invariants().orElseGet(deployment::invariants));
    if (MetricCollectorLookup.isMetered(deployment)) {
      // Figures such as losses are only known once retries, consumers and repairs have finished.
      invariantRunner.detectQuiescenceWith(deployment::invariants);
    }
    this.pooled =
        settings.extensions().get(Schedule.class).isEmpty()
            && settings.workload().filter(WorkloadSettings::allowsSeveralOpen).isPresent()
            && !GuardedDeployment.multiplexes(deployment);
    RequiredSimulatorFeatures needs = RequiredSimulatorFeatures.of(deployment);
    this.contract = new ContractChecker(deployment);
    this.recorder =
        new Recorder(
            options.withContents(),
            settings.bounds().events(),
            settings.bounds().eventsPerInstant(),
            new FactRouter(invariantRunner::on, true),
            options.tape().orElse(null));
    recorder.watch(invariantRunner.watched(), node -> cluster.get(node).disk().unsynced());
    recorder.reportHandlers(needs.handlerFacts());
    Choices choices =
        EventFork.apply(
            settings.chance().forks(),
            options.choices().orElseGet(() -> Prefix.choices(settings, engine::now)),
            this::drawingEvent);
    Ordinals ordinals = new Ordinals();
    NetworkSettings links =
        needs.applyTo(
            deployment
                .capability(DefaultLatencies.class)
                .map(system -> system.withClientLinks(settings.network(), settings.clients()))
                .orElse(settings.network()));
    Placement placement = settings.placement();
    this.network = new Network(engine, recorder, choices, ordinals, links, placement);
    if (settings.extensions().get(LossRetransmission.class).isPresent()) {
      network.retransmitLosses();
    }
    this.world =
        new World(
            engine,
            network,
            recorder,
            choices,
            ordinals,
            settings.disk(),
            settings.clock(),
            new Hooks(),
            contract.thread());

    this.resource =
        deployment.capability(RunResourceProvider.class).map(each -> each.open(settings, options));
    resource.ifPresent(world::share);
    this.faults =
        new FaultInjector(
            cluster, engine, network, recorder, choices, settings.duration().toNanos());
    world.share(FaultHistory.class, FaultHistory.of(faults, network));
    this.schedule =
        settings
            .extensions()
            .get(Schedule.class)
            .map(steps ->
                new ScheduleRunner(
                    steps, settings.seed(), world, cluster, faults, invariantRunner));
    this.metrics = new RunMetrics(deployment, settings, options, faults, placement::locality);
    metrics.countMessagesOf(network);
    this.observers =
        Stream.concat(observersOf(options), DefinedTrigger.observers(settings, faults))
            .toArray(FactObserver[]::new);
    this.hinted =
        options.validations().stream()
            .filter(HintedValidation.class::isInstance)
            .map(HintedValidation.class::cast)
            .toArray(HintedValidation[]::new);
    for (FactObserver observer : observers) {
      if (observer instanceof CodeProfiler profiler) {
        faults.calls().profileInto(profiler.profile());
      }
    }
    world.measure(metrics.period());
    Optional<OrchestrationSpec> orchestration = OrchestrationSpec.of(deployment);
    this.collectors = metrics.collectors();
    collectors.collectors().stream()
        .filter(ContainerGroupReachability.class::isInstance)
        .forEach(traffic -> faults.watchTraffic((ContainerGroupReachability) traffic));
    contract.thread().setListener(new DeterminismViolations(world, invariantRunner));
    addServers(deployment, world);
    declareStandaloneServers();
    declareNonLeaders();
    declareNominalServiceTimes();
    addAdministrator(deployment, world);
    addOnDemandNodes(deployment, world);
    orchestration.ifPresent(system -> addInfrastructure(deployment, system, world));
    this.workload = settings.workload().map(load -> addClients(load, world)).orElse(null);
    if (workload != null && needs.probesLikeLoad()) {
      workload.probeLikeLoad();
    }
    requireKnown(settings.network().classes());
    ByzantineFaultSupport.of(deployment)
        .ifPresent(support ->
            faults.supportTraitors(new ByzantineFaultInjector(world, support.forgeries())));
    if (settings.effects(GatedRollingRestart.class).findAny().isPresent()) {
      deployment
          .capability(PartitionedTopics.class)
          .ifPresent(system -> faults.supportGatedRestarts(system.readinessProbe()));
    }
    faults.plan(settings.actions());
    if (!settings.replayed()) {
      new RecurringFaultGenerator(faults, engine, choices).plan(settings.rules());
    }
    if (workload != null && settings.recovery() != HealingPolicy.NONE) {
      GoodputRecoveryCheck.prepare(deployment, workload.ledger());
    }
    contract.checkSetUp(invariantRunner);
    if (!contract.setUpFailed()) {
      try {
        contract.thread().during(this::begin);
      } catch (RuntimeException | Error thrown) {
        releaseNodes();
        throw thrown;
      }
    }
  }

  /**
   * Returns the event that a draw made now belongs to. One that precedes the event of its queue
   * entry, such as that of a fault's target, belongs to that event.
   */
  private long drawingEvent() {
    return Math.max(eventsBeforeEntry + 1, recorder.events());
  }

  /** Returns what must run before each queue entry; null unless the run has forks. */
  @Nullable LongConsumer beforeEntry() {
    return settings.chance().forks().isEmpty()
        ? null
        : time -> eventsBeforeEntry = recorder.events();
  }

  void releaseNodes() {
    for (Machine<?> machine : cluster.all()) {
      if (machine.program() instanceof ExternalResourceOwner node) {
        node.release();
      }
    }
    resource.ifPresent(ExternalResourceOwner::release);
  }

  private boolean begin() {
    if (schedule.isPresent()) {
      schedule.get().begin(workload, settings.operations());
      return true;
    }
    boolean hasSetUp = deployment.capability(SetUpPhase.class).isPresent();
    if (hasSetUp) {
      faults.hold();
    }
    cluster
        .all()
        .forEach(machine -> {
          machine.start(0);
          onSetUpStep.run();
        });
    if (!hasSetUp) {
      beginLoad();
    }
    return true;
  }

  private void beginLoad() {
    if (workload != null) {
      workload.begin();
    }
  }

  private void passToCollectors(Fact fact, NodeId node, long time) {
    try {
      collectors.on(fact, node, time);
    } catch (RuntimeException thrown) {
      String what = "a metric collector threw " + thrown + " on " + fact.getClass().getSimpleName();
      invariantRunner.add(Violation.thrown(what, thrown, time, recorder.current()));
    }
  }

  private void hint(Fact fact, long time) {
    for (HintedValidation check : hinted) {
      check.hint(fact, time);
    }
  }

  private final class FactRouter implements Recorder.FactListener {
    private final FactObserver invariants;
    private final boolean isCollected;

    FactRouter(FactObserver invariants, boolean isCollected) {
      this.invariants = invariants;
      this.isCollected = isCollected;
    }

    @Override
    public FactRouter forClass(Class<?> type) {
      return new FactRouter(invariantRunner.observerOf(type), collectors.observes(type));
    }

    @Override
    public void on(Fact fact, NodeId reporter, long time, long event) {
      invariants.on(fact, reporter, time, event);
      NodeId node = pooled ? reporter.machine() : reporter;
      for (FactObserver observer : observers) {
        observer.on(fact, node, time, event);
      }
      hint(fact, time);
      faults.on(fact, node, time);
      if (fact instanceof SetUpPhase.SetUpCompleted) {
        faults.release();
        beginLoad();
      }
      if (fact instanceof Level level && cluster.get(node).isUp()) {
        gauges.on(level, reporter, node, time);
      }
      if (isCollected) {
        passToCollectors(fact, reporter, time);
      }
      listener.accept(fact);
    }

    @Override
    public void onSilent(Fact fact, NodeId node, long time, long event) {
      if (isCollected) {
        passToCollectors(fact, node, time);
      }
      hint(fact, time);
      int before = invariantRunner.violationCount();
      invariants.on(fact, node, time, event);
      TraceListener tape = recorder.tape();
      if (tape instanceof NodeLogListener logs
          && (fact instanceof LogLine || fact instanceof LogMark)) {
        logs.logged(event, time, node, fact);
      }
      // Traces and explanations have to show the step that violated an invariant.
      if (tape != null && invariantRunner.violationCount() > before) {
        tape.reported(new TraceEntry.Reported(event, time, node.machine(), fact));
      }
    }
  }

  private final class Hooks implements World.Hooks {
    @Override
    public void atSyncPoint(NodeId node, boolean complete) {
      faults.atSyncPoint(node, complete);
    }

    @Override
    public CallSiteListener callSites() {
      return faults.calls();
    }

    @Override
    public void threw(NodeId node, String handler, Throwable thrown) {
      if (thrown instanceof SimulatorFailureException ours) {
        throw ours;
      }
      if (thrown instanceof UnsupportedContextException unsupported && schedule.isPresent()) {
        schedule.get().abort(node, unsupported);
        return;
      }
      if (thrown instanceof NodeFailureException failure) {
        if (recorder.tape() instanceof NodeLogListener logs) {
          logs.failed(recorder.events(), engine.now(), node, failure.check());
        }
        ViolationMessage message =
            ViolationMessage.ofNodeFailure(node + " " + failure.getMessage());
        invariantRunner.add(
            new Violation(
                    failure.check(),
                    message.text(),
                    engine.now(),
                    recorder.current(),
                    List.of(),
                    failure.stack())
                .withMessage(message));
        return;
      }
      String what = node + " threw " + thrown + " while handling " + handler;
      invariantRunner.add(Violation.thrown(what, thrown, engine.now(), recorder.current()));
    }

    @Override
    public void stopped(NodeId node) {
      announce(new Crashed(), node);
      gauges.stopped(node, engine.now());
      network.stopped(node);
      if (workload != null) {
        workload.crashed(node);
      }
    }

    private void announce(SilentFact fact, NodeId node) {
      invariantRunner.on(fact, node, engine.now(), recorder.events());
      passToCollectors(fact, node, engine.now());
      TraceListener tape = recorder.tape();
      if (tape != null) {
        tape.reportedSilently(recorder.events(), engine.now(), node.machine(), fact);
      }
    }

    @Override
    public void wiped(NodeId node) {
      announce(new Wiped(), node);
    }

    @Override
    public void created(SimulatedContainer<?> container) {
      cluster.addContainer(container);
    }
  }

  private <M> void addServers(Deployment<M> system, World world) {
    Set<NodeId> members = new HashSet<>(settings.nodes());
    for (NodeId id : settings.servers()) {
      boolean member = members.contains(id);
      Machine<M> machine =
          connect(world, id, context -> system.node(decorated(context)), settings.service());
      settings
          .upgrade()
          .ifPresent(
              upgrade -> machine.offerUpgrade(SimulationAssembler.<M>castMessages(upgrade)::node));
      if (member) {
        machine.format(disk -> system.format(id, disk));
      } else {
        machine.format(ServerTraits.of(system)::formatSpare);
      }
      cluster.addServer(machine, member);
      onSetUpStep.run();
    }
    ServerGroupValidator.checked(system.groups(), settings.nodes())
        .forEach((name, servers) ->
            cluster.addGroup(name, servers, servers.size() - system.budget(name).stopped()));
    system
        .capability(PartitionedTopics.class)
        .ifPresent(topics -> cluster.addSparesToGroup(topics.groupOfSpares(), settings.spares()));
  }

  /** A system that names no possible leader has whichever its facts report. */
  private void declareNonLeaders() {
    List<NodeId> others =
        settings.nodes().stream().filter(server -> !deployment.mayLead(server)).toList();
    cluster.declareNonLeaders(others.size() < settings.nodes().size() ? others : List.of());
  }

  private void declareStandaloneServers() {
    List<NodeId> servers = settings.servers();
    cluster.declareStandalone(
        servers.size() == 1 ? servers : ServerTraits.of(deployment).standaloneServers());
  }

  private void declareNominalServiceTimes() {
    ServerTraits traits = ServerTraits.of(deployment);
    for (Machine<?> server : cluster.servers()) {
      server.assumeServiceTime(traits.nominalServiceTime(server.id()).toNanos());
    }
  }

  @SuppressWarnings("unchecked") // One protocol deployed twice has the same messages.
  private static <M> Deployment<M> castMessages(Deployment<?> upgrade) {
    return (Deployment<M>) upgrade;
  }

  private <M> void addAdministrator(Deployment<M> system, World world) {
    if (system.administrator().isPresent()) {
      cluster.addAdministrator(
          connect(world, Simulation.ADMINISTRATOR, system.administrator().get(), Optional.empty()));
    } else if (!settings.spares().isEmpty()) {
      throw new IllegalArgumentException(
          "spares cannot be added, because the system accepts no admin commands");
    }
  }

  private <M> void addOnDemandNodes(Deployment<M> system, World world) {
    for (NodeId id :
        system
            .capability(OnDemandNodes.class)
            .map(OnDemandNodes::onDemandNodes)
            .orElse(List.of())) {
      Machine<M> machine = connect(world, id, system::node, Optional.empty());
      machine.awaitFirstMessage();
      cluster.addService(machine);
    }
  }

  private <M> void addInfrastructure(Deployment<M> system, OrchestrationSpec parts, World world) {
    for (NodeId id : parts.infrastructure()) {
      cluster.addInfrastructure(connect(world, id, system::node, Optional.empty()));
    }
    cluster.addOperator(connect(world, parts.operator(), system::node, Optional.empty()));
    parts.services().forEach(cluster::addContainerGroup);
  }

  private Workload addClients(WorkloadSettings load, World world) {
    Service service = GuardedDeployment.service(load, deployment);
    List<Machine<?>> machines = new ArrayList<>();
    for (NodeId id : settings.clients()) {
      machines.add(addClient(deployment, id, load.service(), world));
    }
    boolean explicit =
        schedule.isPresent() || settings.replayed() || !settings.operations().isEmpty();
    Optional<List<PlannedOperation>> operations =
        explicit ? Optional.of(settings.operations()) : Optional.empty();
    return new Workload(
        engine,
        recorder,
        world.choices(),
        service,
        pooled ? SessionPool.limit(load) : load,
        machines,
        operations,
        metrics.ledger(),
        settings.extensions().get(Pacing.class).or(() -> Pacing.defaultOf(service, load)));
  }

  private <M> Machine<M> addClient(Deployment<M> system, NodeId id, String service, World world) {
    Function<Context<M>, Client<M, ?, ?>> client =
        context -> system.client(service, decorated(context));
    Function<Context<M>, Client<M, ?, ?>> pool =
        context -> new SessionPool<>(context, client, engine::now);
    Machine<M> machine = connect(world, id, pooled ? pool : client, Optional.empty());
    if (GuardedDeployment.hasSequentialClients(system, settings.workload().orElseThrow())) {
      machine.stopRetriesOfAbandonedOperations();
    }
    cluster.addClient(machine);
    return machine;
  }

  /** Adds the machine of a final check. It did not exist before, so no fault has affected it. */
  <M> Machine<M> addFinalCheck(FinalChecker<M> checker) {
    Optional<String> service = settings.workload().map(WorkloadSettings::service);
    Function<Context<M>, Node<M>> client = context -> checker.client(service, context);
    Machine<M> machine = connect(world, FinalChecker.NODE, client, Optional.empty());
    cluster.add(machine);
    return machine;
  }

  private <M> Context<M> decorated(Context<M> context) {
    return recorder.tape() instanceof ContextDecorator tape ? tape.decorate(context) : context;
  }

  private <M> Machine<M> connect(
      World world,
      NodeId id,
      Function<Context<M>, ? extends Node<M>> program,
      Optional<Distribution> serviceTime) {
    Machine<M> machine =
        schedule.isPresent()
            ? new Machine<>(
                world, id, network.size(), schedule.get().control(program), Optional.empty())
            : new Machine<>(world, id, network.size(), program, serviceTime);
    network.connect(machine);
    return machine;
  }

  private void requireKnown(List<LinkClass> classes) {
    for (LinkClass each : classes) {
      each.from().forEach(cluster::requireKnown);
      each.to().forEach(cluster::requireKnown);
    }
  }

  private static Stream<FactObserver> observersOf(Options options) {
    Stream<FactObserver> checks =
        options.validations().stream()
            .filter(FactObserver.class::isInstance)
            .map(FactObserver.class::cast)
            .filter(check -> !options.observers().contains(check));
    return Stream.concat(options.observers().stream(), checks);
  }
}
