package dev.faultline.stories;

import dev.faultline.campaign.swarm.Swarm;
import dev.faultline.execution.Execution;
import dev.faultline.execution.Progress;
import dev.faultline.reports.story.ExplanationInput;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.file.ScenarioLoader;
import dev.faultline.simulation.Retention;
import java.nio.file.Path;
import java.util.List;

/** Records runs of library scenarios. */
final class Recorded {
  private static final Protocols PROTOCOLS = Protocols.installed();
  private static final Path LIBRARY =
      Path.of(System.getProperty("faultline.root", ".."), "scenarios/library");

  private Recorded() {}

  static ExplanationInput library(String name, String... overrides) {
    return of(load(name, overrides));
  }

  /** Records the scenario that a campaign generates for a seed, with a full history. */
  static ExplanationInput generated(String protocol, long seed) {
    return of(
        new Swarm(PROTOCOLS).scenario(load(protocol + "/calm"), seed).keeping(Retention.FULL));
  }

  private static Scenario load(String name, String... overrides) {
    return new ScenarioLoader(PROTOCOLS).load(LIBRARY.resolve(name + ".yaml"), List.of(overrides));
  }

  private static ExplanationInput of(Scenario scenario) {
    return new Execution(scenario, PROTOCOLS, /* keepGoing= */ false)
        .record(Progress.NONE)
        .account();
  }
}
