package dev.faultline.service;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.ServiceLoader;

public final class ServiceRegistry {
  private static final List<Service> DECLARED = declared(ServiceRegistry.class.getClassLoader());
  private static final List<Service> ALL = withoutShadowed(DECLARED);

  ServiceRegistry() {}

  /** Returns the built-in services and those on Faultline's own class path. */
  public static List<Service> all() {
    return ALL;
  }

  /**
   * Returns the built-in services, followed by those that a class loader provides.
   *
   * @throws java.util.ServiceConfigurationError if a declared service cannot be instantiated
   */
  public static List<Service> visibleTo(ClassLoader loader) {
    return withoutShadowed(declared(loader));
  }

  /** Returns the {@linkplain ProtocolSpecificService own services} of a built-in protocol. */
  public static List<Service> ownedBy(String protocol) {
    return DECLARED.stream()
        .filter(service ->
            service instanceof ProtocolSpecificService own && own.protocol().equals(protocol))
        .toList();
  }

  /** Leaves out each {@link ProtocolSpecificService} whose name a general service has too. */
  public static List<Service> withoutShadowed(List<Service> services) {
    return services.stream()
        .filter(service ->
            !(service instanceof ProtocolSpecificService) || !hasGeneral(services, service.name()))
        .toList();
  }

  private static boolean hasGeneral(List<Service> services, String name) {
    return services.stream()
        .anyMatch(service ->
            !(service instanceof ProtocolSpecificService) && service.name().equals(name));
  }

  private static List<Service> declared(ClassLoader loader) {
    List<Service> services =
        new ArrayList<>(
            List.of(new KvService(), new RegisterService(), new SingleDecreeConsensusService()));
    ServiceLoader.load(Service.class, loader).stream()
        .map(ServiceLoader.Provider::get)
        .sorted(Comparator.comparing(Service::name))
        .forEach(services::add);
    return List.copyOf(services);
  }

  /**
   * Returns the service with this name.
   *
   * @throws IllegalArgumentException when there is none; the message names those that exist
   */
  public static Service named(String name) {
    return named(name, ALL);
  }

  /**
   * Returns the service with this name, also searching the class loader of a system.
   *
   * @param system a class of the system
   * @throws IllegalArgumentException when there is none; the message names those that exist
   */
  public static Service named(String name, Class<?> system) {
    return named(name, system.getClassLoader());
  }

  /** Like {@link #named(String, Class)}, for the class loader itself. */
  public static Service named(String name, ClassLoader loader) {
    boolean known = loader == ServiceRegistry.class.getClassLoader() || hasGeneral(ALL, name);
    return named(name, known ? ALL : visibleTo(loader));
  }

  private static Service named(String name, List<Service> services) {
    return services.stream()
        .filter(service -> service.name().equals(name))
        .findFirst()
        .orElseThrow(() ->
            new IllegalArgumentException(
                "there is no service '"
                    + name
                    + "': expected "
                    + OperationStringCodec.either(services.stream().map(Service::name).toList())));
  }
}
