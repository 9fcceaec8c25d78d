package dev.faultline.scenario;

import dev.faultline.scenario.form.RenamedScenarioKeys;
import dev.faultline.simulation.InactiveSetting;
import dev.faultline.simulation.Protocol;
import dev.faultline.simulation.RunSettings;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Warns of explicit settings that have no effect, and of defaults that do not suit a scenario. */
public final class SettingWarnings {
  private SettingWarnings() {}

  /**
   * Returns the warnings for a single run. There are none if Faultline chose the settings: in a
   * drawn scenario, a recording or a stored failure.
   */
  public static List<String> of(Scenario scenario, RunSettings run, Protocols protocols) {
    SystemSection system = scenario.system();
    if (scenario.isStored()) {
      return List.of();
    }
    return system
        .stated()
        .map(stated -> of(protocols.guarded(system.protocol()), system, stated, run))
        .orElse(List.of());
  }

  private static <C extends Record> List<String> of(
      Protocol<C> protocol, SystemSection system, List<String> stated, RunSettings run) {
    C config = PreparedRunBuilder.config(protocol, system.config());
    Set<String> afterUpgrade =
        protocol
            .inactiveSettings(
                system
                    .upgrade()
                    .map(other -> PreparedRunBuilder.config(protocol, other))
                    .orElse(config),
                run)
            .stream()
            .map(InactiveSetting::name)
            .collect(Collectors.toSet());
    NavigableSet<String> sorted = new TreeSet<>(stated);
    RenamedScenarioKeys renamed = RenamedScenarioKeys.of(config.getClass());
    Stream<String> inactive =
        protocol.inactiveSettings(config, run).stream()
            .filter(setting -> afterUpgrade.contains(setting.name()))
            .flatMap(setting -> warning(setting, system.flaw(), sorted, renamed).stream());
    Stream<String> unsuitable =
        protocol.unsuitableDefaults(config, run).stream()
            .filter(misfit -> !stated.contains(misfit.setting()))
            .map(renamed::sentence);
    return Stream.concat(inactive, unsuitable).toList();
  }

  private static Optional<String> warning(
      InactiveSetting setting,
      Optional<String> flaw,
      NavigableSet<String> stated,
      RenamedScenarioKeys renamed) {
    List<String> paths =
        stated.subSet(setting.name(), setting.name() + Character.MAX_VALUE).stream()
            .filter(setting::covers)
            .toList();
    Optional<String> subject =
        paths.isEmpty()
            ? flaw.filter(setting.name()::equals).map(id -> "flaw " + id)
            : Optional.of(
                    paths.size() == 1 && !paths.getFirst().endsWith("]")
                        ? paths.getFirst()
                        : setting.name())
                .map(renamed::currentPath);
    return subject.map(name -> name + " has no effect: it needs " + setting.needs());
  }
}
