package dev.faultline.scenario;

import dev.faultline.service.Service;
import dev.faultline.service.ServiceRegistry;
import dev.faultline.simulation.ClassPathAwareProtocol;
import dev.faultline.simulation.Protocol;
import dev.faultline.simulation.loading.BuiltInProtocol;
import dev.faultline.simulation.loading.Extensible;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.ServiceConfigurationError;
import java.util.ServiceLoader;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A protocol of the class path and its name. A {@link BuiltInProtocol} is instantiated when it is
 * first used; whatever involves users' code is instantiated at once, so that its errors are
 * reported whichever protocol a scenario names.
 */
final class ProtocolProvider {
  private final String name;
  private final Class<?> type;
  private final ClassLoader serviceLoader;
  private final Supplier<Protocol<?>> factory;
  private @Nullable Protocol<?> protocol;

  private ProtocolProvider(
      String name, Class<?> type, ClassLoader serviceLoader, Supplier<Protocol<?>> factory) {
    this.name = name;
    this.type = type;
    this.serviceLoader = serviceLoader;
    this.factory = factory;
  }

  static ProtocolProvider of(Protocol<?> protocol) {
    return new ProtocolProvider(
        nameOf(protocol),
        protocol.getClass(),
        ClassPathAwareProtocol.loaderOf(protocol),
        () -> protocol);
  }

  /**
   * Returns the protocols that a class loader provides, sorted by name.
   *
   * @throws ServiceConfigurationError when a declared provider cannot be instantiated
   */
  @SuppressWarnings("rawtypes") // A class literal has no type arguments.
  static List<ProtocolProvider> visibleTo(ClassLoader loader) {
    return ServiceLoader.load(Protocol.class, loader).stream()
        .map(declared -> declaredAs(declared, loader))
        .sorted(Comparator.comparing(ProtocolProvider::name))
        .toList();
  }

  private static ProtocolProvider declaredAs(
      ServiceLoader.Provider<?> declared, ClassLoader loader) {
    Class<?> type = declared.type();
    Supplier<Protocol<?>> factory = () -> extended((Protocol<?>) declared.get(), loader);
    BuiltInProtocol builtIn = type.getAnnotation(BuiltInProtocol.class);
    boolean takesUsersCode =
        type.getClassLoader() != loader
            && (Extensible.class.isAssignableFrom(type)
                || ClassPathAwareProtocol.class.isAssignableFrom(type));
    return builtIn == null || takesUsersCode
        ? of(factory.get())
        : new ProtocolProvider(builtIn.value(), type, type.getClassLoader(), factory);
  }

  String name() {
    return name;
  }

  Class<?> type() {
    return type;
  }

  List<Service> ownServices() {
    return builtIn().isPresent() ? ServiceRegistry.ownedBy(name) : List.of();
  }

  private Optional<BuiltInProtocol> builtIn() {
    return Optional.ofNullable(type.getAnnotation(BuiltInProtocol.class));
  }

  /** Returns the class loader that provides the protocol's services. */
  ClassLoader serviceLoader() {
    return serviceLoader;
  }

  /** Returns the protocol, which is the same instance on every call. */
  synchronized Protocol<?> get() {
    if (protocol == null) {
      try {
        protocol = factory.get();
      } catch (ServiceConfigurationError error) {
        throw unusable(error.getMessage());
      }
    }
    return protocol;
  }

  /** Returns a protocol's name, or throws if {@code name()} fails or returns null. */
  private static String nameOf(Protocol<?> protocol) {
    String problem = "returned null";
    try {
      @Nullable String name = protocol.name();
      if (name != null) {
        return name;
      }
    } catch (RuntimeException | LinkageError thrown) {
      problem = "threw " + thrown;
    }
    throw unusable(protocol.getClass().getName() + ".name() " + problem);
  }

  static ScenarioException unusable(@Nullable String why) {
    return new ScenarioException("a protocol of the class path cannot be used: " + why);
  }

  /** Loads a protocol's plug-ins, which a built-in protocol's own class loader cannot see. */
  private static Protocol<?> extended(Protocol<?> protocol, ClassLoader loader) {
    if (protocol instanceof ClassPathAwareProtocol aware) {
      return aware.withClassPathOf(loader);
    }
    try {
      return protocol instanceof Extensible<?> extensible
          ? withPlugIns(extensible, loader)
          : protocol;
    } catch (RuntimeException | ServiceConfigurationError thrown) {
      boolean explains =
          thrown instanceof IllegalArgumentException || thrown instanceof ServiceConfigurationError;
      throw new ScenarioException(
          "what the class path adds to "
              + nameOf(protocol)
              + " cannot be used: "
              + (explains ? thrown.getMessage() : thrown));
    }
  }

  private static <E> Protocol<?> withPlugIns(Extensible<E> protocol, ClassLoader loader) {
    return protocol.extendedBy(
        ServiceLoader.load(protocol.extensionPoint(), loader).stream()
            .map(ServiceLoader.Provider::get)
            .toList());
  }
}
