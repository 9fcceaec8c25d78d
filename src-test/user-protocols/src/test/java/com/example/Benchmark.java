package com.example;

import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.file.ScenarioLoader;
import dev.faultline.simulation.Protocol;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The scenarios of the benchmark: for each protocol an ordinary one, and one for each flaw. */
final class Benchmark {
  static final Protocols PROTOCOLS = Protocols.installed();

  private static final Path SCENARIOS = Path.of("scenarios");

  private Benchmark() {}

  /** Returns the names of the protocols that {@code -Dfaultline.scores.only} selects, or all. */
  static List<String> protocols() {
    String only = System.getProperty("faultline.scores.only", ".*");
    return list(SCENARIOS).stream()
        .map(folder -> folder.getFileName().toString())
        .filter(name -> name.matches(only))
        .toList();
  }

  static Scenario ordinary(String protocol) {
    return scenario(protocol, protocol);
  }

  static Scenario scenario(String protocol, String name) {
    return load(SCENARIOS.resolve(protocol).resolve(name + ".yaml"));
  }

  /** Returns the hand-written scenarios that show the flaws of a protocol. */
  static List<Scenario> proofs(String protocol) {
    return list(SCENARIOS.resolve(protocol)).stream()
        .map(Benchmark::load)
        .filter(scenario -> scenario.system().flaw().isPresent())
        .toList();
  }

  static Scenario withFlaw(Scenario scenario, Optional<String> flaw) {
    return scenario.edited(draft -> draft.system = scenario.system().withFlaw(flaw));
  }

  /**
   * Returns a protocol that has the flaw in every run, as a user's code has its bugs. With {@code
   * system.flaw}, a campaign would learn from the correct protocol.
   */
  static Protocols planted(String protocol, String flaw) {
    Protocol<?> correct = PROTOCOLS.require(protocol);
    InvocationHandler flawed =
        (proxy, method, arguments) -> {
          if (method.getName().equals("deploy")) {
            arguments[arguments.length - 1] = Optional.of(flaw);
          }
          try {
            return method.invoke(correct, arguments);
          } catch (InvocationTargetException e) {
            throw e.getCause();
          }
        };
    Class<?>[] type = {Protocol.class};
    return Protocols.of(
        List.of(
            (Protocol<?>) Proxy.newProxyInstance(Benchmark.class.getClassLoader(), type, flawed)));
  }

  private static Scenario load(Path file) {
    return new ScenarioLoader(PROTOCOLS).load(file, List.of());
  }

  private static List<Path> list(Path folder) {
    try (Stream<Path> files = Files.list(folder)) {
      return files.sorted().toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
