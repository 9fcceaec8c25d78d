package dev.faultline.campaign.swarm;

import dev.faultline.random.SeededRandom;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import java.util.Optional;

/** Generates the scenarios of campaigns for a family, in place of {@link ScenarioGenerator}. */
public interface ScenarioGeneratorPlugin {

  boolean appliesTo(Scenario scenario, Protocols protocols);

  /** Adds the sections that the family keeps to those that {@code fuzz.keep} lists. */
  PinnedScenarioSections pin(PinnedScenarioSections listed);

  /**
   * Returns the scenario of a seed, which must depend only on the arguments.
   *
   * @param beyondBudget whether more servers are to stop permanently than the system tolerates
   */
  Scenario generate(
      Protocols protocols,
      boolean beyondBudget,
      PinnedScenarioSections pinned,
      SeededRandom random,
      long seed);

  /** Names the settings that it varies, if it keeps the rest of a system that is not pinned. */
  default Optional<String> variedSettings() {
    return Optional.empty();
  }

  /** Returns whether it derives the workload from the written one, and keeps its operations. */
  default boolean keepsOperationMix() {
    return false;
  }
}
