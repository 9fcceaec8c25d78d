package dev.faultline.scenario;

import dev.faultline.outside.RunThread;
import dev.faultline.service.Service;
import dev.faultline.service.Services;
import dev.faultline.simulation.Deployment;
import dev.faultline.simulation.Extensible;
import dev.faultline.simulation.GuardedProtocol;
import dev.faultline.simulation.Protocol;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.ServiceConfigurationError;
import java.util.ServiceLoader;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/** The protocols that scenarios can name. */
@API(status = API.Status.STABLE)
public final class Protocols {
  private final SortedMap<String, Protocol<?>> byName;
  private final SequencedMap<String, Service> services;

  private Protocols(SortedMap<String, Protocol<?>> byName) {
    this.byName = byName;
    this.services = services(byName.values());
  }

  /** What the protocols' own class loaders find. */
  private static SequencedMap<String, Service> services(Collection<Protocol<?>> protocols) {
    Stream<Service> theirs =
        protocols.stream()
            .map(protocol -> protocol.getClass().getClassLoader())
            .filter(loader -> loader != Services.class.getClassLoader())
            .distinct()
            .flatMap(loader -> Services.visibleTo(loader).stream());
    return byName(Stream.concat(Services.all().stream(), theirs).toList());
  }

  /** Several class loaders may find the same service. */
  static SequencedMap<String, Service> byName(List<Service> services) {
    SequencedMap<String, Service> byName = new LinkedHashMap<>();
    for (Service service : services) {
      Service other = byName.putIfAbsent(service.name(), service);
      if (other != null && other.getClass() != service.getClass()) {
        throw new ScenarioException(
            "two services of the class path have the name '"
                + service.name()
                + "': "
                + other.getClass().getName()
                + " and "
                + service.getClass().getName());
      }
    }
    return Collections.unmodifiableSequencedMap(byName);
  }

  /**
   * Exactly these.
   *
   * @throws ScenarioException when two have the same name
   */
  public static Protocols of(Collection<? extends Protocol<?>> protocols) {
    SortedMap<String, Protocol<?>> byName = new TreeMap<>();
    for (Protocol<?> protocol : protocols) {
      String name = name(protocol);
      Protocol<?> other = byName.put(name, protocol);
      if (other != null) {
        throw new ScenarioException(
            "two protocols of the class path have the name '"
                + name
                + "': "
                + other.getClass().getName()
                + " and "
                + protocol.getClass().getName());
      }
    }
    return new Protocols(byName);
  }

  /** Without a name no scenario can be about it. */
  private static String name(Protocol<?> protocol) {
    String trouble = "returned null";
    try {
      @Nullable String name = protocol.name();
      if (name != null) {
        return name;
      }
    } catch (RuntimeException | LinkageError thrown) {
      trouble = "threw " + thrown;
    }
    throw new ScenarioException(
        "a protocol of the class path cannot be used: "
            + protocol.getClass().getName()
            + ".name() "
            + trouble);
  }

  /** Those that came with the program. */
  public static Protocols installed() {
    return visibleTo(Protocols.class.getClassLoader());
  }

  /**
   * Those that a class loader finds, the program's own included.
   *
   * @throws ScenarioException when one is announced but cannot be made
   */
  public static Protocols visibleTo(ClassLoader loader) {
    try {
      List<Protocol<?>> found = List.copyOf(services(loader));
      return of(found);
    } catch (ServiceConfigurationError error) {
      throw new ScenarioException(
          "a protocol of the class path cannot be used: " + error.getMessage());
    }
  }

  // A raw type is all that a class literal can say.
  @SuppressWarnings("rawtypes")
  private static List<Protocol<?>> services(ClassLoader loader) {
    return ServiceLoader.load(Protocol.class, loader).stream()
        .map(ServiceLoader.Provider<Protocol>::get)
        .<Protocol<?>>map(protocol -> extended(protocol, loader))
        .sorted(Comparator.comparing(Protocols::name))
        .toList();
  }

  /** The loader of a protocol that came with the program does not see the jars of users. */
  private static Protocol<?> extended(Protocol<?> protocol, ClassLoader loader) {
    try {
      return protocol instanceof Extensible<?> extensible
          ? withParts(extensible, loader)
          : protocol;
    } catch (RuntimeException | ServiceConfigurationError thrown) {
      boolean explains =
          thrown instanceof IllegalArgumentException || thrown instanceof ServiceConfigurationError;
      throw new ScenarioException(
          "what the class path adds to "
              + name(protocol)
              + " cannot be used: "
              + (explains ? thrown.getMessage() : thrown));
    }
  }

  private static <E> Protocol<?> withParts(Extensible<E> protocol, ClassLoader loader) {
    return protocol.extendedBy(
        ServiceLoader.load(protocol.extensionPoint(), loader).stream()
            .map(ServiceLoader.Provider::get)
            .toList());
  }

  /** The protocol of that name, if there is one. */
  public Optional<Protocol<?>> find(String name) {
    return Optional.ofNullable(byName.get(name));
  }

  /**
   * The protocol of that name.
   *
   * @throws ScenarioException when there is none
   */
  public Protocol<?> require(String name) {
    return find(name)
        .orElseThrow(() ->
            new ScenarioException(
                "there is no protocol '" + name + "' on the class path: " + names()));
  }

  /**
   * The same for a program that goes on whatever the protocol does: see {@link GuardedProtocol}.
   *
   * @throws ScenarioException when there is none
   */
  public Protocol<?> guarded(String name) {
    return new GuardedProtocol<>(require(name), RunThread::new);
  }

  /**
   * Sets a system up.
   *
   * @throws ScenarioException when there is no such protocol
   * @throws IllegalArgumentException when the system cannot work, saying why
   */
  public Deployment<?> deploy(SystemSection system) {
    return Preparation.deploy(guarded(system.protocol()), system);
  }

  /**
   * Makes sure that a system works, and while it is upgraded too if it has something to upgrade to.
   * Who builds a scenario in code may do without, to see what becomes of it.
   *
   * @throws ScenarioException when there is no such protocol
   * @throws IllegalArgumentException when the system cannot work, saying why
   */
  public void check(SystemSection system) {
    Protocol<?> protocol = guarded(system.protocol());
    Preparation.checkedVersion(protocol, system);
    Preparation.checkedUpgrade(protocol, system);
  }

  /** The services that scenarios can name. */
  public Collection<Service> services() {
    return services.values();
  }

  /**
   * The service of that name.
   *
   * @throws IllegalArgumentException when there is none
   */
  public Service service(String name) {
    Service service = services.get(name);
    return service != null ? service : Services.named(name);
  }

  /**
   * What clients of a protocol can use, the usual service first.
   *
   * @throws ScenarioException when it offers one that does not exist
   */
  List<Service> offeredBy(Protocol<?> protocol) {
    try {
      return protocol.services().stream().map(this::service).toList();
    } catch (IllegalArgumentException unknown) {
      throw new ScenarioException(
          protocol.name() + " offers what is not there: " + unknown.getMessage());
    }
  }

  /** What the clients of a scenario use, if there are any. */
  public Optional<Service> service(Scenario scenario) {
    return scenario.workload().map(clients -> service(clients.service()));
  }

  /** All of them, by name. */
  public Collection<Protocol<?>> all() {
    return Collections.unmodifiableCollection(byName.values());
  }

  /** Their names, sorted. */
  public List<String> names() {
    return List.copyOf(byName.keySet());
  }
}
