package dev.faultline.program.config;

import static dev.faultline.program.config.ConfigValidator.require;

import dev.faultline.values.UnknownWordException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Checks that {@code dependsOn} names roles, and that these can start in some order. */
final class DependencyValidator {
  private final ProgramConfig config;
  private final Set<String> acyclic = new HashSet<>();

  private DependencyValidator(ProgramConfig config) {
    this.config = config;
  }

  static void check(ProgramConfig config) {
    List<String> roles = List.copyOf(config.roles().keySet());
    config
        .startups()
        .forEach((prefix, startup) -> {
          require(
              !startup.dependsOn().contains(StartupConfig.ALL_SERVERS),
              prefix + "dependsOn",
              "only clients can wait for all servers; give the servers that must start first a role");
          checkNames(prefix + "dependsOn", startup.dependsOn(), roles);
        });
    List<String> forClients = new ArrayList<>(roles);
    forClients.add(StartupConfig.ALL_SERVERS);
    checkNames("client.dependsOn", config.client().dependsOn(), forClients);
    DependencyValidator validator = new DependencyValidator(config);
    roles.forEach(role -> validator.visit(role, new ArrayList<>()));
  }

  private static void checkNames(String setting, List<String> names, List<String> known) {
    for (String name : names) {
      require(!known.isEmpty(), setting, "expected a role, got '" + name + "', but there are none");
      if (!known.contains(name)) {
        throw new UnknownWordException(setting, name, known);
      }
    }
  }

  private void visit(String role, List<String> path) {
    if (acyclic.contains(role)) {
      return;
    }
    int first = path.indexOf(role);
    path.add(role);
    require(
        first < 0,
        "roles." + role + ".dependsOn",
        "roles must not depend on each other in a cycle, got "
            + String.join(" -> ", path.subList(Math.max(0, first), path.size())));
    config.startupOf(role).dependsOn().forEach(next -> visit(next, path));
    path.removeLast();
    acyclic.add(role);
  }
}
