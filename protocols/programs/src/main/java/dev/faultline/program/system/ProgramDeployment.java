package dev.faultline.program.system;

import dev.faultline.check.Invariant;
import dev.faultline.check.Sometimes;
import dev.faultline.diagnostic.Diagnostic;
import dev.faultline.diagnostic.DiagnosticCollector;
import dev.faultline.figures.MetricCollector;
import dev.faultline.node.Context;
import dev.faultline.program.AsyncClientAdapter;
import dev.faultline.program.config.AssertionCatalog;
import dev.faultline.program.config.ClientAdapterValidator;
import dev.faultline.program.config.ConfigValidator;
import dev.faultline.program.config.ConfigWarnings;
import dev.faultline.program.config.DowntimeLimits;
import dev.faultline.program.config.JvmOptions;
import dev.faultline.program.config.LaunchValidator;
import dev.faultline.program.config.ProcessSpecBuilder;
import dev.faultline.program.config.ServerRoleConfig;
import dev.faultline.program.launcher.PatchedJdk;
import dev.faultline.program.launcher.ProcessHost;
import dev.faultline.program.launcher.RemoteProcessHost;
import dev.faultline.program.wire.Packet;
import dev.faultline.random.Distribution;
import dev.faultline.service.Service;
import dev.faultline.service.ServiceRegistry;
import dev.faultline.simulation.ClockAssumption;
import dev.faultline.simulation.ConfigProblem;
import dev.faultline.simulation.Deployment;
import dev.faultline.simulation.DiagnosticProvider;
import dev.faultline.simulation.FaultBudget;
import dev.faultline.simulation.Options;
import dev.faultline.simulation.Recovery;
import dev.faultline.simulation.ReplicaSet;
import dev.faultline.simulation.RunRequirements;
import dev.faultline.simulation.RunResourceProvider;
import dev.faultline.simulation.RunSettings;
import dev.faultline.simulation.ServerTraits;
import dev.faultline.simulation.capability.AssertionFactSource;
import dev.faultline.simulation.capability.FinalChecker;
import dev.faultline.simulation.capability.SocketDeployment;
import dev.faultline.values.NodeId;
import dev.faultline.workload.WorkloadSettings;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The servers and clients of one configuration.
 *
 * @param hostInWorker runs the processes, if this JVM is a worker
 * @param asyncClients labels the operations of each client, if they have an {@link
 *     AsyncClientAdapter}
 */
public record ProgramDeployment(
    ProcessSpecBuilder specs,
    ClassLoader loader,
    List<Service> services,
    AssertionCatalog catalog,
    Optional<ProcessHost> hostInWorker,
    Optional<Supplier<OperationLabeler>> asyncClients)
    implements Deployment<Packet>,
        RunResourceProvider,
        RunRequirements,
        ServerTraits,
        AssertionFactSource,
        MetricCollector.Provider,
        DiagnosticProvider,
        SocketDeployment {

  @Override
  public ProgramNode node(Context<Packet> context) {
    return new ProgramNode(context, specs, loader, Optional.empty());
  }

  @Override
  public ProgramNode client(String service, Context<Packet> context) {
    Optional<OperationLabeler> async =
        asyncClients.filter(any -> !context.self().equals(FinalChecker.NODE)).map(Supplier::get);
    return new ProgramNode(context, withOperationsOf(service(service)), loader, async);
  }

  /** Adds the classes of a service to the class path, unless every worker has them. */
  private ProcessSpecBuilder withOperationsOf(Service service) {
    return isInEveryWorker(service)
        ? specs
        : specs.withLibrary(PatchedJdk.location(service.getClass()));
  }

  @Override
  public ProcessHost open(RunSettings settings, Options options) {
    return hostInWorker.orElseGet(() ->
        new RemoteProcessHost(
            JvmOptions.parse(specs.config().jvmOptions()).worker(),
            RunPlan.encode(specs, asyncClients.isPresent(), settings, options),
            settings.workload().map(this::librariesFor).orElse(List.of())));
  }

  /** Returns what a worker must load to generate the operations of a workload. */
  private List<String> librariesFor(WorkloadSettings workload) {
    return isInEveryWorker(service(workload.service()))
        ? List.of()
        : Stream.of(ClassLoader.getSystemClassLoader(), loader)
            .flatMap(each -> ProgramProtocol.classPath(each).stream())
            .toList();
  }

  private static boolean isInEveryWorker(Service service) {
    return PatchedJdk.location(service.getClass()).equals(PatchedJdk.location(Service.class));
  }

  @Override
  public List<Invariant> invariants() {
    return List.of();
  }

  /** There are none, but a provider of collectors has another recovery phase. */
  @Override
  public List<MetricCollector> collectors(long warmUpNanos, long durationNanos) {
    return List.of();
  }

  @Override
  public List<DiagnosticCollector> diagnosticCollectors(long warmUpNanos, long durationNanos) {
    return List.of(new NoticeCollector());
  }

  @Override
  public List<Diagnostic> diagnose(RunSettings run, Predicate<String> isDefault) {
    return assertions().diagnose();
  }

  @Override
  public List<Sometimes> sometimes() {
    return assertions().goals();
  }

  @Override
  public List<String> assertionFactNames() {
    return assertions().factNames();
  }

  /** A worker judges nothing, and so need not read the class path. */
  private AssertionGoals assertions() {
    return new AssertionGoals(
        hostInWorker.isPresent() ? List.of() : catalog.of(specs),
        specs.config().ignoredAssertions());
  }

  @Override
  public FaultBudget budget() {
    return stopping(limits().tolerated().tolerated());
  }

  /** A budget counts pauses and partitions too, which a protected role must tolerate. */
  @Override
  public FaultBudget budget(String group) {
    return stopping(
        Optional.ofNullable(specs.config().roles().get(group))
            .filter(role -> !role.isProtected())
            .flatMap(ServerRoleConfig::maxDown)
            .orElse(groups().getOrDefault(group, List.of()).size()));
  }

  /** These keep protected servers out of the count of servers that are down. */
  @Override
  public List<ReplicaSet> replicaSets() {
    return Stream.concat(Stream.of(limits().tolerated()), limits().ofRoles()).toList();
  }

  /** Otherwise a generated crash of the leader could stop a protected server. */
  @Override
  public boolean mayLead(NodeId server) {
    return !limits().isProtectedServer(server);
  }

  public DowntimeLimits limits() {
    return new DowntimeLimits(specs.config(), specs.servers());
  }

  private static FaultBudget stopping(int servers) {
    return new FaultBudget(servers, 0, new ClockAssumption.None(), false);
  }

  @Override
  public Recovery recovery() {
    return new Recovery(
        new Distribution.Constant(Duration.ofMillis(1)),
        specs.config().recoversWithin(),
        specs.servers().size());
  }

  @Override
  public SequencedMap<String, List<NodeId>> groups() {
    SequencedMap<String, List<NodeId>> groups = new LinkedHashMap<>();
    specs.config().roles().forEach((name, role) -> groups.put(name, role.nodes()));
    return groups;
  }

  @Override
  public int mostClients() {
    return ConfigValidator.MAX_NODES;
  }

  @Override
  public List<ConfigProblem> misfits(RunSettings run) {
    return Stream.concat(
            ConfigWarnings.of(specs, run).stream(),
            ConfigWarnings.ofWorkerOptions(PatchedJdk.environmentOptions()).stream())
        .toList();
  }

  @Override
  public boolean needsTcp() {
    return true;
  }

  @Override
  public boolean needsProbesLikeLoad() {
    return true;
  }

  @Override
  public <T> Optional<T> capability(Class<T> type) {
    return Stream.concat(
            Stream.of(this, specs.config(), limits()),
            specs.config().finalCheck().stream().map(check -> new ProgramFinalChecker(this, check)))
        .filter(type::isInstance)
        .findFirst()
        .map(type::cast);
  }

  private Service service(String name) {
    return services.stream()
        .filter(service -> service.name().equals(name))
        .findFirst()
        .orElseGet(() -> ServiceRegistry.named(name));
  }

  /**
   * Checks that the processes can be started. This reads files, so it is done once for a scenario.
   *
   * @throws IllegalArgumentException if not; the message begins with a setting's path and a colon
   */
  public void validate(Optional<WorkloadSettings> workload) {
    LaunchValidator.check(specs);
    Optional<Service> service = workload.map(load -> service(load.service()));
    service.ifPresent(used -> ClientAdapterValidator.check(specs, used));
    ClientAdapterValidator.checkFinalCheck(specs, service);
  }

  /** Returns why this machine cannot run programs, if so. */
  public Optional<String> platformProblem() {
    return PatchedJdk.problem();
  }
}
