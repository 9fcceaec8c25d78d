package dev.faultline.simulation.loading;

import dev.faultline.values.ClassValues;
import java.util.Comparator;
import java.util.List;
import java.util.ServiceLoader;

/**
 * Finds what the modules of families, such as services and programs, add to the scenario tools.
 * These modules are part of Faultline, so a user's class path is not searched.
 */
public final class PluginLoader {

  private static final ClassValue<List<?>> PROVIDERS =
      ClassValues.of(service ->
          ServiceLoader.load(service, service.getClassLoader()).stream()
              .sorted(Comparator.comparing(provider -> provider.type().getName()))
              .map(ServiceLoader.Provider::get)
              .toList());

  private PluginLoader() {}

  /** Returns the providers of a service, in an order that does not depend on the class path. */
  public static <T> List<T> providers(Class<T> service) {
    return PROVIDERS.get(service).stream().map(service::cast).toList();
  }
}
