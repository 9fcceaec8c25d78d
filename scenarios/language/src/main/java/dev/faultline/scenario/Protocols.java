package dev.faultline.scenario;

import dev.faultline.outside.NondeterminismDetector;
import dev.faultline.scenario.tree.SpellingSuggester;
import dev.faultline.service.CustomService;
import dev.faultline.service.Service;
import dev.faultline.service.ServiceRegistry;
import dev.faultline.simulation.ClassPathAwareProtocol;
import dev.faultline.simulation.Deployment;
import dev.faultline.simulation.GuardedProtocol;
import dev.faultline.simulation.Protocol;
import dev.faultline.simulation.loading.Extensible;
import dev.faultline.workload.WorkloadSettings;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.ServiceConfigurationError;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** The registry of the protocols and services that scenarios can name. */
public final class Protocols {
  private final SortedMap<String, ProtocolProvider> byName;
  private final SequencedMap<String, Service> services;

  /** The error for a scenario whose protocol has no use for the class path. */
  private final Optional<String> classPathError;

  private final LanguageExtensions language;
  private final SecretVariables secrets;
  private final Consumer<Path> fileListener;

  private Protocols(
      SortedMap<String, ProtocolProvider> byName,
      Optional<String> classPathError,
      LanguageExtensions language,
      SecretVariables secrets,
      Consumer<Path> fileListener) {
    this.fileListener = fileListener;
    this.secrets = secrets;
    this.language = language;
    this.classPathError = classPathError;
    this.byName = byName;
    this.services = services(byName.values());
  }

  /** Returns the built-in services and those that the protocols' class loaders provide. */
  private static SequencedMap<String, Service> services(Collection<ProtocolProvider> protocols) {
    Stream<Service> provided =
        protocols.stream()
            .map(ProtocolProvider::serviceLoader)
            .filter(loader -> loader != ServiceRegistry.class.getClassLoader())
            .distinct()
            .flatMap(loader -> ServiceRegistry.visibleTo(loader).stream());
    return byName(
        ServiceRegistry.withoutShadowed(
            Stream.concat(ServiceRegistry.all().stream(), provided).toList()));
  }

  /** Indexes services by name; several class loaders may provide the same one. */
  static SequencedMap<String, Service> byName(List<Service> services) {
    SequencedMap<String, Service> byName = new LinkedHashMap<>();
    for (Service service : services) {
      Service other = byName.putIfAbsent(service.name(), service);
      if (other != null && other.getClass() != service.getClass()) {
        throw duplicateName("services", service.name(), other.getClass(), service.getClass());
      }
    }
    return Collections.unmodifiableSequencedMap(byName);
  }

  /**
   * Returns a registry of exactly these protocols.
   *
   * @throws ScenarioException when two have the same name
   */
  public static Protocols of(Collection<? extends Protocol<?>> protocols) {
    return providedBy(protocols.stream().map(ProtocolProvider::of).toList());
  }

  private static Protocols providedBy(List<ProtocolProvider> providers) {
    SortedMap<String, ProtocolProvider> byName = new TreeMap<>();
    for (ProtocolProvider provider : providers) {
      ProtocolProvider other = byName.putIfAbsent(provider.name(), provider);
      if (other != null) {
        throw duplicateName("protocols", provider.name(), other.type(), provider.type());
      }
    }
    return new Protocols(
        byName,
        Optional.empty(),
        LanguageExtensions.BUILT_IN,
        SecretVariables.in(System.getenv()),
        file -> {});
  }

  private static ScenarioException duplicateName(
      String kind, String name, Class<?> one, Class<?> other) {
    String classes = one.getName() + " and " + other.getName();
    return new ScenarioException(
        "two " + kind + " of the class path have the name '" + name + "': " + classes);
  }

  /** Returns the built-in protocols. */
  public static Protocols installed() {
    return visibleTo(Protocols.class.getClassLoader());
  }

  /**
   * Returns the protocols that a class loader provides, including the built-in ones.
   *
   * @throws ScenarioException when a declared provider cannot be instantiated
   */
  public static Protocols visibleTo(ClassLoader loader) {
    try {
      return providedBy(ProtocolProvider.visibleTo(loader));
    } catch (ServiceConfigurationError error) {
      throw ProtocolProvider.unusable(error.getMessage());
    }
  }

  /** Returns the protocol with this name, if there is one. */
  public Optional<Protocol<?>> find(String name) {
    return Optional.ofNullable(byName.get(name)).map(ProtocolProvider::get);
  }

  /**
   * Returns the protocol with this name.
   *
   * @throws ScenarioException when there is none
   */
  public Protocol<?> require(String name) {
    return find(name)
        .orElseThrow(() ->
            new ScenarioException(
                classPathError.orElse(
                    "there is no protocol '" + name + "' on the class path: " + names())));
  }

  /**
   * Returns the protocol with this name, wrapped in a {@link GuardedProtocol} that reports
   * violations of the protocol contract.
   *
   * @throws ScenarioException when there is none
   */
  public Protocol<?> guarded(String name) {
    return GuardedProtocol.of(require(name), NondeterminismDetector::new);
  }

  /**
   * Deploys a system.
   *
   * @throws ScenarioException when there is no such protocol
   * @throws IllegalArgumentException when the system is invalid
   */
  public Deployment<?> deploy(SystemSection system) {
    return PreparedRunBuilder.deploy(guarded(system.protocol()), system);
  }

  /**
   * Validates a system and its upgrade, if any. Code that builds a scenario may skip this, to test
   * an invalid configuration.
   *
   * @throws ScenarioException when there is no such protocol
   * @throws IllegalArgumentException when the system is invalid
   */
  public void check(SystemSection system) {
    Protocol<?> protocol = guarded(system.protocol());
    PreparedRunBuilder.checkedVersion(protocol, system);
    PreparedRunBuilder.checkedUpgrade(protocol, system);
  }

  /** Returns the services that scenarios can name. */
  public Collection<Service> services() {
    return services.values();
  }

  /**
   * Returns the service with this name.
   *
   * @throws IllegalArgumentException when there is none
   */
  public Service service(String name) {
    Service service = services.get(name);
    return service != null ? service : ServiceRegistry.named(name);
  }

  /**
   * Returns the service that has this name for a protocol.
   *
   * @throws IllegalArgumentException when there is none
   */
  public Service service(String protocol, String name) {
    return Optional.ofNullable(byName.get(protocol)).stream()
        .flatMap(provider -> provider.ownServices().stream())
        .filter(service -> service.name().equals(name))
        .findFirst()
        .orElseGet(() -> service(name));
  }

  /**
   * Returns the services that a protocol offers to clients, the default one first.
   *
   * @throws ScenarioException when it offers one that does not exist
   */
  public List<Service> offeredBy(Protocol<?> protocol) {
    try {
      return protocol.services().stream().map(name -> service(protocol.name(), name)).toList();
    } catch (IllegalArgumentException unknown) {
      throw new ScenarioException(
          protocol.name() + " offers an unknown service: " + unknown.getMessage());
    }
  }

  /** Returns the service that a scenario's clients use; empty if it has no clients. */
  public Optional<Service> service(Scenario scenario) {
    return scenario.workload().map(workload -> serviceOf(scenario.system(), workload));
  }

  /** Returns the service of a workload, with the operations that its mix defines, if any. */
  public Service serviceOf(SystemSection system, WorkloadSettings workload) {
    return CustomService.withMix(
        service(system.protocol(), workload.service()), workload.mix().keySet());
  }

  /** Returns all protocols, sorted by name. */
  public Collection<Protocol<?>> all() {
    return byName.values().stream().<Protocol<?>>map(ProtocolProvider::get).toList();
  }

  /** Returns the classes of all protocols, without instantiating them. */
  public List<Class<?>> types() {
    return byName.values().stream().<Class<?>>map(ProtocolProvider::type).toList();
  }

  /** Returns the plugin interfaces of the protocols that are {@link Extensible}. */
  public List<Class<?>> extensionPoints() {
    return byName.values().stream()
        .filter(provider -> Extensible.class.isAssignableFrom(provider.type()))
        .<Class<?>>map(provider -> ((Extensible<?>) provider.get()).extensionPoint())
        .toList();
  }

  /** Returns the names of all protocols, sorted. */
  public List<String> names() {
    return List.copyOf(byName.keySet());
  }

  /** Returns a copy whose scenarios have these extensions in place of the built-in ones. */
  public Protocols with(LanguageExtensions other) {
    return new Protocols(byName, classPathError, other, secrets, fileListener);
  }

  /** Returns a copy whose scenarios have these secrets in place of those of the environment. */
  public Protocols withSecrets(SecretVariables other) {
    return new Protocols(byName, classPathError, language, other, fileListener);
  }

  /** Returns the secrets that scenario files refer to. */
  public SecretVariables secrets() {
    return secrets;
  }

  /** Returns a copy whose loaders report each file that a scenario names, before reading it. */
  public Protocols withFileListener(Consumer<Path> listener) {
    return new Protocols(byName, classPathError, language, secrets, listener);
  }

  public Consumer<Path> fileListener() {
    return fileListener;
  }

  public LanguageExtensions language() {
    return language;
  }

  /**
   * Returns a copy that accepts only {@link ClassPathAwareProtocol} protocols, with this error for
   * others.
   */
  public Protocols onlyClassPathAware(String message) {
    return new Protocols(byName, Optional.of(message), language, secrets, fileListener);
  }

  /** Rejects a class path that has nothing for this protocol, whose name may be misspelled. */
  public void requireUsefulClassPath(String name) {
    if (classPathError.isPresent()
        && SpellingSuggester.nearest(name, names())
            .flatMap(this::find)
            .filter(ClassPathAwareProtocol.class::isInstance)
            .isEmpty()) {
      throw new ScenarioException(classPathError.get());
    }
  }
}
