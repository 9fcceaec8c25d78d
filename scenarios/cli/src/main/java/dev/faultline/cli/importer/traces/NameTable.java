package dev.faultline.cli.importer.traces;

import dev.faultline.cli.importer.traces.Request.Address;
import dev.faultline.protocols.services.config.Names;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** Gives services and endpoints names that are valid in a scenario; distinct ones stay distinct. */
final class NameTable {
  /** Leaves room for a prefix and a number. */
  private static final int SERVICE_LENGTH = Names.MAX_SERVICE_LENGTH - 12;

  private static final int ENDPOINT_LENGTH = 90;

  private final Map<String, String> services = new HashMap<>();
  private final Map<Address, Address> endpoints = new HashMap<>();
  private final Set<String> taken = new HashSet<>();

  /** Services whose names are already valid keep them, whatever else is named later. */
  NameTable(Set<String> recordedServices) {
    for (String service : recordedServices) {
      if (Names.isServiceName(service)) {
        services.put(service, service);
        taken.add(service);
      }
    }
  }

  Address address(String service, String operation) {
    String name = services.computeIfAbsent(service, recorded -> unique("", serviceName(recorded)));
    return endpoints.computeIfAbsent(
        new Address(name, operation),
        recorded -> new Address(name, unique(name + "/", endpointName(operation))));
  }

  private String unique(String scope, String name) {
    String candidate = name;
    for (int number = 2; !taken.add(scope + candidate); number++) {
      // Not name-2, which is the name of a pod.
      candidate = name + "-v" + number;
    }
    return candidate;
  }

  private static String serviceName(String recorded) {
    String name = slug(recorded.toLowerCase(Locale.ROOT), "[^a-z0-9]+", SERVICE_LENGTH);
    return Stream.of(name, name + "-svc")
        .filter(Names::isServiceName)
        .findFirst()
        .orElse(name.isEmpty() ? "unnamed" : "svc-" + name);
  }

  private static String endpointName(String operation) {
    String name = slug(operation, "[^A-Za-z0-9_]+", ENDPOINT_LENGTH);
    return name.isEmpty() ? "root" : name;
  }

  private static String slug(String text, String invalid, int length) {
    String slug = text.replaceAll(invalid, "-");
    return slug.substring(0, Math.min(length, slug.length())).replaceAll("^-|-$", "");
  }
}
