package dev.faultline.junit;

import dev.faultline.diagnostic.Diagnostic;
import dev.faultline.execution.ScenarioDiagnostics;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.file.ScenarioLoader;
import dev.faultline.simulation.Protocol;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Consumer;

/**
 * The protocols and the scenario that a test uses.
 *
 * @param protocols that scenarios can name
 * @param reader reads the scenario with a loader and the given overrides
 */
record ScenarioUnderTest(
    Protocols protocols, BiFunction<ScenarioLoader, List<String>, Scenario> reader) {
  /** Uses a protocol with its defaults, and with clients if it offers a service. */
  static ScenarioUnderTest of(Protocol<?> protocol) {
    String system = "duration: 5s\nsystem: { protocol: " + protocol.name() + " }\n";
    String text = system + (protocol.services().isEmpty() ? "" : "workload: {}\n");
    return parsing(including(protocol), text, protocol.name());
  }

  static ScenarioUnderTest parsing(Protocols protocols, String yaml, String name) {
    return new ScenarioUnderTest(protocols, (loader, set) -> loader.parse(yaml, name, set));
  }

  static ScenarioUnderTest of(Protocol<?> protocol, Path scenario) {
    return of(including(protocol), scenario);
  }

  /** Uses a scenario whose protocol the class loader finds. */
  static ScenarioUnderTest of(ClassLoader classes, Path scenario) {
    return of(Protocols.visibleTo(classes), scenario);
  }

  private static ScenarioUnderTest of(Protocols protocols, Path scenario) {
    return new ScenarioUnderTest(protocols, (loader, set) -> loader.load(scenario, set));
  }

  /** Loads the scenario, and logs the diagnostics of the loader. */
  Scenario load(List<String> overrides) {
    List<Diagnostic> found = new ArrayList<>();
    Scenario scenario = load(overrides, found::add);
    ScenarioDiagnostics.redacted(scenario, protocols, found)
        .lines()
        .forEach(ScenarioUnderTest::remark);
    return scenario;
  }

  Scenario load(List<String> overrides, Consumer<Diagnostic> listener) {
    return reader.apply(new ScenarioLoader(protocols).reportingTo(listener), overrides);
  }

  static void remark(String text) {
    System.getLogger("dev.faultline").log(System.Logger.Level.INFO, "faultline: " + text);
  }

  /** Returns the registered protocols plus this one, which need not be registered. */
  private static Protocols including(Protocol<?> protocol) {
    ClassLoader classes = protocol.getClass().getClassLoader();
    List<Protocol<?>> all = new ArrayList<>(Protocols.visibleTo(classes).all());
    all.removeIf(other -> other.name().equals(protocol.name()));
    all.add(protocol);
    return Protocols.of(all);
  }
}
