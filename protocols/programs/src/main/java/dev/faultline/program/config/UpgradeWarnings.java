package dev.faultline.program.config;

import dev.faultline.simulation.ConfigProblem;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Finds the settings of {@code system.upgrade} that do not take effect when a server upgrades. */
final class UpgradeWarnings {
  private UpgradeWarnings() {}

  static List<ConfigProblem> of(ProgramConfig before, ProgramConfig after) {
    List<ConfigProblem> warnings = new ArrayList<>();
    after
        .startups()
        .forEach((prefix, startup) -> {
          StartupConfig old = before.startups().getOrDefault(prefix, StartupConfig.DEFAULT);
          if (!startup.init().isEmpty() && !startup.init().equals(old.init())) {
            warnings.add(
                warning(
                    prefix + "init",
                    "applies only to an empty disk, as after a wipe; an upgrade runs no step"));
          }
          if (!startup.dependsOn().isEmpty() && !startup.dependsOn().equals(old.dependsOn())) {
            warnings.add(
                warning(
                    prefix + "dependsOn",
                    "applies only to a first start and to init steps; an upgrade does not wait"));
          }
        });
    if (!after.maxDown().equals(before.maxDown())) {
      warnings.add(ignoredLimit(""));
    }
    after
        .roles()
        .forEach((name, role) -> {
          Optional<ServerRoleConfig> old = Optional.ofNullable(before.roles().get(name));
          if (role.maxDown().isPresent()
              && !role.maxDown().equals(old.flatMap(ServerRoleConfig::maxDown))) {
            warnings.add(ignoredLimit("roles." + name + "."));
          }
        });
    return warnings;
  }

  private static ConfigProblem ignoredLimit(String prefix) {
    return warning(prefix + "maxDown", "campaigns keep to the limit of the first version");
  }

  private static ConfigProblem warning(String setting, String problem) {
    return new ConfigProblem("system.upgrade." + setting, problem, false);
  }
}
