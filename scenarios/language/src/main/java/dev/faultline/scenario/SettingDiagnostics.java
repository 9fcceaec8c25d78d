package dev.faultline.scenario;

import dev.faultline.diagnostic.CommonDiagnostics;
import dev.faultline.diagnostic.Diagnostic;
import dev.faultline.diagnostic.DiagnosticType;
import dev.faultline.fault.Effect;
import dev.faultline.simulation.ConfigProblem;
import dev.faultline.simulation.DiagnosticLookup;
import dev.faultline.simulation.InactiveSetting;
import dev.faultline.simulation.PlannedFaults;
import dev.faultline.simulation.Protocol;
import dev.faultline.simulation.RunSettings;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Collects what a system says about its settings before a run, through any of its hooks. */
public final class SettingDiagnostics {
  /** The subject of the warning that no fault upgrades a server. */
  public static final String UPGRADE = "system.upgrade";

  private SettingDiagnostics() {}

  /**
   * Returns the diagnostics. Inactive settings and unsuitable defaults are not among them if
   * Faultline chose the settings: in a drawn scenario, a recording or a stored failure.
   */
  public static List<Diagnostic> of(Scenario scenario, PreparedRun run, Protocols protocols) {
    SystemSection system = scenario.system();
    Optional<List<String>> stated = system.stated().filter(any -> !scenario.isStored());
    Predicate<String> isDefault = path -> stated.filter(all -> !all.contains(path)).isPresent();
    return Stream.of(
            stated.stream()
                .flatMap(paths ->
                    ofStated(protocols.guarded(system.protocol()), system, paths, run.settings())),
            stated.flatMap(any -> idleUpgrade(scenario, run.settings())).stream(),
            run.deployment().misfits(run.settings()).stream()
                .map(misfit -> diagnostic(CommonDiagnostics.SETTING_UNSUITABLE, misfit)),
            DiagnosticLookup.beforeRun(run.deployment(), run.settings(), isDefault).stream())
        .flatMap(all -> all)
        .toList();
  }

  private static Optional<Diagnostic> idleUpgrade(Scenario scenario, RunSettings run) {
    return scenario.system().upgrade().isPresent()
            && !PlannedFaults.of(run).has(Effect.Upgrade.class)
        ? Optional.of(noEffect(UPGRADE, "a fault that upgrades a server"))
        : Optional.empty();
  }

  private static Diagnostic noEffect(String name, String needs) {
    return CommonDiagnostics.SETTING_NO_EFFECT
        .of(name + " has no effect: it needs " + needs)
        .withSubject(name);
  }

  private static Diagnostic diagnostic(DiagnosticType type, ConfigProblem misfit) {
    return type.of(misfit.sentence()).withSubject(misfit.setting());
  }

  private static <C extends Record> Stream<Diagnostic> ofStated(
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
    Stream<Diagnostic> inactive =
        protocol.inactiveSettings(config, run).stream()
            .filter(setting -> afterUpgrade.contains(setting.name()))
            .flatMap(setting -> inactive(setting, system.flaw(), sorted).stream());
    Stream<Diagnostic> unsuitable =
        protocol.unsuitableDefaults(config, run).stream()
            .filter(misfit -> !stated.contains(misfit.setting()))
            .map(misfit -> diagnostic(CommonDiagnostics.DEFAULT_UNSUITABLE, misfit));
    return Stream.concat(inactive, unsuitable);
  }

  private static Optional<Diagnostic> inactive(
      InactiveSetting setting, Optional<String> flaw, NavigableSet<String> stated) {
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
                    : setting.name());
    return subject.map(name -> noEffect(name, setting.needs()));
  }
}
