package dev.faultline.junit;

import dev.faultline.execution.FingerprintFormat;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.ScenarioException;
import dev.faultline.scenario.file.ScenarioLoader;
import dev.faultline.scenario.file.ScenarioWriter;
import dev.faultline.values.Hash;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * The scenario that was drawn for a failed seed. Drawing it runs users' code, so a seed that is
 * being debugged reads it from the failure's folder instead.
 */
final class DrawnScenarioFile {
  private static final String NAME = "drawn.yaml";

  private DrawnScenarioFile() {}

  /** Writes the scenario of a seed, unless it is the test's own. */
  static void write(Path folder, Scenario base, Scenario drawn, Protocols protocols)
      throws IOException {
    if (!drawn.equals(base.withSeed(drawn.seed()))) {
      Files.writeString(folder.resolve(NAME), header(base, protocols) + yaml(drawn, protocols));
    }
  }

  /** Returns empty unless the folder has a scenario that was drawn from this base. */
  static Optional<Scenario> read(Path folder, Scenario base, Protocols protocols) {
    Path file = folder.resolve(NAME);
    try {
      return Files.readString(file).startsWith(header(base, protocols))
          ? Optional.of(new ScenarioLoader(protocols).load(file, List.of()))
          : Optional.empty();
    } catch (IOException | ScenarioException missingOrOutdated) {
      return Optional.empty();
    }
  }

  private static String header(Scenario base, Protocols protocols) {
    return "# Drawn from the scenario with the hash "
        + FingerprintFormat.text(Hash.of(yaml(base, protocols)))
        + ".\n";
  }

  private static String yaml(Scenario scenario, Protocols protocols) {
    return new ScenarioWriter(protocols).print(scenario, Optional.empty());
  }
}
