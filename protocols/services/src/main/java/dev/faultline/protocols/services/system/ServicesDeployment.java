package dev.faultline.protocols.services.system;

import dev.faultline.check.Invariant;
import dev.faultline.check.Sometimes;
import dev.faultline.diagnostic.Diagnostic;
import dev.faultline.diagnostic.DiagnosticCollector;
import dev.faultline.figures.MetricCollector;
import dev.faultline.network.Topology;
import dev.faultline.node.Context;
import dev.faultline.node.Node;
import dev.faultline.protocols.services.ControlPlaneNodeIds;
import dev.faultline.protocols.services.KubernetesSafetyRules;
import dev.faultline.protocols.services.ServicesMessage;
import dev.faultline.protocols.services.app.IngressClient;
import dev.faultline.protocols.services.app.IngressRoute;
import dev.faultline.protocols.services.app.IngressRoutes;
import dev.faultline.protocols.services.callgraph.CallGraph;
import dev.faultline.protocols.services.config.ImportedSection;
import dev.faultline.protocols.services.config.MonitoringSpec;
import dev.faultline.protocols.services.config.Slo;
import dev.faultline.protocols.services.control.ApiServer;
import dev.faultline.protocols.services.control.ControllerManager;
import dev.faultline.protocols.services.control.InitialPlacement;
import dev.faultline.protocols.services.control.Kubectl;
import dev.faultline.protocols.services.control.RolloutAndDrainMetricCollector;
import dev.faultline.protocols.services.control.Scheduler;
import dev.faultline.protocols.services.invariants.DisruptionBudgetInvariant;
import dev.faultline.protocols.services.invariants.RemovedEndpointInvariant;
import dev.faultline.protocols.services.invariants.RequestConservationInvariant;
import dev.faultline.protocols.services.invariants.RolloutBoundsInvariant;
import dev.faultline.protocols.services.kubelet.ImageRegistry;
import dev.faultline.protocols.services.kubelet.Kubelet;
import dev.faultline.protocols.services.metrics.AvailabilityTracker;
import dev.faultline.protocols.services.metrics.CallGraphCollector;
import dev.faultline.protocols.services.metrics.CallNoteCollector;
import dev.faultline.protocols.services.metrics.DefaultsNoteCollector;
import dev.faultline.protocols.services.metrics.EndpointNoteCollector;
import dev.faultline.protocols.services.metrics.ProxyZoneNoteCollector;
import dev.faultline.protocols.services.metrics.RunNoteCollector;
import dev.faultline.protocols.services.monitoring.Prometheus;
import dev.faultline.protocols.services.plan.ResolvedCall;
import dev.faultline.protocols.services.plan.ResolvedCallGraph;
import dev.faultline.protocols.services.watch.InitialClusterState;
import dev.faultline.random.Distribution;
import dev.faultline.servicelevel.ServiceLevelObjective;
import dev.faultline.simulation.ClockAssumption;
import dev.faultline.simulation.ConfigProblem;
import dev.faultline.simulation.Deployment;
import dev.faultline.simulation.DiagnosticProvider;
import dev.faultline.simulation.FaultBudget;
import dev.faultline.simulation.OrchestrationSpec;
import dev.faultline.simulation.Recovery;
import dev.faultline.simulation.RunSettings;
import dev.faultline.simulation.ServerTraits;
import dev.faultline.simulation.Timeout;
import dev.faultline.values.NodeId;
import dev.faultline.values.Share;
import dev.faultline.workload.Client;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The hosts, the control plane and the services of one system. */
final class ServicesDeployment
    implements Deployment<ServicesMessage>,
        OrchestrationSpec.Provider,
        CallGraph.Provider,
        MetricCollector.Provider,
        DiagnosticProvider,
        ServiceLevelObjective.Provider,
        ServerTraits {

  /** Limits memory: each client has a watch, and a client of its own for each route. */
  private static final int MAX_CLIENTS = 1000;

  private final ResolvedCallGraph plan;
  private final IngressRoutes routes;
  private final List<NodeId> hosts;
  private final KubernetesSafetyRules rules;

  /** The latest initial state. It is a pure function of the topology, so nodes can share it. */
  private @Nullable Layout layout;

  private record Layout(Topology topology, InitialClusterState state) {}

  ServicesDeployment(ResolvedCallGraph plan, List<NodeId> hosts, KubernetesSafetyRules rules) {
    this.plan = plan;
    this.routes = new IngressRoutes(IngressRoute.of(plan));
    this.hosts = List.copyOf(hosts);
    this.rules = rules;
  }

  private InitialClusterState initialState(Topology topology) {
    Layout known = layout;
    if (known == null || !known.topology().equals(topology)) {
      known = new Layout(topology, InitialPlacement.of(plan, hosts, topology::locality));
      layout = known;
    }
    return known.state();
  }

  @Override
  public OrchestrationSpec orchestration() {
    List<NodeId> infrastructure =
        new ArrayList<>(
            List.of(
                ControlPlaneNodeIds.API_SERVER,
                ControlPlaneNodeIds.SCHEDULER,
                ControlPlaneNodeIds.CONTROLLER_MANAGER,
                ControlPlaneNodeIds.REGISTRY));
    if (isMonitored()) {
      infrastructure.add(ControlPlaneNodeIds.MONITORING);
    }
    return new OrchestrationSpec(
        infrastructure,
        ControlPlaneNodeIds.KUBECTL,
        plan.graph().services().stream().map(NodeId::of).toList());
  }

  @Override
  public CallGraph callGraph() {
    return plan.graph();
  }

  @Override
  public Optional<Share> availabilityObjective() {
    return plan.config()
        .monitoring()
        .flatMap(MonitoringSpec::slo)
        .filter(Slo::isOfClients)
        .map(Slo::objective)
        .filter(objective -> !objective.isNone());
  }

  @Override
  public boolean isMonitored() {
    return plan.config().monitoring().isPresent();
  }

  @Override
  public Node<ServicesMessage> node(Context<ServicesMessage> context) {
    InitialClusterState initial = initialState(context.topology());
    NodeId self = context.self();
    if (self.equals(ControlPlaneNodeIds.API_SERVER)) {
      return new ApiServer(context, plan, initial, rules);
    } else if (self.equals(ControlPlaneNodeIds.SCHEDULER)) {
      return new Scheduler(context, plan, initial);
    } else if (self.equals(ControlPlaneNodeIds.CONTROLLER_MANAGER)) {
      return new ControllerManager(context, plan, initial, rules);
    } else if (self.equals(ControlPlaneNodeIds.REGISTRY)) {
      return new ImageRegistry(context);
    } else if (self.equals(ControlPlaneNodeIds.MONITORING)) {
      return Prometheus.of(context, plan, initial);
    } else if (self.equals(ControlPlaneNodeIds.KUBECTL)) {
      return new Kubectl(context, plan, initial);
    }
    return new Kubelet(context, plan, initial, rules);
  }

  @Override
  public Client<ServicesMessage, ?, ?> client(String service, Context<ServicesMessage> context) {
    return new IngressClient(context, plan, routes, initialState(context.topology()), rules);
  }

  @Override
  public int mostClients() {
    return MAX_CLIENTS;
  }

  @Override
  public boolean detectsFailures() {
    return true;
  }

  @Override
  public List<Invariant> invariants() {
    return List.of(
        new RequestConservationInvariant(plan.graph()),
        new RemovedEndpointInvariant(),
        new RolloutBoundsInvariant(plan),
        new DisruptionBudgetInvariant(plan));
  }

  /** The longest timeout of a route bounds every request. Pods answer on any host, so one does. */
  @Override
  public List<Timeout> timeouts() {
    return plan.routes().stream()
        .max(Comparator.comparingLong(ResolvedCall::timeoutNanos))
        .map(route ->
            new Timeout(
                plan.ingressEdges().get(route.firstEdge()).path() + ".timeout",
                Duration.ofNanos(route.timeoutNanos()),
                Timeout.Waiting.SERVERS,
                1,
                "every request times out"))
        .stream()
        .toList();
  }

  @Override
  public List<MetricCollector> collectors(long warmUpNanos, long durationNanos) {
    return List.of(
        new CallGraphCollector(plan.graph(), isMonitored(), warmUpNanos, durationNanos),
        new RolloutAndDrainMetricCollector(durationNanos));
  }

  @Override
  public List<Diagnostic> diagnose(RunSettings run, Predicate<String> isDefault) {
    return Stream.of(
            run
                .extensions()
                .get(ImportedSection.class)
                .flatMap(ImportedSection::diagnostic)
                .stream(),
            new EdgeWarnings(plan, run).differences(isDefault).stream(),
            new FaultDifferenceFinder(plan, run).all().stream())
        .flatMap(each -> each)
        .toList();
  }

  @Override
  public List<DiagnosticCollector> diagnosticCollectors(long warmUpNanos, long durationNanos) {
    AvailabilityTracker availability = new AvailabilityTracker(durationNanos);
    return List.of(
        availability,
        new RunNoteCollector(plan, durationNanos, availability),
        new DefaultsNoteCollector(plan, durationNanos, availability),
        new EndpointNoteCollector(plan, durationNanos, availability),
        new CallNoteCollector(plan, durationNanos),
        new ProxyZoneNoteCollector(plan, durationNanos));
  }

  @Override
  public List<Sometimes> sometimes() {
    return ServicesCoverageGoals.of(plan.config());
  }

  @Override
  public List<NodeId> standaloneServers() {
    return hosts;
  }

  @Override
  public SequencedMap<String, List<NodeId>> groups() {
    return new LinkedHashMap<>(Map.of(ServicesProtocol.HOSTS.name(), hosts));
  }

  @Override
  public boolean mayLead(NodeId server) {
    return false;
  }

  @Override
  public List<ConfigProblem> misfits(RunSettings run) {
    return new ConfigMismatchFinder(
            plan, run, InitialPlacement.of(plan, hosts, run.placement()::locality))
        .all();
  }

  /** Any host may fail: what that costs is the question, and the system must recover afterwards. */
  @Override
  public FaultBudget budget() {
    return new FaultBudget(hosts.size(), hosts.size(), new ClockAssumption.None(), true);
  }

  @Override
  public FaultBudget budget(String group) {
    return budget();
  }

  @Override
  public Recovery recovery() {
    Optional<Duration> configured = plan.config().recoverWithin();
    return new Recovery(
            new Distribution.Constant(Duration.ofMillis(1)),
            configured.orElseGet(() -> ServicesRecoveryTimeBound.of(plan)),
            hosts.size())
        .provenBy(
            configured.isPresent() ? Recovery.Proof.GOODPUT : Recovery.Proof.GOODPUT_AFTER_BACKLOG);
  }
}
