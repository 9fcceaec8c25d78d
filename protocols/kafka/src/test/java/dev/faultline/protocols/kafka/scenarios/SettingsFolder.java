package dev.faultline.protocols.kafka.scenarios;

import dev.faultline.protocols.kafka.config.KafkaConfig;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.file.ScenarioLoader;
import dev.faultline.testkit.scenario.Scenarios;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** A folder of settings files, and what loading a scenario from it reports. */
final class SettingsFolder {
  private final Path folder;
  private final List<String> remarks = new ArrayList<>();

  SettingsFolder(Path folder) {
    this.folder = folder;
  }

  Path write(String name, String text) {
    try {
      Files.createDirectories(folder.resolve(name).getParent());
      return Files.writeString(folder.resolve(name), text);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  Scenario load(String config, String... overrides) {
    remarks.clear();
    return new ScenarioLoader(Scenarios.PROTOCOLS, remarks::add)
        .load(write("test.yaml", Settings.yaml(config)), List.of(overrides));
  }

  KafkaConfig config(String config, String... overrides) {
    return Settings.config(load(config, overrides));
  }

  /** Returns the notes and warnings of the last scenario. */
  String remarks() {
    return String.join("\n", remarks);
  }
}
