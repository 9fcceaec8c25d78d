package dev.faultline.junit;

import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.ScenarioLoader;
import dev.faultline.simulation.Protocol;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/**
 * The protocols and the scenario that a test uses.
 *
 * @param protocols that scenarios can name
 * @param base loads the scenario with the given overrides
 */
record ScenarioUnderTest(Protocols protocols, Function<List<String>, Scenario> base) {
  /** Uses a protocol with its defaults, and with clients if it offers a service. */
  static ScenarioUnderTest of(Protocol<?> protocol) {
    String system = "duration: 5s\nsystem: { protocol: " + protocol.name() + " }\n";
    String text = system + (protocol.services().isEmpty() ? "" : "workload: {}\n");
    Protocols protocols = including(protocol);
    ScenarioLoader loader = new ScenarioLoader(protocols);
    return new ScenarioUnderTest(protocols, set -> loader.parse(text, protocol.name(), set));
  }

  static ScenarioUnderTest of(Protocol<?> protocol, Path scenario) {
    return of(including(protocol), scenario);
  }

  /** Uses a scenario whose protocol the class loader finds. */
  static ScenarioUnderTest of(ClassLoader classes, Path scenario) {
    return of(Protocols.visibleTo(classes), scenario);
  }

  private static ScenarioUnderTest of(Protocols protocols, Path scenario) {
    ScenarioLoader loader = new ScenarioLoader(protocols, ScenarioUnderTest::remark);
    return new ScenarioUnderTest(protocols, set -> loader.load(scenario, set));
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
