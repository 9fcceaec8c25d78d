package dev.faultline.testkit.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.check.Verdict;
import dev.faultline.diagnostic.CommonDiagnostics;
import dev.faultline.diagnostic.Diagnostic;
import dev.faultline.scenario.PreparedRun;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.SettingDiagnostics;
import dev.faultline.scenario.file.ScenarioLoader;
import dev.faultline.simulation.Options;
import dev.faultline.simulation.RunResult;
import dev.faultline.simulation.Simulation;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Loads and runs scenarios. Overrides are written as for {@code --set}. */
public final class Scenarios {
  /** The protocols on the class path: in a family's tests, its own and those it depends on. */
  public static final Protocols PROTOCOLS = Protocols.installed();

  private static final String LIBRARY = "scenarios/library";

  /** The root of the checkout. */
  public static final Path ROOT = findRoot();

  private Scenarios() {}

  private static Path findRoot() {
    return Stream.iterate(Path.of("").toAbsolutePath(), Objects::nonNull, Path::getParent)
        .filter(folder -> Files.isDirectory(folder.resolve(LIBRARY)))
        .findFirst()
        .orElseThrow(() -> new IllegalStateException("tests must run inside the checkout"));
  }

  /** Returns the file of a library scenario, such as {@code raft/calm}. */
  public static Path file(String name) {
    return ROOT.resolve(LIBRARY).resolve(name + ".yaml");
  }

  /** Loads a library scenario, such as {@code raft/calm}. */
  public static Scenario load(String name, String... overrides) {
    return new ScenarioLoader(PROTOCOLS).load(file(name), List.of(overrides));
  }

  /** Parses a scenario, which messages call {@code test}. */
  public static Scenario parse(String yaml, String... overrides) {
    return new ScenarioLoader(PROTOCOLS).parse(yaml, "test", List.of(overrides));
  }

  /** Returns a list of overrides with one more at its start, which the others can replace. */
  public static String[] prepend(String override, String... overrides) {
    return Stream.concat(Stream.of(override), Stream.of(overrides)).toArray(String[]::new);
  }

  /** Returns a simulation that has not started. */
  public static Simulation simulation(Scenario scenario) {
    return simulation(scenario.prepare(PROTOCOLS), UnaryOperator.identity());
  }

  private static Simulation simulation(PreparedRun run, UnaryOperator<Options> change) {
    return new Simulation(run.deployment(), run.settings(), change.apply(run.options()));
  }

  public static RunResult run(PreparedRun run) {
    return simulation(run, UnaryOperator.identity()).run();
  }

  public static RunResult run(Scenario scenario) {
    return simulation(scenario).run();
  }

  /** Runs a scenario with changed options, for example to observe its facts. */
  public static RunResult run(Scenario scenario, UnaryOperator<Options> change) {
    return simulation(scenario.prepare(PROTOCOLS), change).run();
  }

  /** Runs a scenario, and asserts that it passes. */
  public static RunResult runPassing(Scenario scenario) {
    RunResult result = run(scenario);
    assertThat(result.verdict())
        .as(() -> result.violations() + " " + result.undecided())
        .isEqualTo(Verdict.PASS);
    return result;
  }

  /** Runs a scenario, and asserts that no check is violated; checks may be undecided. */
  public static RunResult runWithoutViolations(Scenario scenario) {
    RunResult result = run(scenario);
    assertThat(result.violations()).isEmpty();
    return result;
  }

  /** Returns the warnings about settings that have no effect, and about unsuitable defaults. */
  public static List<String> inactiveSettings(Scenario scenario) {
    return settingDiagnostics(scenario).stream()
        .filter(each ->
            CommonDiagnostics.SETTING_NO_EFFECT.matches(each)
                || CommonDiagnostics.DEFAULT_UNSUITABLE.matches(each))
        .map(Diagnostic::sentence)
        .toList();
  }

  /** Returns the sentences of the {@link #settingDiagnostics}. */
  public static List<String> settingWarnings(Scenario scenario) {
    return settingDiagnostics(scenario).stream().map(Diagnostic::sentence).toList();
  }

  /** Returns all that the system says about its settings before a run. */
  public static List<Diagnostic> settingDiagnostics(Scenario scenario) {
    return SettingDiagnostics.of(scenario, scenario.prepare(PROTOCOLS), PROTOCOLS);
  }
}
