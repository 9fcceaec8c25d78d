package dev.faultline.program.system;

import dev.faultline.diagnostic.DiagnosticType;
import dev.faultline.program.AsyncClientAdapter;
import dev.faultline.program.config.AssertionCatalog;
import dev.faultline.program.config.ConfigValidator;
import dev.faultline.program.config.JvmOptions;
import dev.faultline.program.config.ProcessSpecBuilder;
import dev.faultline.program.config.ProgramConfig;
import dev.faultline.program.config.UnusedStartupSettings;
import dev.faultline.program.launcher.ProcessHost;
import dev.faultline.service.ProtocolSpecificService;
import dev.faultline.service.Service;
import dev.faultline.service.ServiceRegistry;
import dev.faultline.simulation.ClassPathAwareProtocol;
import dev.faultline.simulation.Deployment;
import dev.faultline.simulation.InactiveSetting;
import dev.faultline.simulation.Protocol;
import dev.faultline.simulation.RunSettings;
import dev.faultline.simulation.loading.BuiltInProtocol;
import dev.faultline.values.NodeId;
import java.io.File;
import java.net.URI;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The protocol {@code program}. */
@BuiltInProtocol("program")
public final class ProgramProtocol implements Protocol<ProgramConfig>, ClassPathAwareProtocol {

  private final ClassLoader loader;
  private final List<Service> services;
  private final List<String> classPath;
  private final Optional<ProcessHost> hostInWorker;
  private final Optional<Supplier<OperationLabeler>> asyncClients;
  private final AssertionCatalog assertions = new AssertionCatalog();

  public ProgramProtocol() {
    this(ProgramProtocol.class.getClassLoader());
  }

  private ProgramProtocol(ClassLoader loader) {
    this(loader, classPath(loader), Optional.empty(), Optional.empty());
  }

  /**
   * @param hostInWorker runs the processes, if this JVM is a worker
   */
  ProgramProtocol(
      ClassLoader loader,
      List<String> classPath,
      Optional<ProcessHost> hostInWorker,
      Optional<Supplier<OperationLabeler>> asyncClients) {
    this.asyncClients = asyncClients;
    this.loader = loader;
    this.classPath = classPath;
    this.hostInWorker = hostInWorker;
    this.services =
        loader.equals(ServiceRegistry.class.getClassLoader())
            ? ServiceRegistry.all()
            : ServiceRegistry.visibleTo(loader);
  }

  @Override
  public Protocol<?> withClassPathOf(ClassLoader other) {
    return new ProgramProtocol(other);
  }

  /** Returns a copy whose clients have an {@link AsyncClientAdapter} and a labeler each. */
  public ProgramProtocol withAsyncClients(Supplier<OperationLabeler> labelers) {
    return new ProgramProtocol(loader, classPath, hostInWorker, Optional.of(labelers));
  }

  /** Returns a copy whose processes see only the class path of their configuration. */
  public ProgramProtocol withoutClassPath() {
    return new ProgramProtocol(loader, List.of(), hostInWorker, asyncClients);
  }

  @Override
  public List<DiagnosticType> diagnosticTypes() {
    return List.of(
        NoticeCollector.NOT_FOUND,
        NoticeCollector.SIMPLIFIED_API,
        NoticeCollector.SIMULATOR_EXCEPTION);
  }

  @Override
  public boolean multiplexes() {
    return asyncClients.isPresent();
  }

  @Override
  public String name() {
    return "program";
  }

  @Override
  public String about() {
    return "Unmodified Java programs, with simulated threads, clocks, sockets and files.";
  }

  @Override
  public ProgramConfig defaults() {
    return ProgramConfig.DEFAULT;
  }

  @Override
  public List<String> services() {
    return services.stream()
        .filter(service -> !(service instanceof ProtocolSpecificService))
        .map(Service::name)
        .toList();
  }

  @Override
  public ClassLoader classLoader() {
    return loader;
  }

  @Override
  public void check(ProgramConfig config) {
    ConfigValidator.check(config);
  }

  @Override
  public void checkUpgrade(ProgramConfig config, ProgramConfig upgraded) {
    if (!config.client().equals(upgraded.client())) {
      throw new IllegalArgumentException(
          "client: an upgrade cannot change the client, because only servers are upgraded");
    }
    if (!JvmOptions.parse(config.jvmOptions())
        .worker()
        .equals(JvmOptions.parse(upgraded.jvmOptions()).worker())) {
      throw new IllegalArgumentException(
          "jvmOptions: an upgrade can change only -D options, because all nodes share one JVM");
    }
    if (!config.serverBinaries().equals(upgraded.serverBinaries())) {
      throw new IllegalArgumentException(
          "roles: an upgrade cannot add or remove a real server, or change its binaries");
    }
    if (!config.finalCheck().equals(upgraded.finalCheck())) {
      throw new IllegalArgumentException(
          "finalCheck: an upgrade cannot change the final check, because only servers are upgraded");
    }
  }

  @Override
  public List<InactiveSetting> inactiveSettings(ProgramConfig config, RunSettings run) {
    return Stream.of(
            UnusedStartupSettings.of(config, run.nodes()),
            config.roles().entrySet().stream()
                .flatMap(role ->
                    role.getValue().redis().stream()
                        .flatMap(
                            redis -> redis.inactiveSettings("roles." + role.getKey() + ".redis"))),
            InactiveSetting.unless(
                run.workload().isPresent() || config.finalCheck().isPresent(),
                "a workload",
                "client"),
            InactiveSetting.unless(run.workload().isPresent(), "a workload", "recoversWithin"),
            InactiveSetting.unless(
                !config.preemption().isNone(), "preemption above 0%", "preemptionDelay"))
        .flatMap(settings -> settings)
        .toList();
  }

  @Override
  public Deployment<?> deploy(ProgramConfig config, List<NodeId> nodes, Optional<String> flaw) {
    ConfigValidator.checkServers(config, nodes);
    return new ProgramDeployment(
        new ProcessSpecBuilder(config, nodes, classPath),
        loader,
        services,
        assertions,
        hostInWorker,
        asyncClients);
  }

  /** Returns the jars and folders of a class loader, without those of its parents. */
  static List<String> classPath(ClassLoader loader) {
    Stream<Path> entries =
        loader instanceof URLClassLoader own
            ? Stream.of(own.getURLs()).map(url -> Path.of(URI.create(url.toString())))
            : Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
                .map(Path::of);
    return entries.map(entry -> entry.toAbsolutePath().normalize().toString()).toList();
  }
}
