package dev.faultline.maelstrom.system;

import dev.faultline.check.ConsistencyModel;
import dev.faultline.check.Invariant;
import dev.faultline.diagnostic.DiagnosticCollector;
import dev.faultline.figures.MetricCollector;
import dev.faultline.history.Operation;
import dev.faultline.maelstrom.message.Message;
import dev.faultline.maelstrom.process.ProcessLauncher;
import dev.faultline.maelstrom.services.BuiltInService;
import dev.faultline.maelstrom.workload.MaelstromWorkload;
import dev.faultline.node.Context;
import dev.faultline.node.Node;
import dev.faultline.node.RunScopedState;
import dev.faultline.random.Distribution;
import dev.faultline.service.Service;
import dev.faultline.service.ServiceConfigurer;
import dev.faultline.simulation.ClockAssumption;
import dev.faultline.simulation.ConsistencyGuarantees;
import dev.faultline.simulation.Deployment;
import dev.faultline.simulation.DiagnosticProvider;
import dev.faultline.simulation.FaultBudget;
import dev.faultline.simulation.Recovery;
import dev.faultline.simulation.RunDependentDeployment;
import dev.faultline.simulation.RunSettings;
import dev.faultline.simulation.capability.DefaultLatencies;
import dev.faultline.simulation.capability.ObservedByClients;
import dev.faultline.simulation.capability.OnDemandNodes;
import dev.faultline.simulation.capability.ScriptedRecovery;
import dev.faultline.simulation.capability.SetUpPhase;
import dev.faultline.values.NodeId;
import dev.faultline.workload.FinalOperations;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The nodes, services and clients of one configuration.
 *
 * @param run the settings of the run, once they are known
 */
public record MaelstromDeployment(
    MaelstromConfig config, ProcessLauncher launcher, List<NodeId> nodes, Optional<RunSettings> run)
    implements Deployment<Message>,
        ConsistencyGuarantees,
        DefaultLatencies,
        DiagnosticProvider,
        MetricCollector.Provider,
        ObservedByClients,
        OnDemandNodes,
        RunDependentDeployment,
        ScriptedRecovery,
        ServiceConfigurer,
        SetUpPhase {
  /**
   * What stands for Maelstrom's latency of zero. A process's clock may run 85 µs ahead of its
   * event, and no message may arrive before it was sent.
   */
  public static final Duration MIN_LATENCY = Duration.ofNanos(100_000);

  @Override
  public MaelstromDeployment forRun(RunSettings settings) {
    return new MaelstromDeployment(config, launcher, nodes, Optional.of(settings));
  }

  @Override
  public Node<Message> node(Context<Message> context) {
    return BuiltInService.NAMES.contains(context.self().name())
        ? new ServiceNode(context, router(context))
        : new ProcessNode(context, this, router(context));
  }

  @Override
  public WorkloadClient client(String service, Context<Message> context) {
    return new WorkloadClient(
        context,
        router(context),
        workload(service),
        MaelstromWorkload.nodeOf(context.self(), nodes));
  }

  private MessageRouter router(Context<Message> context) {
    return new MessageRouter(
        context,
        RunScopedState.of(context, NodeDirectory.class, this::directory),
        RunScopedState.of(
            context,
            MessageStormDetector.class,
            () -> new MessageStormDetector(nodes.size(), config.messageLimit())),
        run.map(settings -> settings.network().link().latency())
            .orElseGet(() -> new Distribution.Constant(MIN_LATENCY)));
  }

  private NodeDirectory directory() {
    return new NodeDirectory(
        Stream.of(nodes, onDemandNodes(), run.map(RunSettings::clients).orElse(List.of()))
            .flatMap(List::stream)
            .toList());
  }

  Optional<MaelstromWorkload> workload() {
    return run.flatMap(RunSettings::workload).map(load -> workload(load.service()));
  }

  private MaelstromWorkload workload(String name) {
    return MaelstromWorkload.named(name).with(config.options()).forNodes(nodes);
  }

  @Override
  public MaelstromWorkload configure(Service service) {
    return workload(service.name());
  }

  @Override
  public List<NodeId> onDemandNodes() {
    return BuiltInService.NAMES.stream().map(NodeId::of).toList();
  }

  @Override
  public Duration serverLatency() {
    return MIN_LATENCY;
  }

  @Override
  public Duration clientLatency() {
    return MIN_LATENCY;
  }

  @Override
  public List<ConsistencyModel> guarantees(String service) {
    return workload(service).guarantees();
  }

  @Override
  public List<Invariant> invariants() {
    return List.of();
  }

  @Override
  public List<MetricCollector> collectors(long warmUpNanos, long durationNanos) {
    return List.of(new TrafficCollector());
  }

  @Override
  public List<DiagnosticCollector> diagnosticCollectors(long warmUpNanos, long durationNanos) {
    return List.of(new SetUpTimeCollector(durationNanos));
  }

  /** Only availability depends on how many nodes are stopped, and no node promises any. */
  @Override
  public FaultBudget budget() {
    return new FaultBudget(nodes.size(), nodes.size(), new ClockAssumption.None(), true);
  }

  @Override
  public Recovery recovery() {
    return new Recovery(new Distribution.Constant(MIN_LATENCY), settlingTime(), nodes.size());
  }

  @Override
  public Duration settlingTime() {
    return Duration.ofSeconds(10);
  }

  @Override
  public Optional<Function<NodeId, FinalOperations>> finalOperations(List<Operation> history) {
    return workload().flatMap(workload -> workload.finalOperations(history));
  }

  @Override
  public <T> Optional<T> capability(Class<T> type) {
    return Stream.of(this, config).filter(type::isInstance).findFirst().map(type::cast);
  }
}
