package dev.faultline.laws;

import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.file.ScenarioLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** An ordinary library scenario of a protocol, which passes. */
record ProtocolSample(String protocol, Path file) {
  static final Protocols PROTOCOLS = Protocols.installed();
  static final Path LIBRARY =
      Path.of(System.getProperty("faultline.root", "..")).resolve("scenarios/library");

  /** Returns one for each protocol that has library scenarios. */
  static Stream<ProtocolSample> all() {
    return PROTOCOLS.names().stream()
        .filter(name -> Files.isDirectory(LIBRARY.resolve(name)))
        .map(name ->
            new ProtocolSample(
                name,
                LIBRARY
                    .resolve(name)
                    .resolve(name.equals("consensus") ? "groups-decide.yaml" : "calm.yaml")));
  }

  Scenario load(String... overrides) {
    return new ScenarioLoader(PROTOCOLS).load(file, List.of(overrides));
  }

  @Override
  public String toString() {
    return protocol;
  }
}
