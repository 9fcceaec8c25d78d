package dev.faultline.protocols.services.config;

import dev.faultline.fault.Target;
import dev.faultline.protocols.services.callgraph.CallGraph;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;

/** The rules for the names that users give to services, endpoints and alerts. */
public final class ServiceNameValidator {

  /** Leaves room for the number of a pod within the 63 characters of a node's name. */
  public static final int MAX_SERVICE_LENGTH = 52;

  static final String ENDPOINT = "[A-Za-z0-9_][A-Za-z0-9_-]{0,99}";

  /** The names of the protocol's own nodes and groups. */
  private static final List<String> RESERVED =
      List.of(
          CallGraph.INGRESS,
          "hosts",
          "regions",
          "zones",
          "racks",
          "faults",
          "admin",
          "kubectl",
          "kube-apiserver",
          "kube-scheduler",
          "kube-controller-manager",
          "image-registry",
          "monitoring");

  private ServiceNameValidator() {}

  /** Returns whether a service can have this name. */
  public static boolean isServiceName(String name) {
    return name.length() <= MAX_SERVICE_LENGTH
        && Target.Group.isFree(name)
        && !name.matches("h[0-9]+|c[0-9]+-s.*")
        && !RESERVED.contains(name);
  }

  static void requireServiceName(String name) {
    if (!isServiceName(name)) {
      throw new IllegalArgumentException(
          name.matches("[a-z][a-z0-9-]{0," + (MAX_SERVICE_LENGTH - 1) + "}")
              ? "expected a name that is not reserved, such as " + name + "-svc"
              : "expected a name of up to "
                  + MAX_SERVICE_LENGTH
                  + " lower-case letters, digits and hyphens, a letter first");
    }
  }

  static void requireIdentifier(String name) {
    if (!name.matches(ENDPOINT)) {
      throw new IllegalArgumentException(
          "expected a name of up to 100 letters, digits, '_' and '-'");
    }
  }

  /** Returns an immutable copy of a mapping after validating its keys. */
  static <T> SortedMap<String, T> copyOf(
      String setting, SortedMap<String, T> values, Consumer<String> validator) {
    for (String name : values.keySet()) {
      try {
        validator.accept(name);
      } catch (IllegalArgumentException invalid) {
        String path = name.matches("[\\w/-]+") ? setting + "." + name : setting;
        throw new IllegalArgumentException(
            path + ": " + invalid.getMessage() + ", got '" + name + "'", invalid);
      }
    }
    return Collections.unmodifiableSortedMap(new TreeMap<>(values));
  }
}
