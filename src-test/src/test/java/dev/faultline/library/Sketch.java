package dev.faultline.library;

import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.ScenarioLoader;
import dev.faultline.simulation.RunResult;
import java.util.List;

/** A scenario in a test's own text, to be run with overrides. */
record Sketch(String text) {
  Scenario load(String... overrides) {
    return new ScenarioLoader(LibraryTest.PROTOCOLS).parse(text, "sketch", List.of(overrides));
  }

  RunResult run(String... overrides) {
    return LibraryTest.run(load(overrides).prepare(LibraryTest.PROTOCOLS));
  }

  List<String> warnings(String... overrides) {
    return SettingWarningsTest.warnings(load(overrides));
  }

  static double medianMillis(RunResult result) {
    return (double) result.latency().orElseThrow().p50() / 1e6;
  }
}
